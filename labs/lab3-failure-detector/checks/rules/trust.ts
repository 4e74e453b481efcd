import { formatNodes, formatValue, type NodeId, type NodeValue, type StateMachine } from 'harness/author';

/** The leader that each node announced last since it started. */
export const trusts: StateMachine<readonly NodeValue[]> = {
  name: 'trusts',
  start: [],
  next(before, { node, event, effects }) {
    const last = effects.findLast((one) => one.type === 'emit' && one.indication.type === 'trust');
    if (last?.type !== 'emit')
      return event.type === 'start' ? before.filter((one) => one.node !== node) : before;
    const others = before.filter((one) => one.node !== node);
    return [...others, { node, value: last.indication.leader }].sort((a, b) => a.node - b.node);
  },
};

/** Whether all of `ids` trust `leader`. Until a node announces a leader, it trusts the highest id of `all`. */
export function haveLeader(
  announced: readonly { readonly node: NodeId; readonly value: unknown }[],
  ids: readonly NodeId[],
  all: readonly NodeId[],
  leader: NodeId,
): true | string {
  const wrong = new Map<string, NodeId[]>();
  for (const id of ids) {
    const last = announced.findLast(({ node }) => node === id);
    if ((last === undefined ? all.at(-1) : last.value) === leader) continue;
    const trusted = last === undefined ? '' : formatValue(last.value);
    wrong.set(trusted, [...(wrong.get(trusted) ?? []), id]);
  }
  if (wrong.size === 0) return true;
  const groups = [...wrong].map(([trusted, nodes]) =>
    trusted === ''
      ? `${formatNodes(nodes)} announced no leader`
      : `${formatNodes(nodes)} ${nodes.length === 1 ? 'trusts' : 'trust'} ${trusted}`,
  );
  return `${groups.join(', ')}; expected ${leader}`;
}
