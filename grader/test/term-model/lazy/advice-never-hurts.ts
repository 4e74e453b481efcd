/** Law 18: merging or going back, as her page advises, never lowers a student's grade without a person's decision. */
import { expect } from 'vitest';
import { combinations } from '../../course/policy/naive.ts';
import type { Reach } from '../laws/reach.ts';
import { optionIn } from '../laws/screen.ts';
import { type Login, STUDENTS, timeOf, type Work } from '../laws/terms.ts';
import type { Assistant } from './assistant.ts';
import { gradeOf, labPartOf, resultsOf, resultsSoFar, takenFor, worksOf } from './truth.ts';

export function checkAdviceNeverHurts(assistant: Assistant, reach: Reach): void {
  const { play, term } = assistant;
  for (const who of STUDENTS.filter((one) => play.grade(one).letter !== ''))
    for (const lab of term.labs) {
      const works = worksOf(assistant, who, lab);
      // If she pushes other work afterwards, her grade is no longer the result of the advice.
      for (const work of works.slice(works.findLastIndex(({ isAdvised }) => !isAdvised) + 1)) {
        const [gain, isDecided] = [gainFrom(assistant, who, work), isDecidedAfter(assistant, who, work)];
        if (!isDecided)
          expect(
            gain,
            `${who}'s gain from the advised ${work.move} in ${lab}, without a decision`,
          ).toBeGreaterThanOrEqual(0);
        if (isDecided) reach(`decision after ${work.move}`);
        else if (gain > 0) reach(`gain from ${work.move}`);
      }
    }
}

/** Compares her final grade with the one for her work before this push. Passing all labs, and then this one, matters more than points. */
function gainFrom(assistant: Assistant, who: Login, work: Work): number {
  const { labs, rules } = assistant.term;
  const { labPart, labGrade } = assistant.play.grade(who);
  const before = labs.map(
    (lab) => resultsOf(assistant, who, lab, lab === work.lab ? timeOf(work) - 1 : Infinity).allowed,
  );
  const index = labs.indexOf(work.lab);
  const passesLab = resultsSoFar(assistant, who).some(
    (results) => gradeOf(rules, results).lines[index].passed,
  );
  const gains = combinations(before).map((results) => {
    const { passed, grade, lines } = gradeOf(rules, results);
    const hadPassed = labPartOf(assistant, who, passed) === true;
    return (
      Number(labPart === 'passed') - Number(hadPassed) ||
      Number(passesLab) - Number(lines[index].passed) ||
      Number(labGrade) - Number(grade)
    );
  });
  // The model leaves open which of several allowed results counts. Law 7 checks that no rival is better.
  return Math.max(...gains);
}

/** Only a decision between versions counts. Confirming something else doesn't show staff the loss. */
function isDecidedAfter(assistant: Assistant, who: Login, work: Work): boolean {
  return takenFor(assistant, who, work.lab).some(
    ({ at, args }) =>
      at > timeOf(work) &&
      (args[1] === 'choice' || optionIn(args, '--finding')?.startsWith('worse-late-version')),
  );
}
