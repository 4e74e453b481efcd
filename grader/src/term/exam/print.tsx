/** The print view of an exam, and the two lists that `oral` writes beside it. */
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
import { counted, label, plainText } from '../../plain-text.ts';
import GRADE_REPORT_STYLE from '../grade-report/grade-report.css?inline';
import { GradeReport } from '../grade-report/grade-report.tsx';
import type { StudentProps } from '../grade-report/standing.tsx';
import { MARKS } from '../gradebook/tables/attempts.ts';
import PRINT_STYLE from './print.css?inline';
import { printedCode } from './printed-code.ts';
import { AskedView, formatTopic, Key, QUESTION_STYLE } from './question-view.tsx';
import type { Exam } from './saved-packet.ts';
import type { StudentCopy } from './student-copy.ts';

const STYLE = QUESTION_STYLE + GRADE_REPORT_STYLE + PRINT_STYLE;

/** More lines of code fit on a sheet only in two columns. */
const LINES_OF_COLUMN = 32;
const MAX_FACT = 400;

/** The examiner keeps the grade report, and the questions with their keys. Each page after them is for the student. */
export function printedExam(
  { book, entry }: StudentProps,
  [summary, ...notes]: readonly [string, ...string[]],
  questions: readonly {
    readonly lab: string;
    readonly question: Question;
    readonly exam: Pick<Exam, 'code'>;
    /** The command that repeats its run. */
    readonly replay?: string | undefined;
  }[],
): string {
  const boxes = (titles: readonly string[]): string => titles.map((title) => `☐ ${title}`).join(' ');
  return page(
    entry.student.name,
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
          <Key question={question} code={exam.code} />
          {replay && <small class="soft">To repeat this run: {plainText(replay)}</small>}
        </section>
      )),
      <section>{boxes(['passed', 'failed', 'absent'])}</section>,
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
    ],
  );
}

/** Points with adjustments, and whether the student passed. */
export function formatPoints(result: Omit<NonNullable<StudentCopy['result']>, 'checks'> | undefined): string {
  if (result === undefined) return 'No result';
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
          `Git names you as the author of ${counted(written.lines, 'line')}. Lines that you committed under another name are not counted.`,
        ]
      : []),
  ]);
}

/** Lists the packets in the marking sheet of `folder`. */
export function indexPage(folder: string): string {
  const links = readExactFile(join(folder, 'marking.csv'), [])
    .rows.map((row) => ({
      path: `${row.cell('packet')}.html`,
      text: `${row.cell('name')} (${row.cell('packet')})`,
    }))
    .filter(({ path }) => /^lab\d+\//.test(path) && existsSync(join(folder, path)));
  return page(
    'Oral exams',
    [],
    links.map(({ path, text }) => (
      <p>
        <a href={encodeURI(path)}>{plainText(text)}</a>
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
