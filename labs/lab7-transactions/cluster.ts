import {
  type ConsoleWord,
  type CostDefinition,
  defineCluster,
  type NodeId,
  type Workload,
} from 'harness/author';
import {
  ACCOUNTS,
  accountsOf,
  type Lab7,
  type Request,
  SHARDS,
  type Shard,
  shardOf,
  shardsOf,
} from './checks/interface.ts';
import { History } from './checks/rules/history.ts';
import { answerOf, move, read, transfer } from './checks/support/requests.ts';
import { formatOutput } from './labels.ts';

/** Real processes get more time than simulated ones before they repeat a message. */
const MS = 200;

const WORDS: Readonly<Record<string, ConsoleWord>> = {
  transfer: {
    parameters: { account: 'name', recipient: 'name', amount: 'number' },
    example: 'ann bob 30',
    help: 'move money from ann to bob',
    request: ([from = '', to = '', amount], clientId, clientSeq) => ({
      clientId,
      clientSeq,
      ...transfer(from, to, Number(amount)),
    }),
  },
  read: {
    parameters: { accounts: 'text' },
    example: 'ann bob',
    help: 'ask how much these accounts have',
    isRead: true,
    request: ([accounts = ''], clientId, clientSeq) => ({
      clientId,
      clientSeq,
      ...read(...new Set(accounts.match(/[^\s,]+/g) ?? [accounts])),
    }),
  },
  move: {
    parameters: { shard: 'name', node: 'name' },
    example: '0 2',
    help: 'move shard 0 to node 2',
    // The console numbers its requests in order, so that number can serve as the epoch.
    request: ([shard, to], clientId, clientSeq) => ({
      clientId,
      clientSeq,
      ...move(Number(shard), Number(to), clientSeq),
    }),
  },
};

function refusalOf(request: Request, nodes: readonly NodeId[], history: History): string | undefined {
  if (request.type === 'move') {
    if (!SHARDS.includes(request.shard))
      return `There is no such shard. The shards are ${SHARDS.join(', ')}.`;
    const last = history.moves.get(request.shard);
    const isRetry = last?.message.epoch === request.epoch;
    if (!isRetry && request.to === history.ownerOf(request.shard, nodes))
      return `Node ${request.to} already has that shard.`;
    return nodes.includes(request.to)
      ? undefined
      : `There is no such node. The nodes are ${nodes.join(', ')}.`;
  }
  const unknown = accountsOf(request).find((account) => shardOf(account) < 0);
  return unknown && `There is no account "${unknown}". The accounts are ${ACCOUNTS.flat().join(', ')}.`;
}

/** Has a client for each pair of accounts. It moves 1 back and forth, so that no transfer is refused. */
function workload(name: string, ...pairs: readonly (readonly [string, string])[]): Workload {
  return {
    name,
    clients: pairs.length,
    request(clientId, clientSeq) {
      const [first = '', second = ''] = pairs[clientId - 1] ?? [];
      const operation = clientSeq % 2 === 1 ? transfer(first, second, 1) : transfer(second, first, 1);
      return { clientId, clientSeq, ...operation };
    },
  };
}

/** Each workload differs from the one before it in one respect. */
const COSTS: CostDefinition = {
  unit: 'transfer',
  workloads: [
    workload('1 client, one shard', ['ann', 'amy']),
    workload('1 client, two shards', ['ann', 'bob']),
    workload('3 clients, own accounts', ['ann', 'bob'], ['ben', 'cat'], ['cid', 'amy']),
    workload('3 clients, same accounts', ['ann', 'bob'], ['ann', 'bob'], ['ann', 'bob']),
  ],
  answered(indication) {
    const answer = answerOf(indication);
    return answer && { client: answer.clientId, number: answer.clientSeq };
  },
  retryAfter: { min: 2 * MS, max: 4 * MS },
  counts: [
    {
      name: 'aborts',
      meaning: 'transactions for which a node sent "no" or "abort"',
      keyOf: ({ type, tx }) => (type === 'no' || type === 'abort' ? JSON.stringify(tx) : undefined),
    },
  ],
};

export default defineCluster<Lab7>({
  nodes: 3,
  node: (student, env) => new student.Server(env, MS),
  console: ({ nodes }) => {
    const history = new History();
    const ownerOf = (shard: Shard): NodeId => history.ownerOf(shard, nodes);
    return {
      words: WORDS,
      refusal: (request) => refusalOf(request as Request, nodes, history),
      obstacle(json, stopped) {
        const request = json as Request;
        for (const shard of request.type === 'move' ? [request.shard] : shardsOf(request))
          if (stopped.includes(ownerOf(shard)))
            return `shard ${shard} needs node ${ownerOf(shard)}, which isn't running.`;
        for (const account of request.type === 'move' ? [] : accountsOf(request)) {
          const { vote, released } = history.locks.get(account) ?? {};
          if (vote === undefined || released) continue;
          const { asked = [] } = history.transactions.get(vote.message.tx) ?? {};
          const missing = [vote.to, ...[...asked].map(ownerOf)].find((node) => stopped.includes(node));
          if (missing !== undefined)
            return `${vote.message.tx} has locked ${account}, and waits for node ${missing}.`;
        }
        return undefined;
      },
      answer(indication, { clientId, clientSeq }) {
        const answer = answerOf(indication);
        const isForRequest = answer && answer.clientId === clientId && answer.clientSeq === clientSeq;
        return isForRequest ? { text: formatOutput(answer.output) } : undefined;
      },
      indications: { reply: ['clientId', 'clientSeq', 'result'] },
      observe: (step) => history.add(step),
      statusOf(node) {
        const owned = SHARDS.filter((shard) => ownerOf(shard) === node);
        return `${owned.map((shard) => `shard ${shard}`).join(', ') || 'no shard'}  ${history.formatLocks(node)}`;
      },
    };
  },
  costs: COSTS,
  example: 'transfer ann bob 30',
});
