/** How a question and its key look, in the room and on paper. */
import type { SourceFile } from 'harness/runtime';
import type { JSX } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import {
  type Asked,
  asCode,
  explanationOfKey,
  KINDS,
  type Question,
} from '../../feedback/questions/question.ts';
import { Prose } from '../../feedback/viewer/code/prose.tsx';
import { CODE_STYLE } from '../../feedback/viewer/code/style.ts';
import { ExplanationView } from '../../feedback/viewer/explanation/explanation-view.tsx';
import { EXPLANATION_STYLE } from '../../feedback/viewer/explanation/style.ts';
import { THEME } from '../../feedback/viewer/page/theme.ts';
import { label } from '../../plain-text.ts';

export const QUESTION_STYLE = `${THEME}${CODE_STYLE}${EXPLANATION_STYLE}
.asked{display:grid;gap:6px;overflow-wrap:anywhere}.asked h2{margin:0;font-size:17px;line-height:1.3}.asked h2 code{font-size:.9em}.asked p{margin:0}
.given code{display:inline-block;margin:1px 0;padding:0 6px;border-radius:5px;background:var(--panel)}
.picture{overflow:visible;text-rendering:geometricPrecision}.picture .name{font-size:11.5px}.picture .caption{translate:8px}
.asked .explanation{gap:4px}.asked .sentence{color:var(--bad);font-size:14px}
.key{margin:0;padding:8px 10px;border-radius:8px;background:var(--warn-bg);list-style:none;font-size:13.5px;line-height:1.35;overflow-wrap:anywhere}.key li+li{margin-top:6px}.key code{font-size:12px;line-height:1.35}
.key .original code{display:block;color:var(--ok)}.key .planted code{display:block;color:var(--bad)}
.key+.explanation{margin-top:6px}#key-run{inset:52px 320px auto auto;max-width:calc(100vw - 330px);max-height:calc(100vh - 70px);margin:0;padding:10px;border:3px solid var(--warn);border-radius:10px;background:var(--paper);color:inherit;box-shadow:0 6px 30px #0004}
table{border-collapse:collapse;width:100%}th,td{padding:6px 12px 6px 0;text-align:left;border-bottom:1px solid var(--line)}`;

const MAX_TOPIC = 36;

/** Such as `Lab 4 · the value to propose · 5 min`. */
export function formatTopic(lab: string, { kind, topic }: Question): string {
  return `${labName(lab)} · ${label(topic, MAX_TOPIC)} · ${KINDS[kind].minutes}\u00a0min`;
}

export function AskedView({
  asked: { question, given = [], story },
}: {
  readonly asked: Pick<Asked, 'question' | 'given' | 'story'>;
}): JSX.Element {
  return (
    <div class="asked">
      <h2>
        <Prose text={question} />
      </h2>
      {given.map((line) => (
        <p class="given">
          <Prose text={line} />
        </p>
      ))}
      {story && <ExplanationView explanation={story} isCompact />}
    </div>
  );
}

interface KeyProps {
  readonly question: Question;
  /** The student's files, which a report quotes. */
  readonly code?: readonly SourceFile[];
  /** The picture doesn't fit below the sentences, so a button opens it beside them. */
  readonly isNarrow?: boolean;
}

/** On paper, the code is on the student's sheet, and nothing can be run. */
function printedKey({ kind, good, change, report }: Question): readonly string[] {
  if (kind === 'needed-line' && change)
    return [`Line ${change.line} of ${change.path} is ${asCode(change.before)}`, ...good];
  // The first line of an own bug's key stands in for a report that is out of sight.
  return (report ? good.slice(1) : good).map((line) =>
    line.replace('Run the student’s repair to judge it.', 'Ask why the student’s repair works.'),
  );
}

export function Key({ question, code = [], isNarrow }: KeyProps): JSX.Element {
  const { kind, good, change, report } = question;
  const explanation = explanationOfKey(question);
  const files = Object.fromEntries(code.map(({ path, text }) => [path, text]));
  const picture = explanation && <ExplanationView explanation={explanation} files={files} isCompact />;
  const classOf = (line: string): string | undefined => {
    if (change && line.endsWith(asCode(change.before))) return 'original';
    return change && line.endsWith(asCode(change.after)) ? 'planted' : undefined;
  };
  const lines = isNarrow ? good : printedKey(question);
  return (
    <>
      <ul class={`key ${kind}`}>
        {lines.map((line) => (
          <li class={classOf(line)}>
            <Prose text={line} />
          </li>
        ))}
      </ul>
      {picture && isNarrow ? (
        <>
          <button type="button" popovertarget="key-run">
            See the {report ? 'report' : 'picture'} (only you)
          </button>
          <div id="key-run" popover="auto">
            {picture}
          </div>
        </>
      ) : (
        picture
      )}
    </>
  );
}
