import { formatValue, type Mistake, type ObservedStep, type Rule } from 'harness/author';
import { formatPromises } from '../../../paxos-common/format-promises.ts';
import { PROGRESS, SECOND_VALUE, VALIDITY } from '../../guarantees.ts';
import { NO_ROUND } from '../interface.ts';
import { received, sentIn } from '../support/messages.ts';
import type { Vote } from './acceptor-history.ts';
import { type History, stepsOf } from './history.ts';

const PROMISE = 'Proposer.handlePromise';

/** What a proposer may send. */
export const PROPOSER_RULES: readonly Rule<History>[] = [
  {
    id: 'use-own-rounds',
    requirement: '4.4',
    explains: [...SECOND_VALUE, PROGRESS.id],
    hint: '`increaseCrnd` adds the number of nodes.',
    check: ({ node, effects }, { setting: { nodeCount } }) => {
      for (const { message, index } of sentIn(effects, 'prepare')) {
        const round = Number(message.crnd);
        if (round >= 0 && round % nodeCount === node) continue;
        const own = [0, 1, 2].map((k) => node + k * nodeCount).join(', ');
        const text = `prepared round ${round}; its own rounds are ${own}, …`;
        return { text, handlers: ['Proposer.increaseCrnd'], effect: index, field: 'crnd' };
      }
      return eachAccept({ effects }, (rnd) => {
        if (rnd % nodeCount === node) return undefined;
        return { text: `sent an accept for round ${rnd}, which is not one of its own`, field: 'rnd' };
      });
    },
  },
  {
    id: 'wait-for-quorum',
    requirement: '4.5',
    explains: SECOND_VALUE,
    hint: 'Count the nodes that have promised `crnd`, each once.',
    check: (step, history) =>
      eachAccept(step, (rnd) => {
        const promises = history.promisesFor(rnd, step);
        const hiddenCount = hiddenReports(rnd, step, history).length > 0 ? 1 : 0;
        // No round is lower than 0, so there is nothing to report, and it may skip phase 1.
        if (rnd === 0 || promises.size + hiddenCount >= history.quorum) return undefined;
        const all = new Map<number, typeof promises>(history.of(step.node).promises);
        const last = Number(received(step, 'promise')?.rnd ?? rnd);
        all.set(last, history.promisesFor(last, step));
        const text = `sent an accept for round ${rnd} after ${formatPromises(all)}; expected at least ${history.quorum} for round ${rnd}`;
        return { text, named: stepsOf(promises.values()) };
      }),
  },
  {
    id: 'one-value-per-round',
    requirement: '4.5',
    explains: SECOND_VALUE,
    hint: 'Only the promise that completes the quorum returns an accept.',
    check: (step, history) => (preparedBeforeCrash(step, history) ? undefined : secondValue(step, history)),
  },
  {
    id: 'propose-highest-value',
    requirement: '4.7',
    explains: [...SECOND_VALUE, VALIDITY.id],
    hint: 'Compare `vrnd`, not values or the order of the promises. 0 is a valid round.',
    check: (step, history) => {
      const mistake = eachAccept(step, (rnd, val) => {
        const reports = [...history.promisesFor(rnd, step).values()];
        const hidden = hiddenReports(rnd, step, history);
        const views: (readonly Vote[])[] = [reports, ...hidden.map((own) => [...reports, own])].filter(
          ({ length }) => length >= history.quorum,
        );
        const [view] = views;
        if (view === undefined || history.proposed.has(rnd) || val === history.of(step.node).decision)
          return undefined;
        if (views.some((one) => isAllowed(val, one, step, history))) return undefined;
        const highest = view.reduce((best, next) => (next.rnd > best.rnd ? next : best));
        const expected =
          highest.rnd === NO_ROUND
            ? 'a client value'
            : `${formatValue(highest.val)} from round ${highest.rnd}`;
        const text = `proposed ${formatValue(val)} in round ${rnd}; expected ${expected}`;
        return {
          text,
          field: 'val',
          named: stepsOf(reports.filter((one) => one === highest && one.rnd > NO_ROUND)),
        };
      });
      if (mistake === undefined) return undefined;
      const value = String(sentIn(step.effects, 'accept')[0]?.message.val);
      const reported = [...history.of(step.node).promises.values()].flatMap((all) => [...all.values()]);
      const isKnown = history.clientValues.has(value) || reported.some(({ val }) => val === value);
      // The node changed a client value when it arrived.
      return isKnown ? mistake : { ...mistake, handlers: ['PaxosNode.onRequest'] };
    },
  },
];

/** What must survive a crash. */
export const ROUND_STORAGE_RULES: readonly Rule<History>[] = [
  {
    id: 'never-reuse-rounds',
    requirement: '4.25',
    explains: SECOND_VALUE,
    hint: 'Store and sync `crnd` before you send the prepare, and read it in `onStart`.',
    check: ({ node, effects }, history) => {
      for (const { message, index } of sentIn(effects, 'prepare')) {
        const owner = history.owners.get(Number(message.crnd));
        if (owner?.node !== node || owner.life === history.of(node).life) continue;
        const text = `prepared round ${message.crnd}, which it had prepared before its crash`;
        const named = [owner.cause, history.of(node).crashedIn];
        return { text, handlers: ['PaxosNode.onStart'], effect: index, field: 'crnd', named };
      }
      return undefined;
    },
  },
  {
    // A restarted node proposes no second value in an earlier round.
    id: 'leave-old-rounds',
    requirement: '4.25',
    explains: SECOND_VALUE,
    hint: 'A restarted proposer has lost its promises. Move it to a new round, so that late ones are ignored.',
    check: (step, history) => {
      const prepared = preparedBeforeCrash(step, history);
      const mistake = prepared && secondValue(step, history);
      if (mistake === undefined) return undefined;
      // The round ended with the crash, so only the later accept can be the mistake.
      const { contradicts: firstAccept, ...later } = mistake;
      return { ...later, named: [prepared, firstAccept, history.of(step.node).crashedIn] };
    },
  },
];

function secondValue(step: ObservedStep, history: History): Mistake | undefined {
  return eachAccept(step, (rnd, val) => {
    const other = history.proposed.get(rnd);
    if (other === undefined || other === val) return undefined;
    const text = `proposed ${formatValue(val)} in round ${rnd}, which already had the value ${formatValue(other)}`;
    return { text, contradicts: history.firstAccepts.get(rnd) };
  });
}

/** Where the node prepared the round of this step's accept, if it has crashed since then. */
function preparedBeforeCrash(step: ObservedStep, history: History): ObservedStep | undefined {
  const round = Number(sentIn(step.effects, 'accept')[0]?.message.rnd);
  const owner = history.owners.get(round);
  if (owner === undefined || owner.life >= history.of(step.node).life) return undefined;
  return owner.cause;
}

/** What the node's own acceptor may have reported to it without a message. */
function hiddenReports(rnd: number, step: ObservedStep, history: History): readonly Vote[] {
  const { node } = step;
  if (!history.mayBeHidden('promise', node, rnd) || history.promisesFor(rnd, step).has(node)) return [];
  const { acceptor } = history.of(node);
  const last = acceptor.lastVoteBelow(rnd);
  const proposed = [...history.proposed].map(([round, val]) => ({ rnd: round, val }));
  const later = [...acceptor.possible, ...proposed].filter(
    (vote) => vote.rnd > last.rnd && vote.rnd < rnd && history.mayHaveVoted(node, vote, step),
  );
  return [last, ...later];
}

/** Calls `check` with the round and the value of each accept. */
export function eachAccept(
  { effects }: Pick<ObservedStep, 'effects'>,
  check: (rnd: number, val: string) => Omit<Mistake, 'handlers'> | undefined,
): Mistake | undefined {
  for (const { message, index } of sentIn(effects, 'accept')) {
    const mistake = check(Number(message.rnd), String(message.val));
    if (mistake !== undefined) return { ...mistake, handlers: [PROMISE], effect: index };
  }
  return undefined;
}

/** If more nodes than a quorum have promised, the value may come from any quorum of them. */
function isAllowed(
  value: string,
  reports: readonly Vote[],
  { event }: ObservedStep,
  history: History,
): boolean {
  const isOfClient =
    history.clientValues.has(value) || (event.type === 'request' && event.request.value === value);
  return reports.some(
    ({ rnd, val }) =>
      (rnd === NO_ROUND ? isOfClient : val === value) &&
      reports.filter((other) => other.rnd <= rnd).length >= history.quorum,
  );
}
