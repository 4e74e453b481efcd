/** Law 7. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { combinations, naiveFinal } from '../../course/policy/naive.ts';
import type { Reach } from '../laws/reach.ts';
import { type Login, STUDENTS, timeOf, type Work } from '../laws/terms.ts';
import type { Assistant } from './assistant.ts';
import { datesOf, gradeOf, labPartOf, type Result, resultsOf, takenFor, writtenAt } from './truth.ts';

export function checkFinalGrades(assistant: Assistant, reach: Reach) {
  const { students, isFinal } = assistant.report();
  for (const who of STUDENTS) {
    const student = students.find(({ login }) => login === who);
    const { letter, labPart } = assistant.play.grade(who);
    expect(letter !== '', `${who} has a letter exactly if the grade is final`).toBe(student.isFinal);
    if (student.isFinal) checkGrade(assistant, who, reach);
    else {
      reach('not final');
      expect(isFinal, `the term is final without ${who}`).toBe(false);
      if (labPart === 'not passed') checkFailure(assistant, who);
    }
  }
}

function checkFailure(assistant: Assistant, who: Login) {
  const { labs, rules } = assistant.term;
  const all = combinations(labs.map((lab) => resultsOf(assistant, who, lab).allowed));
  expect(
    all.map((results) => labPartOf(assistant, who, gradeOf(rules, results).passed)),
    `${who}'s failed lab part`,
  ).toContain(false);
}

function checkGrade(assistant: Assistant, who: Login, reach: Reach) {
  const {
    play,
    term: { labs, rules },
  } = assistant;
  const { labGrade, labPart, finalGrade, letter } = play.grade(who);
  expect(play.grade(who).outcome, `${who}'s outcome`).toBe(play.grade(who).all);
  const rows = labs.map((lab) => play.lab(who, lab));
  const shown = {
    ...{ labGrade, labPart, finalGrade, letter },
    labs: rows.map(({ score, submittedAt, daysLate }) => ({
      score: Number(score),
      days: Number(daysLate),
      at: submittedAt ? Date.parse(submittedAt) : undefined,
    })),
  };
  /** Until the deadline, the report may as well show when the files arrived. */
  const timeShownFor = (work: Work, at: number): number => {
    const written = writtenAt(assistant, who, work);
    return written <= at && at <= Math.min(timeOf(work), datesOf(assistant, who, work.lab).due)
      ? at
      : written;
  };
  const describe = (results: readonly Result[]): typeof shown => {
    const { grade, points, passed: isEnough, lines } = gradeOf(rules, results);
    const passed = labPartOf(assistant, who, isEnough);
    // No mark counts while the file has an error.
    const exam = [...play.faults].some(({ kind }) => kind === 'bad marks') ? '' : play.marks[who].exam;
    const {
      final,
      letter,
      passed: hasPassed,
    } = naiveFinal(rules, passed, {
      labs: points,
      exam: exam === 'absent' ? 0 : Number(exam),
    });
    // A student who has failed the labs needs no mark.
    const ending =
      exam === ''
        ? { finalGrade: '', letter: passed ? '' : letter }
        : { finalGrade: hasPassed ? final : '', letter };
    return {
      ...{
        labGrade: grade,
        labPart: passed === undefined ? 'open' : passed ? 'passed' : 'not passed',
        ...ending,
      },
      labs: results.map(({ work, days }, i) => ({
        score: lines[i].score,
        days,
        at: work && timeShownFor(work, shown.labs[i].at),
      })),
    };
  };
  const truth = labs.map((lab) => resultsOf(assistant, who, lab));
  const all = combinations(truth.map(({ allowed }) => allowed));
  const counted = all.find((results) => isDeepStrictEqual(describe(results), shown)) ?? all.at(-1);
  expect(shown, `${who}'s final grade`).toEqual(describe(counted));
  if (counted.some(({ days }) => days > 0)) reach('final with late work');
  if (rows.some(({ limit }) => limit !== '')) reach('final with the safety limit');

  const own = gradeOf(rules, counted);
  for (const [i, lab] of labs.entries())
    for (const rival of truth[i].rivals.filter(({ work }) => work)) {
      const other = gradeOf(rules, counted.with(i, rival));
      const losesLab = other.lines.some(({ passed }, j) => !passed && own.lines[j].passed);
      if (losesLab || (Number(other.passed) - Number(own.passed) || other.points - own.points) <= 0) continue;
      const isDecided = takenFor(assistant, who, lab).some(({ at }) => at > timeOf(rival.work));
      expect(isDecided, `staff have decided against ${who}'s better work ${JSON.stringify(rival)}`).toBe(
        true,
      );
      reach('decided against better work');
    }
}
