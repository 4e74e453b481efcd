import fc from 'fast-check';
import { expect, it } from 'vitest';
import { gradesOf } from '../../../../src/course/policy/grades/grades.ts';
import { inMode, recordOf, recordWith } from '../../../gradebook/records.ts';
import { mode, pushes } from '../arbitraries.ts';

function summaryOf(course, record) {
  const { grade, labPartPassed } = gradesOf(course, record);
  return [String(grade.grade), grade.extraDays, labPartPassed];
}

it('a practice lab changes no grade, whatever is submitted for it', () => {
  const records = pushes.map((work) => recordOf(work));
  fc.assert(
    fc.property(mode, records, (chosen, record) => {
      const course = inMode(chosen);
      const [first, ...labs] = course.labs;
      const withPractice = { ...course, labs: [{ ...first, grading: 'practice' }, ...labs] };
      expect(summaryOf(withPractice, record)).toEqual(summaryOf({ ...course, labs }, record));
    }),
    { seed: 1, numRuns: 20, examples: [['lab-grade', recordWith([0, 9], [90], [90], [90], [90])]] },
  );
});
