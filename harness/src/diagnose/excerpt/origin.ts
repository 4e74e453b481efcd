/** The second place of an excerpt. If the first only passed the wrong value on, this is the line that computed it, or else its last write. */
import type { Graph } from '../graph/graph.ts';
import type { Evaluation } from '../graph/recorder.ts';
import type { Focus } from './focus.ts';
import { isComputation, passedRead, trailOf } from './trail.ts';

export interface Origin {
  readonly at: Evaluation;
  /** The value as the first place read it. */
  readonly read: Evaluation;
}

export function originOf(focus: Focus, graph: Graph): Origin | undefined {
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
