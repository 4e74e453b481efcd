import { formatTree, groupsOf, SECTIONS, type States, type Tree, unpackStates } from 'harness/trace';
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { label, plainText } from '../../../plain-text.ts';
import { withBreaks } from '../code/word-breaks.tsx';
import {
  type Cell,
  type Field,
  fieldsOf,
  hidesChange,
  isChanged,
  isConstant,
  omittedCount,
  type Row,
  rowsOf,
} from './rows.ts';

const TITLES = { timers: 'Timers', fields: 'Fields', disk: 'Disk', unsynced: 'Not synced' };
/** Under `Changed`, a name says which section it is from. */
const PREFIXES = { timers: 'timer: ', fields: '', disk: 'disk: ', unsynced: 'not synced: ' };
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

/**
 * All nodes side by side after a step: first what it changed, and then the rest. Sections that are empty throughout the run
 * are left out. Fields that never change are only named until the reader asks, since a missing change may be the bug.
 */
export function StateTable({ states, step, moment, hasRestart }: TableProps): JSX.Element | null {
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  const byStep = useMemo(() => unpackStates(states), [states]);
  const { sections, histories } = useMemo(() => {
    const all = [...new Set([...byStep.values()].flat())];
    return {
      sections: (hasRestart ? DISK_FIRST : SECTIONS).filter((one) => all.some((node) => hasParts(node[one]))),
      histories: groupsOf(all, ({ name }) => name).map((same) => same.flatMap(({ fields }) => fields ?? [])),
    };
  }, [byStep, hasRestart]);
  const [earlier, nodes] = [byStep.get(step - 1), byStep.get(step)];
  if (nodes === undefined)
    return <p class="states soft">{`The state ${moment.toLowerCase()} was not recorded.`}</p>;
  if (nodes.length === 0 || sections.length === 0) return null;
  const all = sections.map((section) => {
    const cells = nodes.map((node) => ({
      before: (earlier?.find(({ name }) => name === node.name) ?? node)[section],
      after: node[section],
    }));
    return { section, cells, fields: fieldsOf([section], cells).map((field) => ({ ...field, section })) };
  });
  const fields = all.flatMap((one) => one.fields);
  const constant = fields.filter((one) => one.section === 'fields' && isConstant(one, histories));
  const changed = fields.filter((one) => one.cells.some(isChanged) && !constant.includes(one));
  const showsConstant = choices.get('constant') ?? constant.length === fields.length;
  const folding = (key: string, isOpen: boolean, name: ComponentChildren): JSX.Element => (
    <button
      type="button"
      aria-expanded={isOpen}
      onClick={() => setChoices(new Map(choices).set(key, !isOpen))}
    >
      {name}
    </button>
  );
  const fieldView = (field: SectionField): JSX.Element[] =>
    rowsOf(field.path, field.cells, (path) => choices.get(JSON.stringify(path)), ROOM).map(
      ({ path, cells, isOpen }, index) => {
        const key = JSON.stringify(path);
        const own = index === 0 ? nameOf(field, changed.includes(field)) : (path.at(-1) ?? '');
        const name = withBreaks(label(own, 130));
        return (
          <tr key={key}>
            <th scope="row" style={{ paddingLeft: `${1 + path.length - field.path.length}em` }}>
              {isOpen === undefined ? name : folding(key, isOpen, name)}
            </th>
            {cells.map((cell, i) => (
              <CellView key={i} cell={cell} isOpen={isOpen} />
            ))}
          </tr>
        );
      },
    );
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
        {changed.length > 0 && (
          <tbody>
            <tr>
              <th scope="rowgroup" colSpan={nodes.length + 1}>
                Changed
              </th>
            </tr>
            {changed.flatMap(fieldView)}
          </tbody>
        )}
        {all.map(({ section, cells, fields }) => {
          const rest = fields.filter((one) => !changed.includes(one) && !constant.includes(one));
          const notes = cells.map(({ after }) => (after && !hasParts(after) ? 'none' : omittedText(after)));
          return rest.length === 0 && !notes.some(Boolean) ? null : (
            <tbody key={section}>
              <tr>
                <th scope="rowgroup">{TITLES[section]}</th>
                {notes.map((note, i) => (
                  <td key={i} class="soft">
                    {note}
                  </td>
                ))}
              </tr>
              {rest.flatMap(fieldView)}
            </tbody>
          );
        })}
        {constant.length > 0 && (
          <tbody>
            <tr>
              <th scope="rowgroup" colSpan={nodes.length + 1}>
                {folding('constant', showsConstant, 'Unchanged in all recorded steps')}{' '}
                {!showsConstant && <code>{label(constant.map((one) => nameOf(one)).join(', '), 1000)}</code>}
              </th>
            </tr>
            {showsConstant && constant.flatMap(fieldView)}
          </tbody>
        )}
      </table>
    </section>
  );
}

type SectionField = Field & { readonly section: (typeof SECTIONS)[number] };

/** Such as `acceptor.round`. */
function nameOf({ section, path }: SectionField, hasPrefix = false): string {
  return (hasPrefix ? PREFIXES[section] : '') + (path.slice(1).join('.') || 'all');
}

function omittedText(tree: Tree | undefined): string {
  return omittedCount(tree) > 0 ? `${omittedCount(tree)} not recorded` : '';
}

function CellView({ cell, isOpen }: Pick<Row, 'isOpen'> & { readonly cell: Cell }): JSX.Element {
  const { before, after } = cell;
  if (isOpen && hasParts(after ?? before)) return <td class="soft">{omittedText(after)}</td>;
  if (!isChanged(cell)) return <td>{after && textOf(after)}</td>;
  return (
    <td class="changed">
      {before && !hidesChange(cell, ROOM) && <span class="before">{`${textOf(before)} → `}</span>}
      {after ? <ins>{textOf(after)}</ins> : <i>removed</i>}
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
