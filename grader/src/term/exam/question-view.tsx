/** How a question and its key look, in the room and on paper. */
import type { JSX } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import { type Asked, KINDS, type Question } from '../../feedback/questions/question.ts';
import { Prose } from '../../feedback/viewer/code/prose.tsx';
import { CODE_STYLE } from '../../feedback/viewer/code/style.ts';
import { ExplanationView } from '../../feedback/viewer/explanation/explanation-view.tsx';
import { EXPLANATION_STYLE } from '../../feedback/viewer/explanation/style.ts';
import { THEME } from '../../feedback/viewer/page/theme.ts';
import { label } from '../../plain-text.ts';

export const QUESTION_STYLE = `${THEME}${CODE_STYLE}${EXPLANATION_STYLE}
.asked{display:grid;gap:6px;overflow-wrap:anywhere}.asked h2{margin:0;font-size:17px;line-height:1.3}.asked h2 code{font-size:.9em}.asked p{margin:0}
.given code{display:inline-block;margin:1px 0;padding:0 6px;border-radius:5px;background:var(--panel)}
.asked .explanation{gap:4px}.asked .picture{max-height:330px}.asked .sentence{color:var(--bad);font-size:14px}
.key{margin:0;padding:8px 10px;border-radius:8px;background:var(--warn-bg);list-style:none;font-size:13.5px;line-height:1.35;overflow-wrap:anywhere}.key li+li{margin-top:6px}.key code{font-size:12px;line-height:1.35}
.planted-bug li:nth-child(-n+2) code{display:block;color:var(--ok)}.planted-bug li:first-child code{color:var(--bad)}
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

export function Key({ question: { kind, good } }: { readonly question: Question }): JSX.Element {
  return (
    <ul class={`key ${kind}`}>
      {good.map((line) => (
        <li>
          <Prose text={line} />
        </li>
      ))}
    </ul>
  );
}
