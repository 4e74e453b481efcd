/** What the class got wrong, in checks and in oral exams. */
import type { JSX } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import { explain } from '../../feedback/explanation/explanation.ts';
import { Prose } from '../../feedback/viewer/code/prose.tsx';
import { ExplanationView } from '../../feedback/viewer/explanation/explanation-view.tsx';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { failuresInOrder } from '../../judging/points/next-failure.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { attemptsIn, type LabEntry, ORAL_KINDS } from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import type { Page } from './frame/page.tsx';
import { Links, type View, workPath } from './frame/site-view.tsx';
import { type ClassCause, classCauses } from './statistics/causes.ts';

const MAX_ROWS = 10;

export function CausesTable({
  view,
  labs,
}: {
  readonly view: View;
  readonly labs: readonly LabEntry[];
}): JSX.Element | null {
  const rows = labs
    .flatMap(classCauses)
    .sort((a, b) => b.owners.length - a.owners.length)
    .slice(0, MAX_ROWS);
  if (rows.length === 0) return null;
  return (
    <>
      <h2>
        What the class got wrong
        <small>
          one cause for each graded submission · <a href={`${view.up}lecture.html`}>runs for a lecture</a>
        </small>
      </h2>
      <DataTable
        id="requirements"
        label="Causes"
        rows={rows}
        columns={[
          { title: 'No.', fit: 'w', cell: ({ id }) => id },
          { title: 'Requirement', fit: 'wide', cell: ({ text }) => <Prose text={text} /> },
          {
            title: 'Broke',
            isOmitted: rows.every(({ broken }) => broken.length === 0),
            cell: ({ broken }) => broken.join(', '),
          },
          { title: 'In any submission', numeric: true, cell: ({ owners }) => owners.length },
          {
            title: 'Still in',
            cell: ({ lab, remaining }) => (
              <Links
                max={2}
                links={remaining.map((owner) => ({ text: owner, href: view.up + workPath({ lab, owner }) }))}
              />
            ),
          },
        ]}
      />
    </>
  );
}

/** It names no one, and has only runs of public checks. */
export function lecturePage({ term }: View): Page {
  const marks = attemptsIn(term.book.adjustments)
    .flatMap((attempt) => attempt.marks)
    .filter(([, mark]) => mark !== 'open');
  const missed = [...groupBy(marks, ([topic]) => topic)]
    .map(([topic, same]) => ({
      topic,
      asked: same.length,
      missed: same.filter(([, mark]) => mark !== 'right').length,
    }))
    .filter((row) => row.missed > 0)
    .sort((a, b) => b.missed - a.missed);
  const causes = term.labs.flatMap((lab) =>
    classCauses(lab)
      .filter(({ example }) => example.isPublic)
      .slice(0, MAX_ROWS),
  );
  return {
    title: 'For a lecture',
    isAnonymous: true,
    body: (
      <>
        <h1>What the class got wrong</h1>
        {causes.length === 0 && <p class="soft">No graded push fails a public check.</p>}
        {causes.map((cause) => (
          <Example cause={cause} />
        ))}
        {missed.length > 0 && <h2>The questions that were missed most</h2>}
        {missed.length > 0 && (
          <DataTable
            id="questions"
            label="Questions"
            rows={missed.slice(0, MAX_ROWS)}
            columns={[
              { title: 'Question', cell: ({ topic }) => plainText(topic) },
              { title: 'Wrong or partly right', numeric: true, cell: (row) => row.missed },
              { title: 'Asked', numeric: true, cell: ({ asked }) => asked },
            ]}
          />
        )}
      </>
    ),
  };
}

function Example({
  cause: { lab, id, text, owners, broken, example },
}: {
  readonly cause: ClassCause;
}): JSX.Element {
  const result = example.graded.load();
  const { check, failure } = failuresInOrder(result).find(({ name }) => name === example.name) ?? {};
  const explanation = failure && explain(failure, check, result);
  return (
    <section class="lecture">
      <h2>
        {labName(lab)}, {id}: <Prose text={text} />
        <small>
          {formatCount(owners.length, 'submission')}
          {broken.length > 0 && ` · broke ${broken.join(', ')}`}
        </small>
      </h2>
      {/* The class sees no student's code, and the heading has the requirement. */}
      {explanation && (
        <ExplanationView
          explanation={{
            ...explanation,
            chain: [],
            marks: [],
            tables: [],
            callers: undefined,
            where: undefined,
            rule: undefined,
          }}
        />
      )}
    </section>
  );
}

/** The outcomes of oral exams and approvals, by examiner. */
export function ExaminersTable({ view }: { readonly view: View }): JSX.Element {
  const rows = [...groupBy(attemptsIn(view.term.book.adjustments), ({ by }) => by)];
  return (
    <>
      {(rows.length > 0 || view.isServed) && (
        <h2>
          Oral exams and approvals
          {view.isServed && (
            <small>
              <a href="../exam/index.html">Hold an exam</a>
            </small>
          )}
        </h2>
      )}
      {rows.length > 0 && (
        <DataTable
          id="examiners"
          label="Grades by examiner"
          rows={rows}
          columns={[
            { title: 'Examiner', cell: ([by]) => plainText(by) },
            ...Object.keys(ORAL_KINDS).map((title) => ({
              ...{ title, numeric: true as const },
              cell: ([, attempts]: (typeof rows)[number]) =>
                attempts.filter(({ outcome }) => outcome === title).length,
            })),
          ]}
        />
      )}
    </>
  );
}
