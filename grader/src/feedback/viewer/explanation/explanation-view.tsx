import type { JSX } from 'preact';
import { abridged, label, plainText } from '../../../plain-text.ts';
import type { Explanation } from '../../explanation/explanation.ts';
import { listLabel, type StateTable } from '../../explanation/state-table.ts';
import { layOut } from '../../picture/draw/layout.ts';
import { Legend } from '../../picture/draw/legend.tsx';
import { PictureView } from '../../picture/draw/picture-view.tsx';
import { CodeView, type StudentFiles } from '../code/code-view.tsx';
import { excerptsOf } from '../code/excerpts.ts';
import { Prose } from '../code/prose.tsx';
import { withBreaks } from '../code/word-breaks.tsx';
import { type ChainSelection, ChainView } from './chain-view.tsx';
import { WarningView } from './warning-view.tsx';
import { WireView } from './wire-view.tsx';

interface ExplanationProps extends StudentFiles {
  readonly explanation: Explanation;
  readonly isCompact?: boolean;
  /** Lines of code on each side of a mark. The default is its whole function. */
  readonly context?: number | undefined;
  readonly chainSelection?: ChainSelection | undefined;
  /** An index of the explanation's calls. */
  readonly selectedCall?: number | undefined;
}

/** In characters. A submission can send and throw texts of any length. */
export const MAX_SENTENCE = 2000;
const MAX_ROW = 300;
/** In px. A narrower page scales the picture down. */
const PICTURE_WIDTH = 1100;
const COMPACT_WIDTH = 920;

/** Renders the explanation of a failure. The page must include code.css, `PICTURE_STYLE`, legend.css and explanation.css. */
export function ExplanationView(props: ExplanationProps): JSX.Element {
  const { sentence, values, picture, calls, ending, chain, marks, where, rule } = props.explanation;
  const { files = {}, editorUrl, context } = props;
  const { wire = [], tables = [], callers, warning } = props.explanation;
  const layout =
    picture && (props.isCompact ? layOut(picture, COMPACT_WIDTH, 'compact') : layOut(picture, PICTURE_WIDTH));
  return (
    <div class="explanation">
      {sentence && (
        <p class="sentence">{abridged(plainText(sentence).replace(/\s*\n\s*/g, ' '), MAX_SENTENCE)}</p>
      )}
      {values && (
        <dl class="values">
          <dt>expected</dt>
          <dd>{values.expected}</dd>
          <dt>was</dt>
          <dd>{values.received}</dd>
        </dl>
      )}
      {layout && <PictureView layout={layout} />}
      {layout && <Legend layout={layout} />}
      {calls.length > 0 && <Calls calls={calls} selectedCall={props.selectedCall} />}
      {wire.length > 0 && <WireView wire={wire} />}
      {tables.map((one) => (
        <Fields key={one.head[0]} table={one} />
      ))}
      {ending && <p>{ending}</p>}
      {marks.map(({ path, line, fn, note, isChanged }) => {
        const title = `${path}:${line}  ${fn}${isChanged ? ' · you changed this recently' : ''}`;
        const [excerpt] = excerptsOf(files, [{ path, line, note, context, isWrong: true }]);
        return excerpt?.parts[0] === undefined ? (
          <p key={title}>
            <code>{label(title, MAX_ROW)}</code> <Prose text={note} />
          </p>
        ) : (
          <CodeView key={title} excerpts={[{ ...excerpt, title }]} editorUrl={editorUrl} />
        );
      })}
      {marks.length === 0 && chain.length > 0 && <ChainView chain={chain} selection={props.chainSelection} />}
      {callers && (
        <p>
          Calls: <code>{label(callers, MAX_SENTENCE)}</code>
        </p>
      )}
      {where && <p>{where}</p>}
      {rule && (
        <p>
          <Prose text={label(rule, MAX_SENTENCE)} />
          {props.explanation.why && <Prose text={` Why: \`${props.explanation.why}\``} />}
        </p>
      )}
      {warning && <WarningView warning={warning} />}
    </div>
  );
}

export function Fields({ table }: { readonly table: StateTable }): JSX.Element {
  const { head, rows, timers, equal, notes = [] } = table;
  return (
    <table class="field-table">
      {equal.length > 0 && <caption>{`${listLabel(table)} ${equal.join(', ')}`}</caption>}
      <tbody>
        {[head, ...rows, ...(timers ? [timers] : [])].map((row, i) => (
          <tr key={i}>
            {row.map((cell, k) =>
              i === 0 || k === 0 ? <th key={k}>{withBreaks(cell)}</th> : <td key={k}>{cell}</td>,
            )}
          </tr>
        ))}
        {notes.map((note) => (
          <tr key={note}>
            <td colSpan={head.length}>{note}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A check ends where it fails. The indented lines after its last call happened in that call. */
function Calls({
  calls,
  selectedCall,
}: Pick<Explanation, 'calls'> & Pick<ExplanationProps, 'selectedCall'>): JSX.Element {
  const last = calls.findLastIndex((call) => !call.startsWith(' '));
  return (
    <pre class="calls">
      {calls.map((call, i) => (
        <span
          key={i}
          class={i === last ? 'failing' : undefined}
          aria-current={i === selectedCall ? 'step' : undefined}
        >
          {call}
        </span>
      ))}
    </pre>
  );
}
