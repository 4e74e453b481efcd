import {
  type Effect,
  formatValue,
  type Mistake,
  type Monitor,
  type NodeId,
  type ObservedStep,
  type Rule,
  ruleMonitor,
} from 'harness/author';
import {
  afterStep,
  formatEffect,
  NEW_NODE,
  type NodeHistory,
  PING,
  type Ping,
  PONG,
  pingEffect,
  RETRANSMIT,
  receivedPing,
  requestedPing,
} from './ping-history.ts';

export type NodeClass = 'AtLeastOnceNode' | 'ExactlyOnceNode';

type History = Map<NodeId, NodeHistory>;

/** A rule about the steps of a single node. */
interface NodeRule extends Omit<Rule<History>, 'check'> {
  /** The method that implements it, if it isn't the handler of the wrong step. */
  readonly method?: string;
  check(step: ObservedStep, node: NodeHistory): Omit<Mistake, 'handlers'> | undefined;
}

/** Checks each step of the nodes in a run against the requirements. */
export function pingRules(nodeClass: NodeClass, retransmitMs: number): Monitor {
  const historyOf = (history: History, { node }: ObservedStep) => history.get(node) ?? NEW_NODE;
  const rules = [...RULES, DELIVERY_RULES[nodeClass], timerRule(retransmitMs)];
  return ruleMonitor<History>(
    new Map(),
    (history, step) => history.set(step.node, afterStep(historyOf(history, step), step)),
    rules.map(({ method, check, ...rule }) => ({
      ...rule,
      check(step, history) {
        const mistake = check(step, historyOf(history, step));
        return mistake && { ...mistake, handlers: handlersOf(nodeClass, step, method) };
      },
    })),
  );
}

/** Returns the functions where a bug can be. Those that `ExactlyOnceNode` doesn't have are inherited. */
function handlersOf(nodeClass: NodeClass, { event }: ObservedStep, method?: string): readonly string[] {
  const handler = { request: 'onRequest', deliver: 'onMessage', timer: 'onTimer' }[event.type as string];
  return [method, handler ?? 'onStart'].flatMap((name) =>
    name === undefined ? [] : [`${nodeClass}.${name}`, `AtLeastOnceNode.${name}`],
  );
}

const RULES: readonly NodeRule[] = [
  {
    id: 'number-pings',
    requirement: '1.54',
    hint: 'Use one counter for all receivers.',
    check({ event, effects }, node) {
      const expected = requestedPing(event, node)?.number;
      if (expected === undefined) return undefined;
      const effect = effects.findIndex(
        (one) => one.type === 'send' && one.message.type === PING && one.message.number !== expected,
      );
      const wrong = effects[effect];
      return wrong && { text: `sent ${formatEffect(wrong)}; expected number ${expected}`, effect };
    },
  },
  {
    id: 'send-ping',
    requirement: '1.53',
    hint: 'Send the ping in onRequest, not only when the timer fires.',
    check({ event, effects }, node) {
      const ping = requestedPing(event, node);
      return ping && compare(effects, 'send', [pingEffect(ping)]);
    },
  },
  {
    id: 'answer',
    requirement: '1.57',
    hint: 'Answer repeated pings too, because the first pong may be lost.',
    check({ event, effects }) {
      if (event.type !== 'deliver' || event.message.type !== PING) return undefined;
      const pong = { type: PONG, number: event.message.number };
      return compare(effects, 'send', [{ type: 'send', to: event.from, message: pong }]);
    },
  },
  {
    // Only a pong of its receiver answers a ping.
    id: 'answered',
    requirement: '1.58',
    hint: 'Compare the number and the sender of a pong with those of the unanswered pings.',
    method: 'onMessage',
    check(step, node) {
      const { event, effects } = step;
      if (event.type === 'timer') {
        const answered = effects.find((effect) => isAnswered(effect, node));
        return answered && { text: `repeated ${formatEffect(answered)}, which was answered` };
      }
      const { unanswered, isTimerSet } = afterStep(node, step);
      const effect = effects.findIndex(({ type }) => type === 'cancelTimer');
      if (effect < 0 || isTimerSet || unanswered.length === 0) return undefined;
      return { text: `cancelled its timer, but ${formatPings(unanswered)} is unanswered`, effect };
    },
  },
  {
    id: 'retransmit',
    requirement: '1.60',
    hint: 'Keep the complete pings until they are answered. A timer fires only once.',
    check(step, node) {
      if (step.event.type !== 'timer') return undefined;
      const { unanswered, isTimerSet } = afterStep(node, step);
      const mistake = compare(step.effects, 'send', unanswered.map(pingEffect));
      if (mistake !== undefined || isTimerSet || unanswered.length === 0) return mistake;
      return { text: `did not set its timer again, but ${formatPings(unanswered)} is unanswered` };
    },
  },
  {
    id: 'nothing-else',
    requirement: '1.61',
    hint: 'Check the type of each request and message.',
    check({ event, effects }, node) {
      if (receivedPing(event) !== undefined) return undefined;
      const maySend = event.type === 'timer' || requestedPing(event, node) !== undefined;
      return compare(effects, 'emit', []) ?? (maySend ? undefined : compare(effects, 'send', []));
    },
  },
];

const DELIVERY_RULES: Readonly<Record<NodeClass, NodeRule>> = {
  AtLeastOnceNode: {
    id: 'deliver',
    requirement: '1.55',
    hint: 'Emit the text together with the sender of the ping.',
    method: 'deliver',
    check: ({ event, effects }) => compareDeliveries(event, effects),
  },
  ExactlyOnceNode: {
    id: 'deliver-once',
    requirement: '1.56',
    hint: 'Remember the sender and the number of each delivered ping.',
    method: 'deliver',
    check({ event, effects }, { received }) {
      const key = receivedPing(event);
      if (key === undefined || !received.includes(key)) return compareDeliveries(event, effects);
      const effect = effects.findIndex(({ type }) => type === 'emit');
      const [sender, number] = key.split(' ');
      return effect < 0 ? undefined : { text: `delivered ping ${number} of node ${sender} again`, effect };
    },
  },
};

function timerRule(retransmitMs: number): NodeRule {
  return {
    // The timer runs while pings are unanswered, and is not restarted.
    id: 'timer',
    requirement: '1.59',
    hint: 'Set the timer for the first unanswered ping, and again when it fires.',
    check(step, node) {
      const { event, effects } = step;
      const { unanswered, isTimerSet } = afterStep(node, step);
      const isRunning = node.unanswered.length > 0 && event.type !== 'timer';
      for (const [effect, one] of effects.entries()) {
        if (one.type !== 'setTimer') continue;
        const timer = `the timer ${formatValue(one.name)} to ${one.ms} ms`;
        if (one.name !== RETRANSMIT || one.ms !== retransmitMs)
          return { text: `set ${timer}; expected "${RETRANSMIT}" and ${retransmitMs} ms`, effect };
        if (unanswered.length === 0) return { text: `set ${timer}, but no ping is unanswered`, effect };
        if (isRunning) return { text: `set ${timer} again before it fired`, effect };
      }
      if (unanswered.length === 0 || isTimerSet) return undefined;
      return { text: `has no timer, but ${formatPings(unanswered)} is unanswered` };
    },
  };
}

function formatPings(pings: readonly Ping[]): string {
  return pings.map((ping) => formatEffect(pingEffect(ping))).join(', ');
}

function isAnswered(effect: Effect, { pingCount, unanswered }: NodeHistory): boolean {
  if (effect.type !== 'send' || effect.message.type !== PING) return false;
  const number = Number(effect.message.number);
  return number <= pingCount && !unanswered.some((open) => open.number === number);
}

function compareDeliveries(event: ObservedStep['event'], effects: readonly Effect[]) {
  if (event.type !== 'deliver' || event.message.type !== PING) return undefined;
  const { text } = event.message;
  return compare(effects, 'emit', [
    { type: 'emit', indication: { type: 'deliver', from: event.from, text } },
  ]);
}

/** Compares what a node sent or emitted with the expected effects, in any order. */
function compare(effects: readonly Effect[], type: 'send' | 'emit', expected: readonly Effect[]) {
  const verb = type === 'send' ? 'sent' : 'emitted';
  const missing = expected.map(formatEffect);
  for (const [effect, one] of effects.entries()) {
    if (one.type !== type) continue;
    const text = formatEffect(one);
    const index = missing.indexOf(text);
    if (index < 0) return { text: `${verb} ${text}; expected ${missing.join(', ') || 'nothing'}`, effect };
    missing.splice(index, 1);
  }
  return missing.length === 0 ? undefined : { text: `did not ${type} ${missing.join(', ')}` };
}
