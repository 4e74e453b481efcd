import { formatNodes, type NodeId } from 'harness/author';

/** An answer to a request for a vote. */
export interface VoteAnswer {
  readonly from: NodeId;
  readonly term: number;
  readonly isGranted: boolean;
}

/** Formats all answers that a node has received. It may have counted the wrong ones, so no term, refusal or duplicate is left out. */
export function formatAnswers(answers: readonly VoteAnswer[]): string {
  const terms = [...new Set(answers.map(({ term }) => term))].map((term) => {
    const sendersOf = (isGranted: boolean): NodeId[] =>
      answers.filter((one) => one.term === term && one.isGranted === isGranted).map(({ from }) => from);
    const kinds = [...formatKind('vote', sendersOf(true)), ...formatKind('refusal', sendersOf(false))];
    return `${kinds.join(' and ')} in term ${term}`;
  });
  return terms.join(', and ') || 'no vote';
}

function formatKind(noun: string, senders: readonly NodeId[]): string[] {
  if (senders.length === 0) return [];
  const count = senders.length === 1 ? `a ${noun}` : `${senders.length} ${noun}s`;
  return [`${count} from ${formatNodes(new Set(senders))}`];
}
