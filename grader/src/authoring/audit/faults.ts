import { hasFinding } from 'harness/runtime';
import { FULL_POINTS } from '../../course/catalogue.ts';
import type { Audited } from './audit.ts';
import { isCorrect } from './runs/implementations.ts';

const MAX_SKELETON_POINTS = 5;
/** Nobody reads a longer list of calls. A simulated run needs no limit, because its report selects the steps. */
const MAX_LINES = 25;

/** Lists the problems that an audit found in a lab's checks. A submission passes with more than `passAbove` points. */
export function auditFaults(audited: readonly Audited[], passAbove: number): string[] {
  return audited.flatMap((one): string[] => {
    const { name, kind, points, outcomes, refused, caught } = one;
    const subject = `${kind === 'reference' || kind === 'skeleton' ? 'the' : `the ${kind}`} ${name}`;
    if (refused.length > 0) return refused.map((what) => `${subject} is not allowed: ${what}`);
    if (kind === 'skeleton') {
      return points <= MAX_SKELETON_POINTS
        ? []
        : [`${subject} gets ${points} points, more than ${MAX_SKELETON_POINTS}`];
    }
    if (kind === 'trivial') {
      const raise =
        points < FULL_POINTS ? `, or give the lab "passAt": ${points + 1} or more in labs/course.json` : '';
      return points <= passAbove
        ? []
        : [`the trivial submission ${name} passes with ${points} points; make the checks stricter${raise}`];
    }
    const seen = [...outcomes.values(), ...(caught === undefined ? [] : [caught.outcome])];
    const broken = seen.find(({ failure }) => failure?.kind === 'check');
    if (broken !== undefined)
      return [
        `${subject}: the check ${broken.id} itself fails: ${broken.failure?.stack ?? broken.failure?.message}`,
      ];
    if (isCorrect(one)) {
      const lost = [...outcomes]
        .filter(([, outcome]) => outcome.verdict !== 'pass' || hasFinding(outcome, 'wrong-step'))
        .map(([id]) => id);
      if (points < FULL_POINTS)
        return [`${subject} loses ${FULL_POINTS - points} points: ${lost.join(', ')}`];
      return lost.length === 0 ? [] : [`${subject} gets a warning or a failure: ${lost.join(', ')}`];
    }
    if (kind === 'design') return [];
    if (!seen.some((outcome) => hasFinding(outcome, 'wrong-step'))) return [`${subject} passes all checks`];
    const failure = caught?.outcome.failure;
    if (failure === undefined || failure.run?.trace !== undefined) return [];
    const { length } = failure.counterexample;
    return length <= MAX_LINES
      ? []
      : [`${subject}: the counterexample of ${caught?.check.id} has ${length} lines, more than ${MAX_LINES}`];
  });
}
