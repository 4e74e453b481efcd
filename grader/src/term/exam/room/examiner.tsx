import { randomUUID } from 'node:crypto';
import type { JSX } from 'preact';
import { labName } from '../../../course/policy/lab-id.ts';
import { Table } from '../../../feedback/viewer/page/data-table.tsx';
import { plainText } from '../../../plain-text.ts';
import { isAboutCopying } from '../../gradebook/attention/finding.ts';
import { formatScore } from '../../gradebook/scores/score.ts';
import { MARKS, ORAL_KINDS } from '../../gradebook/tables/attempts.ts';
import type { StudentLabEntry, Term } from '../../gradebook/term.ts';
import { Given } from '../exhibits.tsx';
import type { Question } from '../question.ts';
import type { Exam } from '../saved-packet.ts';
import { Files, renderRoom, SteppedRun } from './parts.tsx';
import { type Examinee, examinedLabs, examineeOf, examOf, needsQuestions } from './queue.ts';

const SCRIPT = `
const form = document.querySelector('form.exam');
const questions = all('.question');
const draft = JSON.parse(sessionStorage.getItem(form.dataset.draft) ?? '{}');
for (const [name, value] of Object.entries(draft)) if (name !== 'form' && form.elements[name]) form.elements[name].value = value;
let index = draft.index ?? 0;
const save = () => sessionStorage.setItem(form.dataset.draft, JSON.stringify({ ...Object.fromEntries(new FormData(form)), index }));
let shown;
function open(next, isShown) {
  index = Math.max(0, Math.min(questions.length - 1, next));
  const question = questions[index];
  if (!question) return;
  for (const other of questions) other.open = other === question;
  for (const code of all('[data-lab]')) code.hidden = !question.id.startsWith(code.dataset.lab + '-');
  choose(all('[data-lab]:not([hidden]) .line').find((line) => line.dataset.at === question.dataset.line));
  document.querySelector('.chosen')?.scrollIntoView({ block: 'center' });
  question.scrollIntoView({ block: 'nearest' });
  if (isShown) {
    shown = question;
    ask(form.dataset.show, { question: question.id });
  }
  save();
}
for (const [i, question] of questions.entries())
  question.querySelector('summary').onclick = (event) => {
    event.preventDefault();
    open(i, true);
  };
form.oninput = save;
addEventListener('keydown', (event) => {
  if (isTyping(event)) return;
  const mark = all('input', questions[index])[Number(event.key) - 1];
  if (mark) mark.checked = true;
  if (mark || event.key === 'j' || event.key === 'k') open(index + (event.key === 'k' ? -1 : 1));
  if (event.key === 's') open(index, true);
});
every(1000, async () => {
  const output = (shown ?? questions[index])?.querySelector('.repaired');
  if (output) output.value = await ask('repair');
});
open(index);`;

const pathOf = ({ entry }: Examinee): string => encodeURIComponent(entry.student.login);

const coveredLabs = (term: Term): string => examinedLabs(term).map(labName).join(', ');

function Links({ window }: { readonly window: string }): JSX.Element {
  return (
    <p>
      <a href="../report/index.html">Report</a> · <a href="index.html">Queue</a> ·{' '}
      <a href={window} target="student" rel="noreferrer">
        Open the student’s window
      </a>
    </p>
  );
}

/** Those who have yet to pass come first, and partners stay together. */
export function queuePage(term: Term, window: string): string {
  const groupOf = ({ labs }: Examinee): string => labs.at(-1)?.work.owner ?? '';
  const rows = term.students
    .map((entry) => examineeOf(term, entry))
    .sort((a, b) => Number(a.isPassed) - Number(b.isPassed) || groupOf(a).localeCompare(groupOf(b), 'en'));
  return renderRoom(
    'Oral exams',
    <main class="queue">
      <Links window={window} />
      <h1>Oral exams</h1>
      <p>
        {rows.filter(({ isPassed }) => isPassed).length} of {rows.length} have passed. The exam covers{' '}
        {coveredLabs(term)}.
      </p>
      <Table
        rows={rows}
        columns={[
          {
            title: 'Student',
            cell: (one) => <a href={`${pathOf(one)}.html`}>{plainText(one.entry.student.name)}</a>,
          },
          { title: 'Group', cell: groupOf },
          {
            title: 'Labs',
            cell: ({ labs }) => labs.map(({ work }) => labName(work.lab)).join(', ') || 'none is graded',
          },
          {
            title: 'Attempts',
            cell: ({ attempts }) =>
              attempts.map(({ outcome, by }) => `${outcome} (${plainText(by)})`).join(', ') || 'waiting',
          },
        ]}
      />
    </main>,
  );
}

export function examPage(term: Term, examinee: Examinee, window: string): string {
  const { entry, attempts } = examinee;
  const { name, login } = entry.student;
  const labs = examinee.labs.map((own) => ({ own, exam: examOf(term, own) }));
  return renderRoom(
    `Oral exam of ${name}`,
    <main class="room">
      <div>
        <Links window={window} />
        <h1>{plainText(name)}</h1>
        {attempts.map(({ at, by, outcome, note }) => (
          <p class="soft">{plainText(`${at.slice(0, 10)}, ${by}: ${outcome}. ${note}`)}</p>
        ))}
        {labs.length === 0 && (
          <p class="warn">There are no questions: nothing is graded in {coveredLabs(term)}.</p>
        )}
        {labs.some(({ exam }) => needsQuestions(exam)) && (
          <form method="post" action={`${pathOf(examinee)}.prepare`}>
            <button type="submit" class="primary">
              Prepare the questions
            </button>{' '}
            This runs the code, and can take a minute.
          </form>
        )}
        <form
          class="exam"
          method="post"
          action={`${pathOf(examinee)}.record`}
          data-show={`${pathOf(examinee)}.show`}
          data-draft={[login, attempts.length, ...labs.map(({ exam }) => exam?.seed)].join()}
        >
          <input type="hidden" name="form" value={randomUUID()} />
          <p class="soft">
            A click or S shows a question in the student’s window. 1, 2 and 3 mark it. J and K go to another
            one. ← and → step through its run.
          </p>
          {labs.map(({ own, exam }) => exam && <LabQuestions own={own} exam={exam} />)}
          <h2>Outcome</h2>
          <label>
            Private note
            <textarea name="note" maxLength={2000} />
          </label>
          <label>
            Comment for the student
            <textarea name="comment" maxLength={2000} />
          </label>
          <fieldset>
            {Object.keys(ORAL_KINDS).map((outcome) => (
              <label>
                <input type="radio" name="outcome" value={outcome} required /> {outcome}
              </label>
            ))}
          </fieldset>
          <button type="submit" class="primary">
            Record
          </button>
        </form>
      </div>
      <div>
        {labs.map(({ own, exam }) => (
          <div data-lab={own.work.lab}>
            <Files files={exam?.code ?? []} />
          </div>
        ))}
      </div>
    </main>,
    SCRIPT,
  );
}

function LabQuestions({
  own: { work, score, findings, login },
  exam,
}: {
  readonly own: StudentLabEntry;
  readonly exam: Exam;
}): JSX.Element {
  const authors = exam.code.flatMap((file) => file.authors).filter((author) => author !== 'starter');
  const share =
    authors.length === 0
      ? ''
      : ` · git: ${authors.filter((author) => author === login).length} of ${authors.length} lines`;
  return (
    <>
      <h2>{labName(work.lab)}</h2>
      <p class="soft">
        {plainText([`${work.owner} · ${formatScore(score.current)}${share}.`, ...exam.missing].join(' '))}
      </p>
      {findings.filter(isAboutCopying).map(({ text, owners = [], pair }) => (
        <p class="warn">
          {plainText(pair ? `${owners.join(' and ')}: ${text}` : text)}{' '}
          {pair?.page && <a href={`../similarity/${work.lab}/${pair.page}`}>Compare</a>}
        </p>
      ))}
      {exam.questions.map((question, i) => (
        <QuestionCard id={`${work.lab}-${i}`} question={question} />
      ))}
    </>
  );
}

function QuestionCard({
  id,
  question: { kind, question, given, good, run, change, snippet },
}: {
  readonly id: string;
  readonly question: Question;
}): JSX.Element {
  return (
    <details class="question" id={id} data-line={`${change?.line ?? snippet?.marked} ${snippet?.path}`}>
      <summary>{plainText(question)}</summary>
      <ul class="key">
        {good.map((line) => (
          <li>{plainText(line)}</li>
        ))}
      </ul>
      {kind === 'planted-bug' && <output class="repaired" />}
      <fieldset>
        {MARKS.map((mark, i) => (
          <label>
            <input type="radio" name={id} value={mark} /> {mark} <kbd class="soft">{i + 1}</kbd>
          </label>
        ))}
      </fieldset>
      <Given lines={given} />
      {run && kind !== 'predict' && <SteppedRun trace={run.trace} />}
    </details>
  );
}
