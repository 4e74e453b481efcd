import { hasFinding, type Outcome } from 'harness/runtime';
import { FULL_POINTS } from '../../course/catalogue.ts';
import type { Audited } from './audit.ts';
import { isCorrect } from './runs/implementations.ts';

const MAX_SKELETON_POINTS = 5;
/** A longer counterexample is too long to read. A simulated run needs no limit, because its report selects the steps. */
const MAX_LINES = 25;

/** Lists the problems that an audit found in a lab's checks. A submission passes with more than `passAbove` points. */
export function auditFaults(audited: readonly Audited[], passAbove: number): string[] {
  return audited.flatMap((one) => faultsOf(one, passAbove));
}

function faultsOf(one: Audited, passAbove: number): string[] {
  const { name, kind, points, outcomes, refused, caught } = one;
  const subject = `${kind === 'reference' || kind === 'skeleton' ? 'the' : `the ${kind}`} ${name}`;
  if (refused.length > 0) return refused.map((what) => `${subject} is not allowed: ${what}`);
  if (kind === 'skeleton') {
    const isLow = points <= MAX_SKELETON_POINTS;
    return isLow ? [] : [`${subject} gets ${points} points, more than ${MAX_SKELETON_POINTS}`];
  }
  if (kind === 'trivial') return trivialFaults(one, passAbove);
  const seen = [...outcomes.values(), ...(caught === undefined ? [] : [caught.outcome])];
  const broken = seen.find(({ failure }) => failure?.kind === 'check');
  if (broken !== undefined)
    return [
      `${subject}: the check ${broken.id} itself fails: ${broken.failure?.stack ?? broken.failure?.message}`,
    ];
  if (isCorrect(one)) return correctCodeFaults(subject, one);
  return kind === 'design' ? [] : mutantFaults(subject, one, seen);
}

function trivialFaults({ name, points }: Audited, passAbove: number): string[] {
  if (points <= passAbove) return [];
  const raise =
    points < FULL_POINTS ? `, or give the lab "passAt": ${points + 1} or more in labs/course.json` : '';
  return [`the trivial submission ${name} passes with ${points} points; make the checks stricter${raise}`];
}

function correctCodeFaults(subject: string, { points, outcomes }: Audited): string[] {
  const lost = [...outcomes]
    .filter(([, outcome]) => outcome.verdict !== 'pass' || hasFinding(outcome, 'wrong-step'))
    .map(([id]) => id);
  if (points < FULL_POINTS) return [`${subject} loses ${FULL_POINTS - points} points: ${lost.join(', ')}`];
  return lost.length === 0 ? [] : [`${subject} gets a warning or a failure: ${lost.join(', ')}`];
}

function mutantFaults(subject: string, { caught }: Audited, seen: readonly Outcome[]): string[] {
  if (!seen.some((outcome) => hasFinding(outcome, 'wrong-step'))) return [`${subject} passes all checks`];
  const failure = caught?.outcome.failure;
  if (failure === undefined || failure.run?.trace !== undefined) return [];
  const { length } = failure.counterexample;
  if (length <= MAX_LINES) return [];
  return [
    `${subject}: the counterexample of ${caught?.check.id} has ${length} lines, more than ${MAX_LINES}`,
  ];
}
