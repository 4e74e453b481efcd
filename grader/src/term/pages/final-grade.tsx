import { finalParts } from '../../course/policy/grades/final-grade.ts';
import { type Grades, givenFinal } from '../../course/policy/grades/grades.ts';
import { markText, passes } from '../../course/policy/pass-mark.ts';
import { Table } from '../../feedback/viewer/page/data-table.tsx';
import { plainText } from '../../plain-text.ts';
import { Passed } from '../grade-report/verdicts.tsx';
import { formatMark, marksOf } from '../gradebook/gradebook.ts';
import { OptionalPolicyLink, type View } from './frame/site-view.tsx';

/** Shows which part of the final grade is missing or failed. */
export function FinalParts({ view, grades }: { readonly view: View; readonly grades: Grades }) {
  const { course } = view.term.book;
  const own = marksOf(view.term.book, grades.login);
  const parts = finalParts(course)
    .filter(({ share }) => share > 0)
    .map(({ name, share, mark }) => {
      const points = own?.points.get(name);
      return {
        name,
        share,
        points: formatMark(own, name) ?? 'not in marks.csv',
        needs: mark.passAt === 0 ? 'no minimum' : markText(mark),
        passed: points && passes(points, mark),
      };
    });
  if (parts.length === 0) return null;
  const final = givenFinal(grades);
  const labs = {
    name: 'labs',
    share: course.finalGrade.labs,
    points: grades.grade.grade?.toFixed2() ?? 'none',
    needs: 'see above',
    passed: grades.labPartPassed,
  };
  return (
    <>
      <h2>Final grade</h2>
      <section class="scroll" aria-label="Parts of the final grade">
        <Table
          rows={[labs, ...parts]}
          columns={[
            { title: 'Part', isHeading: true, cell: ({ name }) => plainText(name) },
            {
              title: 'Share',
              numeric: true,
              cell: ({ name, share }) => (
                <OptionalPolicyLink view={view} path={`finalGrade.${name}`}>
                  {share}%
                </OptionalPolicyLink>
              ),
            },
            { title: 'Score', numeric: true, cell: ({ points }) => points },
            { title: 'To pass', cell: ({ needs }) => needs },
            { title: 'Grade', cell: ({ passed }) => <Passed passed={passed} /> },
          ]}
        />
      </section>
      {final && (
        <p>
          Final grade: <strong>{final.toFixed2()}</strong>, the weighted mean of these scores before they are
          rounded down.
        </p>
      )}
    </>
  );
}
