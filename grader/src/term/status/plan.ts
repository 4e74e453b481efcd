/**
 * The steps that are left in a term.
 *
 * `facts.ts` reads the term, and `planOf` turns these facts into steps. It reads no file and no clock, and writes no sentence.
 * `lab-plan.ts` has the steps of one lab; this file adds those of the whole term, and picks the next one. `agenda.ts` selects the steps
 * of one run of `deadline`, and `status.ts` words what remains for "Next", the overview and report.json.
 *
 * Doing the next step must lead to another one. So a step that fails in `deadline` becomes a chore for a person, and is
 * tried again tomorrow.
 */

import { groupBy } from '../lookup.ts';
import type { StudentFacts, TermFacts } from './facts.ts';
import {
  hearsEarly,
  isEarlyIn,
  isRepairing,
  isWatched,
  labSteps,
  lacksRepositories,
  lookedAt,
  stepsFor,
} from './lab-plan.ts';
import { endOfDay } from './next-step.ts';
import type { Job, Step } from './step.ts';
import { byUrgency, isSearch, kindOf, loginsIn, stepOf, withTask } from './step.ts';

export interface Plan {
  /** Those of the labs. Within a lab, the most urgent comes first. */
  readonly steps: readonly Step[];
  readonly isFinal: boolean;
  readonly next: Job;
  /** What must not wait for `next`, which can take days. */
  readonly also: readonly Job[];
  /** What could be done now too, but is shown only after `next`. Cron's mail has it at once. */
  readonly later?: readonly Job[];
}

export function planOf(term: TermFacts): Plan {
  const steps = term.labs.flatMap((lab) => labSteps(term, lab));
  const isFinal =
    term.gapCount === 0 &&
    !term.labs.some(({ waitsForRules }) => waitsForRules) &&
    term.students.every(({ lacks }) => lacks === undefined) &&
    !term.labs.some(({ entries }) => entries.some((one) => one.isDisputed));
  if (term.isArchive) return { steps, isFinal, next: [stepOf(isFinal ? 'done' : 'archive-again')], also: [] };

  const [watches, handOuts] = [toWatch(term), toHandOut(term)];
  const rules = term.ruleChanges.length > 0 ? [stepOf('settle-rules')] : [];
  const queue = [
    ...watches,
    ...steps.filter((step) => !step.isRoutine && !isStuck(step)),
    ...(steps.some(isStuck) ? [{ ...stepOf('retry'), at: endOfDay(term.now, term.timeZone) }] : []),
    ...(term.hasWarnings ? [stepOf('fix-files')] : []),
    ...withTask(handOuts, 'form-groups'),
    // A student pays for each day of a repair, so the daily run comes before a new lab.
    ...(loginsIn(watches).length > 0 ? [] : withTask(handOuts, 'hand-out')),
    ...(term.gapCount > 0 ? [stepOf('fix-roster')] : []),
    ...toEnter(term.students),
  ].sort(byUrgency);
  // `deadline` asks this before it does anything else.
  const jobs = jobsOf([...rules, ...queue]);
  const next = jobs[0] ?? [stepOf(isFinal ? 'done' : 'close-cases')];
  if (next[0].task === 'done') return { steps, isFinal, next, also: [] };

  const areLabsOver = queue.every((step) => kindOf(step) === 'enter' || step.task === 'retry');
  const chores = [
    ...firstFailures(steps),
    ...term.withdrawals,
    ...handOuts,
    ...toUnblock(term),
    ...toDownloadAgain(term),
    ...(areLabsOver ? queue : toApprove(term)),
    ...toPrepare(term),
  ].filter((step) => !next.includes(step));
  const later = jobs.slice(1).filter(([step]) => kindOf(step) === 'decide' || kindOf(step) === 'download');
  if (!areLabsOver) later.push(...jobsOf(toEnterEarly(term)));
  return { steps, isFinal, next, also: [...jobsOf(chores), ...reminder(next, jobs)], later };
}

/** After a failed search, staff can bring the work in another way, so that stays their next step. */
export function isStuck(step: Step): boolean {
  return step.hasFailed === true && !isSearch(step);
}

/** One fault can fail several steps for the same work, so only the first is shown. A verdict fails with its page. */
function firstFailures(steps: readonly Step[]): Step[] {
  const stuck = steps.filter((step) => isStuck(step) && step.task !== 'tell');
  const covers = (one: Step, step: Step): boolean =>
    one.lab === step.lab && step.owners.every((owner) => one.owners.includes(owner));
  return stuck.filter((step, index) => !stuck.slice(0, index).some((earlier) => covers(earlier, step)));
}

/** Steps make one job if they have the same task and dates, unless its command names the lab. */
function jobsOf(steps: readonly Step[]): Job[] {
  const namesLab = (step: Step): boolean =>
    ['download', 'hand-out'].includes(kindOf(step)) || ['fetch-again', 'check-handout'].includes(step.task);
  const keyOf = (step: Step): string =>
    [step.task, step.at, step.closesAt, namesLab(step) && step.lab].join();
  return [...groupBy(steps, keyOf).values()];
}

/** A job that takes staff several days must not hide the date of the next run. */
function reminder(next: Job, jobs: readonly Job[]): Job[] {
  const wait = jobs.find(([step]) => kindOf(step) === 'wait');
  return wait === undefined || wait === next || kindOf(next[0]) === 'update' ? [] : [wait];
}

/** The labs that need a run tomorrow, with the students who are repairing them. */
function toWatch(term: TermFacts): Step[] {
  return term.labs
    .filter(({ entries }) => entries.some((one) => isWatched(term, one)))
    .map(({ lab, entries }) => {
      const repairing = entries.filter((one) => isRepairing(term, one));
      return { ...stepOf('watch', lab, repairing), at: endOfDay(term.now, term.timeZone) };
    });
}

/** Students need a lab once the one before it is due, and a group lab needs its groups first. */
function toHandOut(term: TermFacts): Step[] {
  const soonest = Math.min(...term.labs.flatMap(({ dueAt }) => (term.now <= dueAt ? dueAt : [])));
  return term.labs
    .filter(({ dueAt, isHandedOut }) => dueAt === soonest && !isHandedOut)
    .map((lab) => {
      if (lab.lacksGroups) return stepOf('form-groups', lab.lab);
      return stepOf(lacksRepositories(term, lab) ? 'hand-out' : 'check-handout', lab.lab);
    });
}

/** Before a release, students may still settle a case themselves. But they use up slip days without a verdict. */
function toUnblock(term: TermFacts): Step[] {
  return term.labs
    .filter((lab) => isEarlyIn(term, lab))
    .flatMap((lab) =>
      stepsFor(
        'unblock',
        lab,
        (one) => hearsEarly(term, one) && one.dueAt < term.now && one.isHeldBack && one.needsDecision,
      ),
    );
}

/** A download from before a student's deadline is too old for her verdict. */
function toDownloadAgain(term: TermFacts): Step[] {
  return term.labs
    .filter((lab) => term.hasEarlyVerdict && isEarlyIn(term, lab))
    .flatMap((lab) =>
      stepsFor(
        'download',
        lab,
        ({ awaited, dueAt }) =>
          awaited?.source === 'download' && lookedAt(awaited) <= dueAt && dueAt < term.now,
      ),
    );
}

function toApprove({ labs }: TermFacts): Step[] {
  return labs.flatMap((lab) => stepsFor('approve', lab, (one) => one.needsApproval));
}

function toPrepare({ students }: TermFacts): Step[] {
  const who = students.filter(({ needsQuestions }) => needsQuestions);
  return who.length === 0 ? [] : [stepOf('prepare-exam', undefined, who)];
}

/** In the order in which a term gets to them. */
const TO_ENTER = ['approval', 'exam', 'score', 'marks'] as const;

/** What remains when the labs are final. */
function toEnter(students: readonly StudentFacts[]): Step[] {
  return TO_ENTER.flatMap((what) => {
    const who = students.filter(({ lacks }) => lacks === what);
    return who.length === 0 ? [] : stepOf(`enter-${what}`, undefined, who);
  });
}

/** A student's exam and marks don't wait for another one's resit or open case. With a bad file, all marks can seem to be missing. */
function toEnterEarly({ labs, students, hasWarnings }: TermFacts): Step[] {
  const open = labs.flatMap(({ entries, isReleased }) =>
    entries.filter((one) => !(isReleased && one.isFinal)),
  );
  const logins = new Set(open.map(({ login }) => login));
  const steps = toEnter(students.filter(({ login }) => !logins.has(login)));
  return hasWarnings ? withTask(steps, 'enter-exam') : withTask(steps, 'enter-exam', 'enter-marks');
}
