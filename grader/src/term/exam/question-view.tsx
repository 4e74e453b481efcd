/** How a question and its key look, in the room and on paper. */
import type { SourceFile } from 'harness/runtime';
import type { JSX } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import LEGEND_STYLE from '../../feedback/picture/draw/legend.css?inline';
import { PICTURE_STYLE } from '../../feedback/picture/draw/style.ts';
import {
  type Asked,
  asCode,
  explanationOfKey,
  KINDS,
  type Question,
} from '../../feedback/questions/question.ts';
import CODE_STYLE from '../../feedback/viewer/code/code.css?inline';
import { Prose } from '../../feedback/viewer/code/prose.tsx';
import EXPLANATION_STYLE from '../../feedback/viewer/explanation/explanation.css?inline';
import { ExplanationView } from '../../feedback/viewer/explanation/explanation-view.tsx';
import THEME from '../../feedback/viewer/page/theme.css?inline';
import { label } from '../../plain-text.ts';
import QUESTION_RULES from './question.css?inline';

export const QUESTION_STYLE: string =
  THEME + CODE_STYLE + PICTURE_STYLE + LEGEND_STYLE + EXPLANATION_STYLE + QUESTION_RULES;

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
