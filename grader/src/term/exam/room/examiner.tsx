/** The examiner's page: the questions on the left, the grade report or the student's view in the middle, and the key on the right. */
import type { JSX } from 'preact';
import { render } from 'preact-render-to-string';
import { labName } from '../../../course/policy/lab-id.ts';
import { hintsOf, KINDS } from '../../../feedback/questions/question.ts';
import { formatCount, label, plainText } from '../../../plain-text.ts';
import { GradeReport } from '../../grade-report/grade-report.tsx';
import { Ratings } from '../../grade-report/ratings.tsx';
import { studentPath } from '../../grade-report/student-path.ts';
import { type Book, isAboutCopying, MARKS, ORAL_KINDS } from '../../gradebook/gradebook.ts';
import { groupBy } from '../../lookup.ts';
import { commitOf } from '../draw.ts';
import { formatTopic, Key } from '../question-view.tsx';
import { type Draft, isBegun } from '../saved-drafts.ts';
import { hasUnseen, isOvertaken, type Sitting, UNSEEN } from './drafts.ts';
import type { Action } from './messages.ts';
import { renderRoom } from './page.tsx';
import { type Agenda, type Entry, needsQuestions, replayOf } from './queue.ts';
import { AttemptView, pathOf, SERVER_GONE, WindowLink } from './queue-page.tsx';
import type { Session } from './session.ts';
import { Stage } from './stage.tsx';

const MARK_COLORS = { right: 'ok', partly: 'warn', wrong: 'bad' };
const MAX_NOTE = 200;

const doing = (action: Action): { 'data-action': string } => ({ 'data-action': JSON.stringify(action) });
const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Such as `north · Lab 3: 100, Lab 4: 96 · attempt 1`. */
export function factsOf({ examinee: { attempts } }: Sitting, { labs }: Agenda): string {
  const scores = labs.map(({ own }) => `${labName(own.work.lab)}: ${own.score.current.points ?? 'no score'}`);
  return [
    labs.at(-1)?.own.work.owner,
    scores.join(', '),
    `attempt ${1 + attempts.filter(({ outcome }) => outcome === 'failed').length}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

export function examPage(
  book: Book,
  sitting: Sitting,
  agenda: Agenda,
  { id: page, draft, window }: { readonly id: string; readonly draft: Draft; readonly window: string },
): string {
  const { entry, attempts } = sitting.examinee;
  const { name, login } = entry.student;
  const meanwhile = attempts.filter(({ id }) => !draft.known.includes(id));
  return renderRoom(
    `Oral exam of ${name}`,
    <div class="room" data-role="examiner" data-login={login} data-window={window}>
      <header>
        <a href="index.html">← Oral exams</a>
        <h1>{plainText(name)}</h1>
        <span class="soft">{plainText(factsOf(sitting, agenda))}</span>
        <button type="button" popovertarget="grades">
          Grade report
        </button>
        {/* Leaving this page would stop the clock and clear the student's window. */}
        <a href={`../report/${studentPath(login)}`} target="_blank" rel="noreferrer">
          Full grade report
        </a>
        <a href={pathOf(login, 'questions')} target="_blank" rel="noreferrer">
          Print questions
        </a>
        <a href={pathOf(login, 'print')} target="_blank" rel="noreferrer">
          Print keys
        </a>
        <WindowLink window={window} />
        <time>
          <span id="clock" data-minutes={agenda.minutes}>
            00:00
          </span>{' '}
          of {agenda.minutes}:00
        </time>
      </header>
      <nav>
        <div id="list" />
        <button type="button" class="question more" popovertarget="others">
          Other questions, code and authors…
        </button>
        <div id="others" popover="auto" />
        <form class="end outcome" method="post" action={pathOf(login, 'record')}>
          <input type="hidden" name="form" value={page} />
          <input type="hidden" name="shown" value={attempts.map(({ id }) => id).join(' ')} />
          <div data-results="exam" />
          {meanwhile.map(({ by, outcome }) => (
            <b class="bad" role="alert">
              {plainText(
                `${by} recorded “${outcome}” during this exam. Your grade for it is not recorded yet.`,
              )}
            </b>
          ))}
          <textarea
            name="note"
            rows={2}
            maxLength={2000}
            placeholder="Private note"
            aria-label="Private note"
            value={draft.note}
          />
          <textarea
            name="comment"
            rows={2}
            maxLength={2000}
            placeholder="Comment for the student"
            aria-label="Comment for the student"
            value={draft.comment}
          />
          <div class="row">
            {Object.keys(ORAL_KINDS).map((outcome) => (
              <label>
                <input
                  type="radio"
                  name="outcome"
                  value={outcome}
                  checked={outcome === draft.outcome}
                  required
                />
                {capitalized(outcome)}
              </label>
            ))}
          </div>
          <button type="submit" class="primary">
            {meanwhile.length === 0 ? 'Record' : 'Record as another attempt'}
          </button>
          <div id="saved" />
        </form>
      </nav>
      <main class="stage">
        <div id="live" />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long report scrolls, also by keyboard */}
        <div id="grades" popover="auto" tabIndex={0}>
          <p class="private ok">Only you see the report. The student’s window stays as it is.</p>
          <GradeReport book={book} entry={entry} />
        </div>
        <Stage />
      </main>
      <aside id="key" />
    </div>,
    SERVER_GONE,
  );
}

/** The HTML of the elements that only the examiner has. */
export function examinerParts(
  session: Session,
  hasWindow: boolean,
  error: string | undefined,
): Readonly<Record<string, string>> {
  const { agenda, draft, entry } = session;
  const listed = [
    ...agenda.plan,
    ...agenda.entries.filter(
      (one) => !agenda.plan.includes(one) && (one === entry || one.id in draft.answers),
    ),
  ];
  const button = (one: Entry, number = ''): JSX.Element => {
    const { mark } = draft.answers[one.id] ?? {};
    return (
      <button
        type="button"
        class="question"
        aria-current={one === entry}
        {...doing({ type: 'show', id: one.id })}
      >
        {mark && <i class={MARK_COLORS[mark]}>{mark}</i>}
        {number + KINDS[one.question.kind].title}
        <small>{formatTopic(one.lab, one.question)}</small>
      </button>
    );
  };
  // These are recorded too, although their questions have been drawn again since.
  const earlier = Object.entries(draft.answers)
    .filter(([id]) => !listed.some((one) => one.id === id))
    .map(([, { topic, mark }]) => <small class="question">{plainText(`${topic}: ${mark ?? 'open'}`)}</small>);
  const others = agenda.labs.map(({ own: { work }, exam }) => (
    <section>
      {agenda.entries
        .filter((one) => one.lab === work.lab && !listed.includes(one))
        .map((one) => button(one))}
      {exam && (
        <button type="button" class="question" {...doing({ type: 'show', id: work.lab })}>
          Code and authors<small>{labName(work.lab)} · only you see git’s authors</small>
        </button>
      )}
    </section>
  ));
  const isShowing = entry !== undefined || session.shown !== undefined;
  const seen = isShowing
    ? 'The student sees this column, and nothing else'
    : 'The student’s window is waiting for a question. Only you see this report.';
  const warning = error ?? (hasUnseen(session.sitting, draft) ? UNSEEN : undefined);
  const hasDraft = session.seconds !== undefined || `${draft.note}${draft.comment}${draft.outcome}` !== '';
  return {
    list: [...listed.map((one, i) => button(one, `${i + 1}. `)), ...earlier]
      .map((one) => render(one))
      .join(''),
    others: render(<div>{others}</div>),
    key: render(
      entry === undefined ? <Overview session={session} /> : <Marking entry={entry} session={session} />,
    ),
    live: render(
      <span class={hasWindow ? 'ok' : 'warn'} data-showing={isShowing || undefined}>
        {hasWindow ? `● ${seen}` : '○ The student’s window is not open'}
      </span>,
    ),
    saved: render(
      warning === undefined ? (
        <small>{hasDraft && 'Saved, not recorded yet'}</small>
      ) : (
        <p class="notice refusal" role="alert">
          {warning}
        </p>
      ),
    ),
  };
}

function Marking({ entry, session }: { readonly entry: Entry; readonly session: Session }): JSX.Element {
  const { id, question, exam } = entry;
  const replay = replayOf(session.sitting.folder, entry);
  const { hints: given = [] } = session.draft.answers[id] ?? {};
  const hints = hintsOf(question);
  const repair = session.shown?.repair;
  return (
    <>
      <h3>Key</h3>
      <Key question={question} code={exam.code} isNarrow />
      {hints.length > 0 && <h3>If they are stuck</h3>}
      <div class="row">
        {hints.map((hint) => (
          <button type="button" disabled={given.includes(hint)} {...doing({ type: 'hint', id, hint })}>
            Show the {hint}
          </button>
        ))}
      </div>
      {repair && <h3>Their repair</h3>}
      {repair && <code>{label(repair.line, MAX_NOTE)}</code>}
      {replay && (
        <details>
          <summary>Repeat this run in a terminal</summary>
          <code>{plainText(replay)}</code>
        </details>
      )}
      <div class="end row marks">
        {MARKS.map((mark, i) => (
          <button type="button" {...doing({ type: 'mark', id, mark })}>
            {capitalized(mark)} <kbd class="soft">{i + 1}</kbd>
          </button>
        ))}
      </div>
    </>
  );
}

/** Before the first question, and after the last. */
function Overview({ session: { sitting, agenda, draft } }: { readonly session: Session }): JSX.Element {
  const { entry, attempts } = sitting.examinee;
  const next = agenda.plan.find(({ id }) => draft.answers[id]?.mark === undefined);
  const isOpen = agenda.isOpen || isBegun(draft);
  const missing = groupBy(
    agenda.labs.flatMap(
      ({ own, exam }) => exam?.missing.map((text) => ({ lab: labName(own.work.lab), text })) ?? [],
    ),
    ({ text }) => text,
  );
  return (
    <>
      {agenda.labs.length === 0 && <p class="warn">There are no questions: no examined lab is graded.</p>}
      {isOvertaken(draft, sitting) && (
        <>
          <p class="warn">
            Your ratings and notes are from before the last recorded attempt. Record them as another attempt,
            undo that attempt to go on, or set them aside.
          </p>
          <button type="button" {...doing({ type: 'discard' })}>
            Start: a new attempt, without these notes
          </button>
        </>
      )}
      {next && (
        <button type="button" class="primary" {...doing({ type: 'show', id: next.id })}>
          {Object.keys(draft.answers).length > 0
            ? 'Continue'
            : `Start: ${formatCount(agenda.plan.length, 'question')}`}
        </button>
      )}
      {agenda.plan.length > 0 && next === undefined && (
        <p>All answers are rated. Record the exam, or ask another question.</p>
      )}
      {agenda.labs.some(({ exam }) => (isOpen ? exam === undefined : needsQuestions(exam))) && (
        <form class="prepare row" method="post" action={pathOf(entry.student.login, 'prepare')}>
          <button
            type="submit"
            data-busy="Preparing…"
            class={agenda.plan.length === 0 ? 'primary' : undefined}
          >
            {agenda.labs.every(({ exam }) => exam) ? 'Prepare the questions again' : 'Prepare the questions'}
          </button>
        </form>
      )}
      {agenda.labs.some(({ own, exam }) => exam && exam.commit !== commitOf(own)) && (
        <p class="warn">A different submission now counts. This exam has begun, so its questions stay.</p>
      )}
      {[...missing].map(([text, same]) => (
        <p class="soft">{label(`${same.map(({ lab }) => lab).join(', ')}: ${text}`, MAX_NOTE)}</p>
      ))}
      {agenda.labs.flatMap(({ own: { work, findings } }) =>
        findings.filter(isAboutCopying).map(({ text, owners = [], pair }) => (
          <p class="warn">
            {plainText(`${labName(work.lab)}: ${pair ? `${owners.join(' and ')}: ` : ''}${text}`)}{' '}
            {pair?.page && (
              <a href={`../similarity/${work.lab}/${pair.page}`} target="_blank" rel="noreferrer">
                Compare
              </a>
            )}
          </p>
        )),
      )}
      {(isBegun(draft) || draft.seconds > 0) && !isOvertaken(draft, sitting) && (
        <details>
          <summary>Start over…</summary>
          <button type="button" {...doing({ type: 'discard' })}>
            Discard ratings and notes
          </button>
        </details>
      )}
      {attempts.length > 0 && <h3 aria-level={2}>Recorded</h3>}
      {attempts.map((attempt) => (
        <div>
          <AttemptView attempt={attempt} />
          <small style="white-space:pre-line">{plainText(attempt.note.replaceAll('\r\n', '\n'))}</small>
          <div class="ratings">
            <Ratings marks={attempt.marks} />
          </div>
        </div>
      ))}
    </>
  );
}
