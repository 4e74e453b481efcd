import type { Chain, Recording } from 'harness/trace';
import type { JSX } from 'preact';
import { label, plainText } from '../../../plain-text.ts';
import { captionOf, lineLabel } from '../../explanation/excerpt-labels.ts';
import { Highlighted } from '../code/code-view.tsx';
import { LineLink } from '../code/line-link.tsx';
import { Prose } from '../code/prose.tsx';

/** Lets the places of a chain open their visits in the debugger. */
export interface ChainSelection {
  readonly visits: Recording['chain'];
  readonly selected: number | undefined;
  readonly canOpen: (visit: number) => boolean;
  readonly onOpen: (visit: number) => void;
}

interface ChainProps {
  readonly chain: Chain;
  readonly selection?: ChainSelection | undefined;
}

type Line = Chain[number]['lines'][number];

/** In characters. */
const MAX_TEXT = 300;

/** The excerpt of the code, with the values that decided. A place that the debugger can show is only a link to it. */
export function ChainView({ chain, selection }: ChainProps): JSX.Element {
  return (
    <ol class="chain" aria-label="Why the code did this">
      {chain.map(({ text, lines }, i) => {
        const main = deciding(lines);
        const caption = captionOf({ text, lines });
        const visit = selection?.visits[i]?.[main ? lines.indexOf(main) : -1] ?? -1;
        return selection?.canOpen(visit) ? (
          <li key={i} class="linked">
            <button
              type="button"
              class="link"
              aria-current={visit === selection.selected ? 'location' : undefined}
              onClick={() => selection.onOpen(visit)}
            >
              {placeOf(lines)}
            </button>
            <Prose text={text && `, ${text}`} />
          </li>
        ) : (
          <li key={i}>
            <span>
              {main && (
                <LineLink path={main.path} line={main.line}>
                  {placeOf(lines)}
                </LineLink>
              )}
              <Prose text={main && caption ? `, ${caption}` : caption} />
            </span>
            {lines.map((line, k) => (
              <div key={k} class="code">
                <Cells line={line} path={main?.path} />
              </div>
            ))}
          </li>
        );
      })}
    </ol>
  );
}

/** The line that a step of the excerpt is about. */
export function deciding(lines: readonly Line[]): Line | undefined {
  return lines.toSorted((a, b) => a.rank - b.rank)[0];
}

function placeOf(lines: readonly Line[]): string | undefined {
  const line = deciding(lines);
  return line && `${label(line.path, MAX_TEXT)}:${line.line}`;
}

function isReached({ values }: Line): boolean {
  return !values.includes('not reached');
}

function Cells({ line, path }: { readonly line: Line; readonly path: string | undefined }): JSX.Element {
  return (
    <>
      <span class="place">
        <LineLink path={line.path} line={line.line}>
          {label(lineLabel(line, path), MAX_TEXT)}
        </LineLink>
      </span>{' '}
      <span class={isReached(line) ? 'text' : 'text unreached'}>
        <Highlighted text={plainText(line.code.slice(0, MAX_TEXT))} />{' '}
        <span class="read">{label(line.values.join(', '), MAX_TEXT)}</span>
      </span>
    </>
  );
}
