/** The printouts of an exam, and their index. Only `printedKeys` is for the examiner. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ComponentChildren } from 'preact';
import { readLabOf } from '../../course/catalogue.ts';
import { labName, labNumber } from '../../course/policy/lab-id.ts';
import { forStudent, KINDS, type Question } from '../../feedback/questions/question.ts';
import { CodeView } from '../../feedback/viewer/code/code-view.tsx';
import { Prose } from '../../feedback/viewer/code/prose.tsx';
import { renderDocument } from '../../feedback/viewer/page/document.tsx';
import { readExactFile } from '../../files/csv.ts';
import { formatCount, label, plainText } from '../../plain-text.ts';
import GRADE_REPORT_STYLE from '../grade-report/grade-report.css?inline';
import { GradeReport } from '../grade-report/grade-report.tsx';
import type { StudentProps } from '../grade-report/standing.tsx';
import { MARKS } from '../gradebook/gradebook.ts';
import PRINT_STYLE from './print.css?inline';
import { printedCode } from './printed-code.ts';
import { AskedView, formatTopic, Key, QUESTION_STYLE } from './question-view.tsx';
import type { Exam } from './saved-packet.ts';
import type { StudentCopy } from './student-copy.ts';

const STYLE = QUESTION_STYLE + GRADE_REPORT_STYLE + PRINT_STYLE;

/** More lines of code fit on a sheet only in two columns. */
const LINES_OF_COLUMN = 32;
const MAX_FACT = 400;

interface PrintedQuestion {
  readonly lab: string;
  readonly question: Question;
  readonly exam: Pick<Exam, 'code'>;
  /** The command that repeats its run. */
  readonly replay?: string | undefined;
}

/** The grade report, and the questions with their keys. */
export function printedKeys(
  { book, entry }: StudentProps,
  [summary, ...notes]: readonly [string, ...string[]],
  questions: readonly PrintedQuestion[],
): string {
  const boxes = (titles: readonly string[]): string => titles.map((title) => `☐ ${title}`).join(' ');
  return page(
    `${entry.student.name}: for the examiner only`,
    [summary],
    [
      <GradeReport book={book} entry={entry} />,
      notes.map((note) => <div>{label(note, MAX_FACT)}</div>),
      questions.map(({ lab, question, exam, replay }, i) => (
        <section>
          <p>
            <span class="boxes">{boxes(MARKS)}</span>
            <b>{`${i + 1}. ${KINDS[question.kind].title}`}</b>{' '}
            <span class="soft">{formatTopic(lab, question)}</span>
          </p>
          <p>
            <Prose text={question.question} />
          </p>
          {question.kind === 'predict' &&
            question.given?.map((line) => (
              <p class="soft">
                <Prose text={line} />
              </p>
            ))}
          <Key question={question} code={exam.code} />
          {replay && <small class="soft">To repeat this run: {plainText(replay)}</small>}
        </section>
      )),
      <section>{boxes(['passed', 'failed', 'absent'])}</section>,
    ],
  );
}

/** The student's sheets: each question about the code, with the code that it needs. */
export function printedQuestions(
  { book, entry }: StudentProps,
  questions: readonly PrintedQuestion[],
): string {
  return page(
    entry.student.name,
    questions.every(({ question }) => question.kind === 'theory')
      ? ['There are no questions about your code.']
      : [],
    questions.map(({ lab, question, exam }, i) => {
      if (question.kind === 'theory') return null;
      const { given } = readLabOf(book.course, labNumber(lab)).manifest;
      const files = exam.code.filter(({ path }) => !given.includes(path));
      const printed = questions.filter((one) => one.lab === lab).map((one) => one.question);
      const excerpts = printedCode(question, files, printed);
      const asked = forStudent(question);
      return (
        <section class="shown">
          <AskedView asked={{ ...asked, question: `${i + 1}. ${asked.question}` }} />
          <div
            class={
              excerpts.flatMap(({ parts }) => parts.flat()).length > LINES_OF_COLUMN ? 'columns' : undefined
            }
          >
            <CodeView excerpts={excerpts} />
          </div>
        </section>
      );
    }),
  );
}

/** Points with adjustments, and whether the student passed. */
export function formatPoints(result: Omit<NonNullable<StudentCopy['result']>, 'checks'> | undefined): string {
  if (result === undefined) return 'No score';
  const { points, of, score, passed, adjustments, limit } = result;
  return `${points} of ${of} points${adjustments.length > 0 ? `, ${score} with adjustments` : ''}${passed === false ? ', not passed' : ''}${limit === undefined ? '' : ` (${limit})`}`;
}

export function studentPage({ student, lab, result, written }: StudentCopy): string {
  const failed = result?.checks.filter(({ verdict }) => verdict !== 'pass') ?? [];
  return page(student.name, [
    `${labName(lab.id)}: ${formatPoints(result)}`,
    ...(result
      ? [...result.problems, ...result.flags, ...result.adjustments.map((line) => `Adjustment: ${line}`)]
      : []),
    ...failed.map(({ title, hint }) => `Failed: ${title}. ${hint}`),
    // A count of 0 often means only that git has another name for the student.
    ...(written !== undefined && written.lines > 0
      ? [
          `Git names you as the author of ${formatCount(written.lines, 'line')}. Lines that you committed under another name are not counted.`,
        ]
      : []),
  ]);
}

const PRINTOUTS = [
  { ending: 'questions.html', text: 'Questions for the student' },
  { ending: 'student.html', text: 'Score for the student' },
  { ending: 'html', text: 'Keys for the examiner' },
] as const;

/** Lists the packets in the marking sheet of `folder`. */
export function indexPage(folder: string): string {
  const packets = readExactFile(join(folder, 'marking.csv'), []).rows.flatMap(({ cell }) => {
    const id = cell('packet');
    const links = PRINTOUTS.map(({ ending, text }) => ({ path: `${id}.${ending}`, text })).filter(
      ({ path }) => /^lab\d+\//.test(path) && existsSync(join(folder, path)),
    );
    return links.length === 0 ? [] : { title: `${cell('name')} (${id})`, links };
  });
  return page(
    'Oral exams',
    [],
    packets.map(({ title, links }) => (
      <p>
        <b>{plainText(title)}</b>
        {links.map(({ path, text }) => (
          <>
            {' · '}
            <a href={encodeURI(path)}>{text}</a>
          </>
        ))}
      </p>
    )),
  );
}

function page(title: string, facts: readonly string[], content?: ComponentChildren): string {
  const body = (
    <>
      <h1>{plainText(title)}</h1>
      {facts.map((fact) => (
        <div>{label(fact, MAX_FACT)}</div>
      ))}
      {content}
    </>
  );
  return renderDocument(title, body, { style: STYLE });
}
