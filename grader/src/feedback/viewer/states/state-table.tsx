import { formatTree, SECTIONS, type States, type Tree, unpackStates } from 'harness/trace';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { label, plainText } from '../../../plain-text.ts';
import { withBreaks } from '../code/word-breaks.tsx';
import { type Cell, hidesChange, isChanged, omittedCount, type Row, rowsOf } from './rows.ts';

const TITLES = { timers: 'Timers', fields: 'Fields', disk: 'Disk', unsynced: 'Not synced' };
const DISK_FIRST = ['timers', 'disk', 'unsynced', 'fields'] as const;
/** The characters of a folded value: one or two lines. */
const ROOM = 30;

interface TableProps {
  readonly states: States;
  readonly step: number;
  /** Such as `After step 12`. */
  readonly moment: string;
  /** Puts the disk above the fields. */
  readonly hasRestart?: boolean | undefined;
}

/** All nodes side by side after a step, with its changes marked. Sections that are empty throughout the run are left out. */
export function StateTable({ states, step, moment, hasRestart }: TableProps): JSX.Element | null {
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  const byStep = useMemo(() => unpackStates(states), [states]);
  const sections = useMemo(() => {
    const all = [...byStep.values()].flat();
    return (hasRestart ? DISK_FIRST : SECTIONS).filter((section) =>
      all.some((node) => hasParts(node[section])),
    );
  }, [byStep, hasRestart]);
  const [earlier, nodes] = [byStep.get(step - 1), byStep.get(step)];
  if (nodes === undefined)
    return <p class="states soft">{`The state ${moment.toLowerCase()} was not recorded.`}</p>;
  if (nodes.length === 0 || sections.length === 0) return null;
  const rowView = ({ path, cells, isOpen }: Row, title: string): JSX.Element => {
    const key = JSON.stringify(path);
    const name = withBreaks(label(path.slice(1).at(-1) ?? title, 130));
    const toggle = (): void => setChoices(new Map(choices).set(key, !isOpen));
    return (
      <tr key={key}>
        <th scope="row" style={{ paddingLeft: `${path.length}em` }}>
          {isOpen === undefined ? (
            name
          ) : (
            <button type="button" aria-expanded={isOpen} onClick={toggle}>
              {name}
            </button>
          )}
        </th>
        {cells.map((cell, i) => (
          <CellView key={i} cell={cell} isOpen={isOpen} isSection={path.length === 1} />
        ))}
      </tr>
    );
  };
  return (
    <section class="states" aria-label="State">
      <table style={{ '--nodes': nodes.length }}>
        {earlier === undefined && step > 1 && (
          <caption>No changes are marked: the state before was not recorded.</caption>
        )}
        <thead>
          <tr>
            <th scope="col">{moment}</th>
            {nodes.map(({ name, status }) => (
              <th key={name} scope="col">
                {label(name, 40)} {status && <em class="bad">{status}</em>}
              </th>
            ))}
          </tr>
        </thead>
        {sections.map((section) => {
          const cells = nodes.map((node) => ({
            before: (earlier?.find(({ name }) => name === node.name) ?? node)[section],
            after: node[section],
          }));
          const rows = rowsOf([section], cells, (path) => choices.get(JSON.stringify(path)), ROOM);
          return <tbody key={section}>{rows.map((row) => rowView(row, TITLES[section]))}</tbody>;
        })}
      </table>
    </section>
  );
}

type CellProps = Pick<Row, 'isOpen'> & { readonly cell: Cell; readonly isSection: boolean };

function CellView({ cell, isOpen, isSection }: CellProps): JSX.Element {
  const { before, after } = cell;
  const omitted = omittedCount(after);
  if (isOpen && hasParts(after ?? before))
    return <td class="soft">{omitted > 0 && `${omitted} not recorded`}</td>;
  if (isSection && !hasParts(after)) return <td class="soft">{after && 'none'}</td>;
  if (!isChanged(cell)) return <td>{after && textOf(after)}</td>;
  return (
    <td class="changed">
      {before && !hidesChange(cell, ROOM) && <del>{textOf(before)}</del>}{' '}
      {after && <ins>{textOf(after)}</ins>}
    </td>
  );
}

function textOf(tree: Tree): string {
  // Such as a promise: it has state, but no fields.
  if (typeof tree === 'object' && tree.kind === 'instance' && tree.size === 0) return '{…}';
  return plainText(typeof tree === 'string' ? tree : formatTree(tree, ROOM));
}

function hasParts(tree: Tree | undefined): boolean {
  return typeof tree === 'object' && tree.size > 0;
}
