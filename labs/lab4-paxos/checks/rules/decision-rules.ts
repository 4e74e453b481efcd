import {
  formatNodes,
  formatValue,
  type Mistake,
  type NodeId,
  type ObservedStep,
  type Rule,
  type Value,
} from 'harness/author';
import { PROGRESS, SECOND_VALUE, VALIDITY } from '../../guarantees.ts';
import { contains, isDecide, isOfRoles, received } from '../support/messages.ts';
import { inTime } from './duties.ts';
import { type History, stepsOf } from './history.ts';
import { LIVENESS } from './node-rules.ts';
import { ignoredQuestion, MAX_WAIT, uninformedAfter } from './progress.ts';

const LEARN = 'Learner.handleLearn';

/** What a node may decide. */
export const DECISION_RULES: readonly Rule<History>[] = [
  {
    id: 'count-learns',
    requirement: '4.8',
    explains: [...SECOND_VALUE, VALIDITY.id],
    hint: 'Decide the value that a quorum has accepted in one round. Each node counts once.',
    check: (step, history) =>
      eachDecision(step, (value, effect) => {
        const learn = received(step, 'learn');
        if (learn === undefined || typeof value !== 'string') return undefined;
        const tallies = talliesOf(step, Number(learn.rnd), history);
        const quorums = tallies.filter(({ senders }) => senders.length >= history.quorum);
        if (quorums.some(({ val }) => val === value) || history.mayBeChosen(value, step)) return undefined;
        const chosen = quorums.at(-1);
        if (chosen === undefined)
          return {
            text: `decided ${formatValue(value)} after learns ${formatTallies(tallies)}; expected ${history.quorum} for its value in one round`,
            handlers: [LEARN],
            effect,
            named: tallies.flatMap(({ steps }) => steps),
            field: tallies.some(({ val }) => val === value) ? undefined : 'value',
          };
        // The node had a quorum, so its learner may have counted correctly.
        return {
          text: `decided ${formatValue(value)} after a quorum of learns for ${formatValue(chosen.val)} in round ${chosen.rnd}`,
          quotes: '4.20',
          handlers: [],
          effect,
          named: chosen.steps,
          field: 'value',
        };
      }),
  },
  {
    id: 'decide-chosen-value',
    requirement: '4.20',
    explains: [...SECOND_VALUE, VALIDITY.id],
    hint: 'A value that one node has proposed or accepted can still be replaced.',
    check: (step, history) =>
      eachDecision(step, (value, effect) => {
        if (typeof value !== 'string')
          return {
            text: `decided ${formatValue(value)}; expected a string`,
            quotes: '4.21',
            handlers: [],
            effect,
            field: 'value',
          };
        const { otherMessages, storedDecision } = history.of(step.node);
        if (received(step, 'learn') || value === storedDecision || history.mayBeChosen(value, step))
          return undefined;
        const told = [
          ...otherMessages,
          ...(step.event.type === 'deliver' ? [step.event.message] : []),
        ].findLast((message) => !isOfRoles(message) && contains(message, value));
        const text = `decided ${formatValue(value)}, which no quorum has accepted in one round`;
        return { text, handlers: [], effect, ...(told && history.sources.get(told)) };
      }),
  },
  {
    id: 'decide-once',
    requirement: '4.21',
    explains: [],
    hint: 'Ignore decisions after the first one.',
    check: (step, history) => {
      let { decision, decidedIn } = history.of(step.node);
      return eachDecision(step, (value, effect) => {
        if (decision === undefined) {
          decision = String(value);
          decidedIn = undefined;
          return undefined;
        }
        const text = `decided ${formatValue(value)}, after it had decided ${formatValue(decision)}`;
        return { text, effect, handlers: [], named: [decidedIn] };
      });
    },
  },
];

export const LEARNER_RULES: readonly Rule<History>[] = [
  {
    id: 'decide-on-quorum',
    requirement: '4.8',
    explains: [PROGRESS.id],
    hint: 'More than half of the nodes are enough.',
    check: inTime((step, history) => {
      const { event } = step;
      const node = history.of(step.node);
      if (event.type !== 'deliver' || event.message.type !== 'learn' || node.hasEverDecided) return undefined;
      const rnd = Number(event.message.rnd);
      // Its learner may have moved on, even with a learn of its own that no step shows.
      if (rnd < node.highestRound) return undefined;
      const senders = new Set([event.from, ...(rnd === node.learnRound ? node.learnsFrom : [])]);
      if (senders.size < history.quorum) return undefined;
      const text = `did not decide after learns from ${formatNodes(senders)} in round ${rnd}`;
      return {
        text,
        handlers: [LEARN],
        due: 'decide',
        named: stepsOf(history.learnsFor(rnd, step).values()),
        isEndedBy: ({ effects }) => effects.some(isDecide),
      };
    }),
  },
];

export const DECISION_STORAGE_RULES: readonly Rule<History>[] = [
  {
    id: 'repeat-decision',
    requirement: '4.26',
    explains: [PROGRESS.id],
    hint: 'Store and sync the decision, and read it in `onStart`.',
    check: inTime((step, history) => {
      const { storedDecision, decidedIn, crashedIn } = history.of(step.node);
      if (step.event.type !== 'start' || storedDecision === undefined) return undefined;
      return {
        text: `restarted without emitting ${formatValue(storedDecision)}, which it had decided before its crash`,
        handlers: ['PaxosNode.onStart'],
        due: 'decide',
        named: [decidedIn, crashedIn],
        isEndedBy: ({ effects }) => effects.some(isDecide),
      };
    }),
  },
];

/** They look at what nodes send, not at what arrives, so they hold in any network. */
export const SPREADING_RULES: readonly Rule<History>[] = [
  {
    // A node need not ask if nodes that have decided tell it just as often.
    id: 'spread-decision',
    requirement: '4.22',
    explains: [PROGRESS.id],
    hint: 'Set a timer in `onStart`, and ask again whenever it fires.',
    check: (step, history) => {
      const uninformed = uninformedAfter(step, history);
      if (uninformed <= MAX_WAIT * history.setting.ms) return undefined;
      const text = `is undecided; for ${uninformed} ms, it has not asked, and no node that has decided has told it`;
      return {
        text,
        handlers: ['PaxosNode.onTimer'],
        ...LIVENESS,
      };
    },
  },
  {
    id: 'answer-questions',
    requirement: '4.22',
    explains: [PROGRESS.id],
    hint: 'Answer each question: the last answer may have been lost.',
    check: (step, history) => {
      const question = ignoredQuestion(step, history);
      if (question === undefined) return undefined;
      const waited = step.time - (history.of(question.from).ignoredSince ?? step.time);
      if (waited <= MAX_WAIT * history.setting.ms) return undefined;
      const text = `has decided, but did not answer node ${question.from}, which has waited for ${waited} ms`;
      return { text, handlers: ['PaxosNode.onMessage'], cause: step, ...LIVENESS };
    },
  },
];

/** The learns for one value in one round. */
interface Tally {
  readonly rnd: number;
  readonly val: string;
  readonly senders: readonly NodeId[];
  readonly steps: readonly ObservedStep[];
}

/** All learns that a node has received, including the one for `lastRound` in this step. */
function talliesOf(step: ObservedStep, lastRound: number, history: History): readonly Tally[] {
  return [...new Set([...history.of(step.node).learns.keys(), lastRound])].flatMap((rnd) => {
    const learns = [...history.learnsFor(rnd, step)];
    return [...new Set(learns.map(([, { val }]) => val))].map((val) => {
      const same = learns.filter(([, one]) => one.val === val);
      return { rnd, val, senders: same.map(([id]) => id), steps: same.map(([, one]) => one.step) };
    });
  });
}

/** The node may have counted the wrong learns, so none is left out. A value that stays the same is named once. */
function formatTallies(tallies: readonly Tally[]): string {
  const parts = tallies.map(({ rnd, val, senders }, i) => {
    const source = `from ${formatNodes(senders)} in round ${rnd}`;
    return val === tallies[i - 1]?.val ? source : `for ${formatValue(val)} ${source}`;
  });
  return parts.join(', and ');
}

function eachDecision(
  { effects }: ObservedStep,
  check: (value: Value, effect: number) => Mistake | undefined,
): Mistake | undefined {
  for (let index = 0; index < effects.length; index++) {
    const effect = effects[index];
    if (effect?.type !== 'emit' || effect.indication.type !== 'decide') continue;
    const mistake = check(effect.indication.value, index);
    if (mistake !== undefined) return mistake;
  }
  return undefined;
}
