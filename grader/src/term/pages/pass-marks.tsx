import { labNumber } from '../../course/policy/lab-id.ts';
import { markText, type PassMark, passMarkOf } from '../../course/policy/pass-mark.ts';
import type { Rational } from '../../course/policy/rational.ts';
import { PolicyLink, policyOfLab, type View } from './frame/site-view.tsx';
import { Histogram } from './statistics/plots.tsx';
import { distribution } from './statistics/statistics.ts';

/** The points that the labs and the lab grade need, as a sentence. */
export function PassMarks({ view }: { readonly view: View }) {
  const { course } = view.term.book;
  const exceptions = course.labs.filter(
    ({ passAt, grading }) => passAt !== undefined && grading !== 'practice',
  );
  return (
    <>
      To pass, a student needs{' '}
      {exceptions.map(({ id }, index) => (
        <>
          <PolicyLink view={view} path={policyOfLab(view, id, 'passAt')}>
            {markText(passMarkOf(course, id))}
          </PolicyLink>
          {` points in lab ${labNumber(id)}, ${index === exceptions.length - 1 ? 'and ' : ''}`}
        </>
      ))}
      <PolicyLink view={view} path={course.passAt === undefined ? 'passAbove' : 'passAt'}>
        {markText(passMarkOf(course))}
      </PolicyLink>
      {` points in every ${exceptions.length > 0 ? 'other ' : ''}required lab`}
      {course.labs.some(({ grading }) => grading === 'points') ? ' and in the lab grade.' : '.'}
    </>
  );
}

interface PointsHistogramProps {
  readonly caption: string;
  readonly scores: readonly Rational[];
  readonly mark: PassMark;
}

/** Has a line from which students pass, unless it would be within a bar. */
export function PointsHistogram({ caption, scores, mark }: PointsHistogramProps) {
  const included = mark.passAt === undefined ? 'upper' : 'lower';
  const before = (mark.passAt ?? mark.passAbove) / 10;
  const hasLine = Number.isInteger(before) && before < 10;
  return (
    <Histogram
      caption={caption}
      unit={`points, ${included} limit included`}
      what="students"
      bins={distribution(scores, included)}
      {...(hasLine && { limit: { before, label: `${markText(mark)} to pass` } })}
    />
  );
}
