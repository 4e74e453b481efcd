/** Puts the evidence of a run into words. */
import {
  type Evidence,
  formatKeys,
  formatStep,
  groupBy,
  type KeyStep,
  type Trace,
  type TraceStep,
} from 'harness/trace';
import { harmOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
import { effectsTexts, type Format, type Wording } from './effects-text.ts';
import { formatIds } from './node-ids.ts';

/** One step, or equal steps of several nodes. */
export interface StepRow {
  /** Its numbers in the trace. Empty if the trace doesn't have it. */
  readonly steps: readonly number[];
  /** Such as `410` or `101–103`. */
  readonly at: string;
  /** The heading of `at`: `step` in a run without a clock. Rows that earlier versions stored have no headings. */
  readonly unit?: 'ms' | 'step' | undefined;
  /** Such as `0, 2`. Empty for a change of the network. */
  readonly node: string;
  /** The event, such as `nack from 0 and 1`. */
  readonly gets: string;
  /** Empty if the event says it all, as a crash does. It may then use this column too. */
  readonly does: string;
  /** Ever shorter forms of `does`, which keep what matters. */
  readonly briefs?: readonly string[] | undefined;
  /** Why it is shown. */
  readonly note: string;
  /** The failure consists of these rows. The others lead to them. */
  readonly isKey: boolean;
  /** From 0. A short report leaves out the rows with the highest ranks. */
  readonly rank: number;
}

interface Item extends Omit<KeyStep, 'step' | 'role'> {
  readonly role: KeyStep['role'] | 'ignored';
  readonly step: TraceStep;
}

export type PathOf = (path: string) => string;

type Group = readonly [Item, ...Item[]];

const LAST_STEPS = 6;
/** A message can have thousands. */
const MAX_CHARACTERS = 500;
/** Steps with these roles show their timers and storage too. */
const IN_FULL: readonly Item['role'][] = ['wrong', 'cause', 'threw'];
/** The events that run code of the node. */
const HANDLED: readonly TraceStep['event']['type'][] = ['start', 'deliver', 'timer', 'request', 'scenario'];

export function stepRows(
  failure: CheckFailure,
  format: Format,
  isDetailed: boolean,
  pathOf: PathOf = plainText,
): readonly StepRow[] {
  const { trace, evidence } = failure.run ?? {};
  if (trace === undefined) return [];
  const items = itemsOf(failure, trace, evidence);
  const wording: Wording = { format, nodes: trace.nodes, isDetailed };
  const effectsOf = ({ step, role, effect, changes = [] }: Item): readonly string[] => {
    const background = role === 'counted' ? [] : (evidence?.background ?? []);
    return effectsTexts(step, { effect, changes, isInFull: IN_FULL.includes(role), background }, wording);
  };
  return fold(items, (item) => effectsOf(item)[0] ?? '', wording, trace)
    .map((group, rank) => {
      const [first] = group;
      const steps = group.map(({ step }) => step).sort((a, b) => a.time - b.time || a.step - b.step);
      const hasReturned = HANDLED.includes(first.step.event.type) && first.role !== 'threw';
      const [does = hasReturned ? 'nothing' : '', ...briefs] = effectsOf(first).map(shortened);
      const row: StepRow = {
        steps: first.role === 'ignored' ? [] : steps.map(({ step }) => step),
        at: timeOf(steps, trace),
        unit: trace.untimed ? 'step' : 'ms',
        node: formatIds([...new Set(steps.flatMap(({ node }) => node ?? []))], trace.nodes, ', '),
        gets: shortened(eventOf(steps, wording)),
        does,
        // A question about a run may depend on any effect.
        ...(!isDetailed && { briefs }),
        note: shortened(noteOf(first, failure, pathOf)),
        isKey: first.role !== 'context',
        rank,
      };
      return { row, step: (first.role === 'harm' ? steps.at(-1) : steps[0]) ?? first.step };
    })
    .sort((a, b) => a.step.time - b.step.time || a.step.step - b.step.step)
    .map(({ row }) => row);
}

/** For readers who must not see the code: a step says that it changed the state, but names no variable. */
export function withoutVariables(failure: CheckFailure): CheckFailure {
  const { run } = failure;
  if (run?.evidence === undefined) return failure;
  const steps = run.evidence.steps.map((key) =>
    key.changes?.length ? { ...key, changes: ['changes its state'] } : key,
  );
  return { ...failure, run: { ...run, evidence: { ...run.evidence, steps } } };
}

/** Keeps the end, which names the sender or the receivers. */
function shortened(text: string): string {
  const half = MAX_CHARACTERS / 2;
  return plainText(text.length > MAX_CHARACTERS ? `${text.slice(0, half)}…${text.slice(-half)}` : text);
}

export function nodeRows(
  { run }: CheckFailure,
  format: Format,
): readonly (readonly [string, string, string])[] {
  return (run?.evidence?.nodes ?? []).map(({ node, isUp, text, last, timers }) => {
    const emitted = last === undefined ? 'emitted nothing' : `last emitted ${format(last)}`;
    return [
      `node ${node}`,
      shortened(isUp ? (text ?? emitted) : 'down'),
      isUp ? shortened(timers.join(', ') || 'none') : '',
    ];
  });
}

function itemsOf(failure: CheckFailure, { steps }: Trace, evidence: Evidence | undefined): readonly Item[] {
  const { ignored } = failure;
  const keys = evidence?.steps ?? lastSteps(failure, steps);
  const items = keys.flatMap((key): Item[] => {
    const step = steps.find((one) => one.step === key.step);
    return step === undefined ? [] : [{ ...key, step }];
  });
  // A chain says the same.
  if (ignored === undefined || failure.chain !== undefined) return items;
  const isOther = ({ step, role }: Item): boolean =>
    role !== 'context' || step.node !== ignored.step.node || step.time !== ignored.step.time;
  return items.filter(isOther).toSpliced(1, 0, { step: ignored.step, role: 'ignored' });
}

/** Results of earlier versions have no evidence. */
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

/** Groups equal steps of several nodes, and then equal messages from several nodes to one. */
function fold(
  items: readonly Item[],
  effectsOf: (item: Item) => string,
  wording: Wording,
  { untimed }: Trace,
): readonly Group[] {
  const byNode = groupOnce(
    items.map((item): Group => [item]),
    ([item]) => {
      const { role, count, step } = item;
      const { event, time } = step;
      // Only steps with a common cause are folded.
      const cause =
        event.type === 'deliver' ? event.send : untimed ? undefined : role === 'last-timer' || time;
      if (cause === undefined || event.type === 'request' || step.node === undefined) return undefined;
      const text = `${eventOf([step], wording)} → ${effectsOf(item)}`;
      return { key: `${role === 'harm' ? 'conflict' : role} ${count} ${cause} ${text}`, who: step.node };
    },
  );
  return groupOnce(byNode, ([item, other]) => {
    const { node, event } = item.step;
    if (other !== undefined || event.type !== 'deliver' || item.role !== 'context') return undefined;
    // A row must not span a key step.
    const keysBefore = items.filter(
      ({ role, step }) => role !== 'context' && step.step < item.step.step,
    ).length;
    return {
      key: `${keysBefore} ${node} ${wording.format(event.message)} → ${effectsOf(item)}`,
      who: event.from,
    };
  });
}

/** Joins the groups with the same `key`, but never two of the same node. */
function groupOnce(
  groups: readonly Group[],
  describe: (group: Group) => { readonly key: string; readonly who: number } | undefined,
): readonly Group[] {
  const counts = new Map<string, number>();
  return groupBy(groups, (group) => {
    const { key, who } = describe(group) ?? { key: `alone ${groups.indexOf(group)}` };
    const count = counts.get(`${who} ${key}`) ?? 0;
    counts.set(`${who} ${key}`, count + 1);
    return `${count} ${key}`;
  }).map(([[first, ...same], ...others]) => [first, ...same, ...others.flat()]);
}

/** The event that the steps share, without their nodes. */
export function eventOf(steps: readonly TraceStep[], { format, nodes }: Wording): string {
  const [first] = steps;
  if (first === undefined) return '';
  const { event } = first;
  const senders = [...new Set(steps.flatMap(({ event }) => ('from' in event ? event.from : [])))];
  switch (event.type) {
    case 'deliver':
      return `${format(event.message)} from ${formatIds(senders, nodes)}`;
    case 'lose':
      return `${format(event.message)} from ${event.from} is lost`;
    case 'request': {
      const text = format(event.request);
      // Without quotes or parentheses, it would be unclear where the request ends.
      return `${/[")]$/.test(text) ? text : `“${text}”`} from client ${event.client}`;
    }
    case 'timer':
      return `timer "${event.name}"`;
    case 'scenario':
      return event.name;
    case 'start':
      return event.again ? 'restarts' : 'starts';
    case 'crash':
      return event.lost.length === 0 ? 'crashes' : `crashes and loses unsynced ${formatKeys(event.lost)}`;
    case 'pause':
      return 'is paused';
    case 'resume':
      return 'resumes';
    case 'network':
      return formatStep(first, format);
  }
}

export function timeOf(steps: readonly TraceStep[], { untimed }: Trace): string {
  const [first, last] = [steps[0], steps.at(-1)].map((one) => (untimed ? one?.step : one?.time));
  return first === last ? `${first}` : `${first}–${last}`;
}

/** A helper that only sends says little without its caller. */
function placesText(
  [place, caller]: readonly { readonly path: string; readonly line: number }[],
  pathOf: PathOf,
): string {
  if (place === undefined) return '';
  const from =
    caller &&
    `, called from ${caller.path === place.path ? 'line ' : `${pathOf(caller.path)}:`}${caller.line}`;
  return ` (${pathOf(place.path)}:${place.line}${from ?? ''})`;
}

function noteOf({ role, count = 1, step, effect = 0 }: Item, failure: CheckFailure, pathOf: PathOf): string {
  const { run, guarantee, place, ignored, chain } = failure;
  const lineOf = (at: { path?: string | undefined; line: number } | null | undefined): string =>
    at?.path === undefined ? '' : ` (${pathOf(at.path)}:${at.line})`;
  switch (role) {
    case 'wrong': {
      const { text, places } = run?.firstViolation ?? {};
      const isInSentence = guarantee?.kind !== 'safety' && failure.kind !== 'thrown';
      const showsCode = chain?.some(({ lines }) => lines.length > 0);
      return `${isInSentence ? 'wrong step' : `wrong: it ${text}`}${showsCode ? '' : placesText(places ?? [], pathOf)}`;
    }
    case 'cause':
      return 'leads to the wrong step';
    case 'conflict':
      return 'in conflict';
    case 'harm':
      return guarantee === undefined ? 'the check fails' : 'breaks the guarantee';
    case 'progress':
      return 'last progress';
    case 'unanswered':
      return count > 1 ? `never answered; this happens ${count} times` : 'never answered';
    case 'repeated':
      return `repeats ${count} times`;
    case 'last-timer':
      return 'this timer is never set again';
    case 'ignored':
      return ignored?.text ?? '';
    case 'counted':
      return count > 1 ? `counted: ${counted(count, 'message')} like this` : 'counted';
    case 'excess': {
      const places = step.details?.asked?.filter((_, i) => step.effects[i]?.type !== 'log');
      return `too many from here on${lineOf(places?.[effect])}`;
    }
    case 'threw':
      return `stops here${lineOf(place)}`;
    case 'context':
      return '';
  }
}
