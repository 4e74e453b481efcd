import { isDeepStrictEqual } from 'harness/core';
import type { CheckFailure, CheckResult } from './schema.ts';

/** Checks that failed because of the same bug. The first one explains it. */
export interface Cause {
  readonly check: CheckResult & { readonly failure: CheckFailure };
  readonly others: readonly CheckResult[];
}

/** Groups failed checks by cause, in the order of the checks. Those in `first` come first, and explain their causes. */
export function causesOf(checks: readonly CheckResult[], first: readonly string[] = []): readonly Cause[] {
  const causes: { check: Cause['check']; others: CheckResult[] }[] = [];
  const leading = first.flatMap((id) => checks.filter((check) => check.id === id));
  for (const check of new Set([...leading, ...checks])) {
    const { failure } = check;
    if (failure === undefined) continue;
    const known = leading.includes(check)
      ? undefined
      : causes.find((cause) => isSameCharge(cause.check, check) || isSameCause(cause.check.failure, failure));
    if (known === undefined) causes.push({ check: { ...check, failure }, others: [] });
    else known.others.push(check);
  }
  return causes;
}

/** Whether both broke the same requirement, and share its deduction. */
function isSameCharge(a: CheckResult, b: CheckResult): boolean {
  return (
    a.chargedFor !== undefined &&
    b.chargedFor !== undefined &&
    a.failure?.requirement !== undefined &&
    a.failure.requirement === b.failure?.requirement
  );
}

/** Whether the mistake that `earlier` shows can also be the one behind the run `later`. Shrinking changes nothing that this reads. */
export function mayCause(earlier: CheckFailure, later: CheckFailure): boolean {
  const { requirement } = later;
  if (isSameLack(earlier, later)) return true;
  if (earlier.kind === 'thrown' || later.kind === 'thrown') return isSameError(earlier, later);
  if (earlier.requirements?.some(({ id }) => id === requirement)) return true;
  if (requirement === undefined && earlier.guarantee && earlier.guarantee.id === later.guarantee?.id)
    return true;
  // Runs use the classes that earlier checks call directly, and a stall doesn't tell which of them is wrong.
  return earlier.run === undefined && (requirement === undefined || later.guarantee?.kind === 'progress');
}

/** Whether two runs with sockets failed in the same way, at the same lines. */
export function endsAlike(a: CheckFailure, b: CheckFailure): boolean {
  const endOf = ({ message, expected, received, chain }: CheckFailure): unknown => [
    message,
    expected,
    received,
    chain,
  ];
  return a.wire !== undefined && a.chain !== undefined && isDeepStrictEqual(endOf(a), endOf(b));
}

function isSameCause(earlier: CheckFailure, later: CheckFailure): boolean {
  // A violation of safety is never filed under a milder failure.
  if (later.guarantee?.kind === 'safety' && earlier.guarantee?.kind !== 'safety') return false;
  if (endsAlike(earlier, later) || isSameLack(earlier, later)) return true;
  const [rule, other] = [earlier, later].map(({ run }) => run?.firstViolation?.rule);
  if (rule !== undefined && other !== undefined) return rule === other;
  if (earlier.kind === 'thrown' || later.kind === 'thrown') return isSameError(earlier, later);
  // The later check also needs each requirement that the earlier one tests.
  const { requirements = [] } = earlier;
  const needed = new Set(later.requirements?.map(({ id }) => id));
  if (requirements.length === 0 || !requirements.every(({ id }) => needed.has(id))) return false;
  return rule !== undefined || other !== undefined || isSameFunction(earlier.lastCall, later.lastCall);
}

/** Whether both lack the same export, method or kind of result. */
function isSameLack(a: CheckFailure, b: CheckFailure): boolean {
  if (a.mismatch && b.mismatch) return a.mismatch.name === b.mismatch.name;
  const method = (a.mismatch ?? b.mismatch)?.name.split('.')[1];
  // The student's own code may call the method too.
  if (method !== undefined)
    return [a, b].some(({ message }) => message.endsWith(`.${method} is not a function`));
  return (a.kind === 'missing-export' || a.kind === 'check') && a.message === b.message;
}

/** Whether both threw at the same line, or looped in the same function. */
function isSameError(a: CheckFailure, b: CheckFailure): boolean {
  if (a.kind !== b.kind || a.cause !== b.cause) return false;
  // The limits on processor time and memory can stop a loop at any of its lines.
  if (a.cause !== undefined) return isSameFunction(a.place ?? a.lastCall, b.place ?? b.lastCall);
  // Nodes that answer each other forever are stopped at no line.
  if (a.place === undefined && b.place === undefined && a.run && b.run) return wordsOf(a) === wordsOf(b);
  return a.place !== undefined && isDeepStrictEqual(a.place, b.place);
}

function wordsOf({ message }: CheckFailure): string {
  return [...new Set(message.match(/\p{L}+/gu))].sort().join();
}

function isSameFunction(a: CheckFailure['place'], b: CheckFailure['place']): boolean {
  return a?.path === b?.path && a?.fn === b?.fn;
}
