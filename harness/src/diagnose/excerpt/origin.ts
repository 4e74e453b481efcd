/**
 * Finds the last write behind a focus: the line that last wrote or deleted a field, an entry or a stored value that it read.
 *
 * If that line only passed on a wrong value, the line that computed the value counts instead. If a restart changed the field, it is the
 * last write or put before the crash.
 */
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import type { Focus } from './focus.ts';
import { stateBehind } from './state-reads.ts';
import { isComputation, passedRead, trailOf } from './trail.ts';

export interface Origin {
  readonly at: Evaluation;
  /** The value as the focus read it. */
  readonly read: Evaluation;
  /** `at` wrote a value that a crash then lost. */
  readonly isLost?: true;
}

/** The most telling first. */
export function originsOf(focus: Focus, run: RecordedRun): readonly Origin[] {
  const { at, kind, guard } = focus;
  const readers = { value: [at, guard], action: [guard], stop: [at], sent: [], thrown: [] }[kind];
  const state = readers.flatMap((one) => (one === undefined ? [] : stateBehind(one, run)));
  const passed = passedOrigin(focus, run.graph);
  const all = [...(passed ? [passed] : []), ...state.map(({ read, write }) => ({ read, at: write }))].map(
    (one) => beforeCrash(one, run),
  );
  const isTelling = (one: Origin): boolean =>
    one.isLost === true || state.some(({ write, isUndoing }) => isUndoing && write === one.at);
  return passed ? all : [...all.filter(isTelling), ...all.filter((one) => !isTelling(one))];
}

function passedOrigin(focus: Focus, graph: Graph): Origin | undefined {
  const read = wrongRead(focus, graph);
  if (read === undefined) return undefined;
  const trail = trailOf(read, graph).slice(1);
  const end = trail.at(-1);
  const write = trail.find((one) => graph.writes.ofState.has(one));
  // The rules have seen the messages that a node got, and found nothing wrong.
  const isOwn = trail.every(({ call }) => call.node === read.call.node);
  const at = end && isOwn && isComputation(end) ? end : (write ?? end);
  return at && { at, read };
}

/** In an exception, only a missing object is known to be wrong. */
function wrongRead({ at, kind }: Focus, graph: Graph): Evaluation | undefined {
  if (kind === 'value') return passedRead(at, graph);
  const [first] = kind === 'thrown' ? graph.readsOf(at) : [];
  return first?.value === undefined || first.value === null ? first : undefined;
}

/** A restart that computes the value is its origin. One that loads it, or leaves it out, is not. */
function beforeCrash(origin: Origin, { graph, restarts, steps }: RecordedRun): Origin {
  const { at, read } = origin;
  const lost = isComputation(at) ? undefined : restarts?.lostWrite(at, read, graph, steps);
  if (lost === undefined) return origin;
  const stored = trailOf(read, graph).find(({ call }) => call.step < at.call.step);
  return stored !== undefined && stored.end > lost.end
    ? { at: stored, read }
    : { at: lost, read, isLost: true };
}
