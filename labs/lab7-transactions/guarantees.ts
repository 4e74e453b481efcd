/**
 * The guarantees see only requests and replies, so they hold for every correct design.
 * Strict serializability implies the other two about safety. They come first, because their failures are easier to read.
 */
import {
  type Collection,
  type Guarantee,
  IMPOSSIBLE,
  linearizabilityOfEvents,
  type SafetyGuarantee,
} from 'harness/author';
import {
  type Balances,
  execute,
  FIRST_BALANCE,
  firstBalances,
  type Operation,
  type Request,
  SHARDS,
  type Transfer,
} from './checks/interface.ts';
import { answerOf, type Output } from './checks/support/requests.ts';
import { formatInput, formatOutput } from './labels.ts';

/** A transfer that a client asked for, or the balances that a read returned. */
type Fact = Transfer | { readonly type: 'found'; readonly balances: Balances };

const FACTS: Collection<Fact> = {
  name: 'transfers and balances',
  itemsOf({ event, effects }) {
    const facts: Fact[] = [];
    if (event.type === 'request' && event.request.type === 'transfer') facts.push(event.request as Transfer);
    for (const effect of effects) {
      const output = effect.type === 'emit' ? answerOf(effect.indication)?.output : undefined;
      if (typeof output === 'object') facts.push({ type: 'found', balances: output });
    }
    return facts;
  },
};

/** A guarantee that compares each read with the transfers that clients have asked for. */
function aboutReads(
  id: string,
  title: string,
  findMistake: (balances: Balances, transfers: readonly Transfer[]) => string | undefined,
): SafetyGuarantee<Fact> {
  const holds = (facts: readonly Fact[]): true | string => {
    const transfers = facts.filter((fact) => fact.type === 'transfer');
    for (const fact of facts) {
      if (fact.type !== 'found') continue;
      const mistake = findMistake(fact.balances, transfers);
      if (mistake !== undefined) return `a read found ${formatOutput(fact.balances)}, ${mistake}`;
    }
    return true;
  };
  return { id, title, kind: 'safety', observer: FACTS, holds };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/** Accounts that only pay each other keep their total. */
const ATOMICITY = aboutReads('atomicity', 'Atomicity', (balances, transfers) => {
  const inside = transfers.filter(({ from, to }) => from in balances || to in balances);
  if (!inside.every(({ from, to }) => from in balances && to in balances)) return undefined;
  const change = sum(Object.values(balances).map((balance) => balance - FIRST_BALANCE));
  const [half, other] = inside.filter(({ amount }) => amount === Math.abs(change));
  if (change === 0) return undefined;
  const mistake = `which is ${Math.abs(change)} too ${change > 0 ? 'much' : 'little'} in total`;
  return half && !other ? `${mistake}: the amount of ${formatInput(half)}` : mistake;
});

/** No account loses more than all transfers from it take together. */
const EXACTLY_ONCE = aboutReads('exactly-once', 'Exactly once', (balances, transfers) => {
  for (const [account, balance] of Object.entries(balances)) {
    const asked = sum(transfers.filter(({ from }) => from === account).map(({ amount }) => amount));
    if (asked > 0 && FIRST_BALANCE - balance > asked)
      return `but clients have asked to take only ${asked} of ${account}'s ${FIRST_BALANCE}`;
  }
  return undefined;
});

function isSameOutput(a: Output, b: Output): boolean {
  if (typeof a === 'string' || typeof b === 'string') return a === b;
  return Object.keys({ ...a, ...b }).every((account) => a[account] === b[account]);
}

/** Whether the output of a read has exactly the accounts that it asked for. */
function namesItsAccounts(operation: Operation, output: Output | undefined): boolean {
  if (operation.type !== 'read' || typeof output !== 'object') return false;
  const asked = new Set<string>(operation.accounts);
  const found = Object.keys(output);
  return found.length === asked.size && found.every((account) => asked.has(account));
}

/** Strict serializability is linearizability of the whole bank, with each transaction as one operation. */
const SERIALIZABILITY = linearizabilityOfEvents<Operation, Output, Balances>({
  id: 'strict-serializability',
  title: 'Strict serializability',
  model: {
    init: Object.assign({}, ...SHARDS.map(firstBalances)),
    step(balances, operation, output) {
      const { result, writes } = execute(operation, balances);
      return output === undefined || isSameOutput(output, result) ? { ...balances, ...writes } : IMPOSSIBLE;
    },
    observes: ({ type }, output) => type === 'read' || output === 'refused',
    key: (balances) => Object.values(balances).join(),
  },
  call(message) {
    const request = message as Request;
    return request.type === 'move' ? undefined : { clientSeq: request.clientSeq, input: request };
  },
  answer: answerOf,
  format: {
    operation(operation, output) {
      const input = namesItsAccounts(operation, output) ? 'read' : formatInput(operation);
      return `${input} → ${output ? formatOutput(output) : '?'}`;
    },
    state(balances, operation) {
      if (operation === undefined) return `the bank has ${formatOutput(balances)}`;
      const touched = operation.type === 'read' ? operation.accounts : [operation.from, operation.to];
      return `the bank has ${touched.map((account) => `${account} ${balances[account]}`).join(', ')}`;
    },
  },
});

export const SAFETY: readonly SafetyGuarantee[] = [ATOMICITY, EXACTLY_ONCE, SERIALIZABILITY];

/** It depends on time and on the faults, so each check says which answers it expects. */
export const PROGRESS: Guarantee = { id: 'progress', title: 'Progress', kind: 'progress' };
