/** Whether each node is up, and what it has last announced for the one slot that a picture is about. */
import type { TraceStep } from 'harness/trace';
import { label } from '../../plain-text.ts';
import type { Lane } from './row.ts';
import type { Run } from './run.ts';

export interface Lanes {
  /** Absent if the nodes hold a single value, and not a log. */
  readonly slot: number | undefined;
  readonly values: readonly string[];
  /** By step, in the order of the nodes. */
  readonly after: ReadonlyMap<number, readonly Lane[]>;
  /** The steps that change their node's lane, each with that lane before it. */
  readonly before: ReadonlyMap<TraceStep, Lane>;
  /** Those of them that do more than make a value final. */
  readonly turns: ReadonlySet<TraceStep>;
  /** The steps that announce their lane's open value again, such as a vote for it in a later round. */
  readonly renewals: ReadonlySet<TraceStep>;
}

const MAX_VALUE = 40;

export function lanesOf(run: Run): Lanes {
  const { trace } = run;
  const { nodes, steps, logChanges = [] } = trace;
  const slot = slotOf(run);
  const values = new Set<string>();
  const after = new Map<number, readonly Lane[]>();
  const before = new Map<TraceStep, Lane>();
  const turns = new Set<TraceStep>();
  const renewals = new Set<TraceStep>();
  let down: readonly number[] = [];
  const lanes = nodes.map((): Lane => ({}));
  const finals = new Map<number, string | undefined>();
  let appliedCount = 0;
  const applyUpTo = (count = 0): void => {
    for (; appliedCount < count; appliedCount++) {
      const change = logChanges[appliedCount];
      if (change === undefined || !('slot' in change) || change.slot !== slot) continue;
      const { node, entry } = change;
      const value = entry && entry.state !== 'stale' ? label(entry.text, MAX_VALUE) : undefined;
      const isFinal = entry?.state === 'final';
      // A log keeps its final entry after a vote for another value, but the lane shows that vote.
      if (isFinal && finals.get(node) === value) continue;
      if (isFinal || value === undefined) finals.set(node, value);
      if (value !== undefined) values.add(value);
      lanes[nodes.indexOf(node)] = value === undefined ? {} : { value, isFinal };
    }
  };
  for (const step of steps) {
    const { node = -1, event, logRange } = step;
    const own = nodes.indexOf(node);
    // The trace also has the changes of steps that it leaves out.
    applyUpTo(logRange?.[0]);
    const wasDown = event.type === 'start' && (event.again || down.includes(node));
    const old: Lane = wasDown ? { isDown: true } : (lanes[own] ?? {});
    applyUpTo(logRange?.[1]);
    if (event.type === 'crash') lanes[own] = {};
    down = step.down ?? downAfter(step, down);
    const now = lanes.map((lane, i): Lane => (down.includes(nodes[i] ?? -1) ? { isDown: true } : lane));
    if (wasDown || event.type === 'crash' || old.value !== now[own]?.value) turns.add(step);
    if (turns.has(step) || old.isFinal !== now[own]?.isFinal) before.set(step, old);
    // Each announcement gives the lane a new object.
    else if (now[own] !== old && now[own]?.isFinal === false) renewals.add(step);
    after.set(step.step, now);
  }
  const isLog = trace.hasClients || logChanges.some((one) => 'slot' in one && one.slot !== 1);
  return { slot: isLog ? slot : undefined, values: [...values], after, before, turns, renewals };
}

function downAfter({ node, event }: TraceStep, down: readonly number[]): readonly number[] {
  if (node === undefined || event.type === 'lose') return down;
  return event.type === 'crash' ? [...down, node] : down.filter((other) => other !== node);
}

/** A slot that the key steps change: one with rival values, the blamed step's, or else the lowest, since later ones only reveal the harm. */
function slotOf({ trace: { steps, logChanges = [] }, keys }: Run): number | undefined {
  const texts = new Map<number, Set<string>>();
  for (const change of logChanges)
    if ('slot' in change && change.entry)
      texts.set(change.slot, (texts.get(change.slot) ?? new Set<string>()).add(change.entry.text));
  const hasRivals = (slot: number): boolean => (texts.get(slot)?.size ?? 0) > 1;
  const changedBy = (some: Run['keys']): number[] =>
    some
      .flatMap((key) => steps.find(({ step, event }) => step === key.step && event.type !== 'crash') ?? [])
      .flatMap(({ logRange = [0, 0] }) => logChanges.slice(...logRange))
      .flatMap((change) => ('slot' in change ? change.slot : []));
  const [lowest] = [keys.filter(({ isBlamed }) => isBlamed), keys.filter(({ note }) => note), keys].flatMap(
    (some) => changedBy(some).sort((a, b) => a - b),
  );
  const all = [...texts.keys()];
  return changedBy(keys).find(hasRivals) ?? lowest ?? (all.length === 1 ? all[0] : all.find(hasRivals));
}
