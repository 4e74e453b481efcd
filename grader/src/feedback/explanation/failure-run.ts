/** Puts the evidence of a run into words: why each key step matters, and how a stall ends. */
import { failingNode, groupsOf, type KeyStep, type TraceStep } from 'harness/trace';
import { harmOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { formatCount, label } from '../../plain-text.ts';
import { formatNodes } from '../picture/node-ids.ts';
import { keyPicture } from '../picture/picture.ts';
import type { Picture } from '../picture/row.ts';
import { type Format, isOutput, type Key, type Run } from '../picture/run.ts';

const LAST_STEPS = 6;
const MAX_STATUS = 120;
const MAX_SHORT_ROWS = 10;
/** The code of such a step is quoted, so its note is never left out. */
const QUOTED_ROLES: readonly KeyStep['role'][] = ['contradicted', 'write'];

/** A long picture tells the story up to the wrong step. After it, only the harm, its events, and crashes and restarts are left. */
export function failurePicture(
  failure: CheckFailure,
  format: Format,
  roles?: Run['roles'],
): Picture | undefined {
  const { trace, evidence } = failure.run ?? {};
  const keys = keysOf(failure);
  if (trace === undefined || keys.length === 0) return undefined;
  const run = { trace, format, roles, keys, background: evidence?.background, inbox: inboxIn(failure) };
  const picture = keyPicture(run);
  const wrong = evidence?.steps.find(({ role }) => role === 'wrong')?.step;
  if (wrong === undefined || picture.rows.length <= MAX_SHORT_ROWS) return picture;
  const named = evidence?.steps.filter(({ role }) => role !== 'context') ?? [];
  const crashes = trace.steps.filter(({ event }) => event.type === 'crash' || event.type === 'start');
  const kept = new Set([...named, ...crashes].map(({ step }) => step));
  const fewer = keys.filter(({ step }) => step <= wrong || kept.has(step));
  return keyPicture({ ...run, keys: fewer, storyEnd: wrong });
}

/** A whole run needs no stored counts. Of a shortened run that was stored without them, the inputs are unknown. */
export function inboxIn({ run }: CheckFailure): Run['inbox'] {
  const { trace, evidence, firstViolation, shownSteps = [] } = run ?? {};
  if (evidence?.inbox !== undefined) {
    const { node, counts } = evidence.inbox;
    return { node, counts: counts.map((one) => ({ ...one, after: shownSteps.indexOf(one.after) + 1 })) };
  }
  if (trace === undefined || trace.steps.length < trace.length) return undefined;
  const node = failingNode(firstViolation, evidence?.steps ?? [], trace.steps);
  return node === undefined ? undefined : { node, counts: [] };
}

/** A question has no marks: its wrong step has no note, and a missing mark would give it away. */
export function keysOf(failure: CheckFailure, { hasMarks = true } = {}): readonly Key[] {
  const { trace, evidence } = failure.run ?? {};
  const all = (evidence?.steps ?? lastSteps(failure, trace?.steps ?? [])).map(
    (key): KeyStep => (hasMarks || !QUOTED_ROLES.includes(key.role) ? key : { ...key, role: 'conflict' }),
  );
  return all.flatMap((key, i): Key[] => {
    const { role, effect } = key;
    const step = trace?.steps.find((one) => one.step === key.step);
    if (step === undefined || (role === 'context' && i > 0 && isSetUp(step))) return [];
    const isBlamed = ['wrong', 'cause', 'contradicted', 'threw'].includes(role);
    // A missed duty has only a cause, which can be a correct step.
    const isOmission = role === 'cause' && i === 0 && effect === undefined;
    const shownRole = role === 'cause' && i === 0 ? 'wrong' : role;
    const note = isOmission ? 'progress was due here' : noteOf({ ...key, role: shownRole }, failure);
    const quoted = all.filter((one) => one.step === key.step && QUOTED_ROLES.includes(one.role));
    const isWrite = ['write', 'context'].includes(role) && quoted.some((one) => one.role === 'write');
    const notes = new Set([
      note,
      ...quoted.map((one) => noteOf(one, failure)),
      hasMarks ? removalOf(key) : '',
    ]);
    return [
      {
        step: key.step,
        effect,
        note: [...(hasMarks ? marksOf(key) : []), ...notes].filter(Boolean).join(', '),
        ...(key.marks && { isOfClient: true }),
        ...(key.missed !== undefined && { missed: key.missed }),
        ...(role === 'context' && i > 0 && !isQuoted(key, failure) && { isContext: true }),
        isBlamed,
        ...(isWrite && { isWrite }),
        isWrong: ['wrong', 'contradicted', 'threw', 'harm', 'excess'].includes(shownRole),
        isUnfinished: role === 'threw',
      },
    ];
  });
}

function isQuoted({ step }: KeyStep, { chain = [], run }: CheckFailure): boolean {
  return chain.some((link) => link.step === (run?.shownSteps?.[step - 1] ?? step));
}

/** Nodes start in every run, and the arrows show what a lossy network does. */
function isSetUp({ event, effects, time }: TraceStep): boolean {
  if (time > 0) return false;
  if (event.type === 'network') return event.change.type === 'other' || event.change.type === 'drop';
  return event.type === 'start' && !event.again && !effects.some(isOutput);
}

/** For a stored result that has no evidence. */
function lastSteps(failure: CheckFailure, steps: readonly TraceStep[]): readonly KeyStep[] {
  const [wrong, harm] = [failure.run?.firstViolation?.step, harmOf(failure)?.step];
  const keys = steps
    .filter(({ step }) => step <= (wrong ?? step))
    .slice(-LAST_STEPS)
    .reverse()
    .map(
      ({ step }): KeyStep => ({ step, role: step === wrong ? 'wrong' : step === harm ? 'harm' : 'context' }),
    );
  return harm === undefined || keys[0]?.step === harm
    ? keys
    : keys.toSpliced(1, 0, { step: harm, role: 'harm' });
}

/** The row of a request already says which client sent it. */
function marksOf({ marks = [] }: KeyStep): readonly string[] {
  return groupsOf(marks, ({ name }) => name).map(([{ client, name, isAnswer }, other]) => {
    const words = other
      ? ['request and answer', name]
      : isAnswer
        ? ['answer', name, `to client ${client}`]
        : ['request', name];
    return words.filter(Boolean).join(' ');
  });
}

function removalOf({ removed }: KeyStep): string {
  return removed === undefined ? '' : `removes ${removed}`;
}

function noteOf({ role, removed, count = 1 }: KeyStep, { guarantee }: CheckFailure): string {
  switch (role) {
    case 'wrong':
      return 'wrong step';
    case 'cause':
      return 'leads to the wrong step';
    case 'contradicted':
      return 'contradicted below';
    case 'write':
      return removed === undefined ? 'last write' : '';
    case 'harm':
      return guarantee === undefined ? 'the check fails' : 'breaks the guarantee';
    case 'progress':
      return 'last progress';
    case 'unanswered':
      return count > 1 ? `never answered, ${count} times` : 'never answered';
    case 'repeated':
      return `repeats ${count} times`;
    case 'last-timer':
      return 'never set again';
    case 'counted':
      return count > 1 ? `${formatCount(count, 'message')} like this` : 'counted';
    case 'excess':
      return 'too many from here on';
    case 'threw':
      return 'stops here';
    case 'conflict':
    case 'context':
      return '';
  }
}

/** After a stall: the state of each node. */
export function endingOf({ run }: CheckFailure, format: Format): string | undefined {
  const states = (run?.evidence?.nodes ?? []).map(({ node, isUp, text, last }) => {
    const emitted = last === undefined ? 'emitted nothing' : `last emitted ${format(last)}`;
    return { node, text: label(isUp ? (text ?? emitted) : 'down', MAX_STATUS) };
  });
  const parts = groupsOf(states, ({ text }) => text).map((same) => {
    const isAll = same.length > 1 && same.length === states.length;
    return `${isAll ? 'each node' : formatNodes(same.map(({ node }) => node))} (${same[0].text})`;
  });
  return parts.length === 0 ? undefined : `State at the end: ${parts.join(', ')}.`;
}
