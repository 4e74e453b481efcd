import { formatNodes, type NodeId } from 'harness/author';

/** Formats all promises that a node has received. It may have counted the wrong ones, so no round or sender is left out. */
export function formatPromises(byRound: ReadonlyMap<number, ReadonlyMap<NodeId, unknown>>): string {
  const rounds = [...byRound]
    .filter(([, senders]) => senders.size > 0)
    .map(([rnd, senders]) => `from ${formatNodes(senders.keys())} for round ${rnd}`);
  return rounds.length === 0 ? 'no promise' : `promises ${rounds.join(', and ')}`;
}
