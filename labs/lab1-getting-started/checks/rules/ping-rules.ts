import {
  type Effect,
  formatValue,
  type Message,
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

type NodeMistake = Omit<Mistake, 'handlers'>;

/** A rule about the steps of a single node. */
interface NodeRule extends Omit<Rule<History>, 'check'> {
  /** The method that implements it, if it isn't the handler of the wrong step. */
  readonly method?: string;
  check(step: ObservedStep, node: NodeHistory): NodeMistake | undefined;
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
    check(step, node) {
      const { effects } = step;
      const expected = requestedPing(step, node)?.number;
      if (expected === undefined) return undefined;
      const effect = effects.findIndex(
        (one) => one.type === 'send' && one.message.type === PING && one.message.number !== expected,
      );
      const wrong = effects[effect];
      return (
        wrong && { text: `sent ${formatEffect(wrong)}; expected number ${expected}`, effect, field: 'number' }
      );
    },
  },
  {
    id: 'send-ping',
    requirement: '1.53',
    hint: 'Send the ping in onRequest, not only when the timer fires.',
    check(step, node) {
      const ping = requestedPing(step, node);
      return ping && compare(step.effects, 'send', [pingEffect(ping)]);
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
        const effect = effects.findIndex((one) => isAnswered(one, node));
        const repeated = effects[effect];
        if (repeated?.type !== 'send') return undefined;
        const named = node.answers.filter(
          (one) => one.event.type === 'deliver' && one.event.message.number === repeated.message.number,
        );
        return {
          text: `repeated ${formatEffect(repeated)}, which was answered`,
          quotes: '1.60',
          effect,
          named,
        };
      }
      const { unanswered, timerSetIn } = afterStep(node, step);
      const effect = effects.findIndex(({ type }) => type === 'cancelTimer');
      if (effect < 0 || timerSetIn !== undefined || unanswered.length === 0) return undefined;
      return { ...despite('cancelled its timer', unanswered), quotes: null, effect };
    },
  },
  {
    id: 'retransmit',
    requirement: '1.60',
    hint: 'Keep the complete pings until they are answered. A timer fires only once.',
    check(step, node) {
      if (step.event.type !== 'timer') return undefined;
      const { unanswered, timerSetIn } = afterStep(node, step);
      const mistake = compare(step.effects, 'send', unanswered.map(pingEffect));
      if (mistake !== undefined) return { ...mistake, named: unanswered.map((ping) => ping.requestedIn) };
      if (timerSetIn !== undefined || unanswered.length === 0) return undefined;
      return despite('did not set its timer again', unanswered);
    },
  },
  {
    id: 'nothing-else',
    requirement: '1.61',
    hint: 'Check the type of each request and message.',
    check(step, node) {
      const { event, effects } = step;
      if (receivedPing(event) !== undefined) return undefined;
      const maySend = event.type === 'timer' || requestedPing(step, node) !== undefined;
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
      const first = key === undefined ? undefined : received.find((one) => receivedPing(one.event) === key);
      if (key === undefined || first === undefined) return compareDeliveries(event, effects);
      const effect = effects.findIndex(({ type }) => type === 'emit');
      const [sender, number] = key.split(' ');
      return effect < 0
        ? undefined
        : { text: `delivered ping ${number} of node ${sender} again`, effect, named: [first] };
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
      const { unanswered, timerSetIn } = afterStep(node, step);
      const isRunning = node.unanswered.length > 0 && event.type !== 'timer';
      for (const [effect, one] of effects.entries()) {
        if (one.type !== 'setTimer') continue;
        const timer = `the timer ${formatValue(one.name)} to ${one.ms} ms`;
        if (one.name !== RETRANSMIT || one.ms !== retransmitMs)
          return {
            text: `set ${timer}; expected "${RETRANSMIT}" and ${retransmitMs} ms`,
            effect,
            field: one.name === RETRANSMIT ? 'ms' : undefined,
          };
        if (unanswered.length === 0) return { text: `set ${timer}, but no ping is unanswered`, effect };
        if (isRunning)
          return { text: `set ${timer} again before it fired`, effect, named: [node.timerSetIn] };
      }
      if (unanswered.length === 0 || timerSetIn !== undefined) return undefined;
      return despite('has no timer', unanswered);
    },
  };
}

/** Describes something that is wrong while these pings are unanswered. */
function despite(what: string, unanswered: readonly Ping[]): NodeMistake {
  const pings = unanswered.map((ping) => formatEffect(pingEffect(ping))).join(', ');
  return { text: `${what}, but ${pings} is unanswered`, named: unanswered.map((ping) => ping.requestedIn) };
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
function compare(
  effects: readonly Effect[],
  type: 'send' | 'emit',
  expected: readonly Effect[],
): NodeMistake | undefined {
  const verb = type === 'send' ? 'sent' : 'emitted';
  const missing = expected.map(formatEffect);
  for (const [effect, one] of effects.entries()) {
    if (one.type !== type) continue;
    const text = formatEffect(one);
    const index = missing.indexOf(text);
    if (index < 0) {
      const absent = expected.filter((due) => !effects.map(formatEffect).includes(formatEffect(due)));
      const field = absent.map((due) => differingField(one, due)).find((name) => name !== undefined);
      return { text: `${verb} ${text}; expected ${missing.join(', ') || 'nothing'}`, effect, field };
    }
    missing.splice(index, 1);
  }
  if (missing.length === 0) return undefined;
  return { text: `did not ${type} ${missing.join(', ')}`, due: messageIn(expected[0])?.type };
}

/** Returns the first field in which an effect differs from an expected one with the same receiver. */
function differingField(actual: Effect, expected: Effect): string | undefined {
  if (actual.type === 'send' && expected.type === 'send' && actual.to !== expected.to) return undefined;
  const message = messageIn(actual);
  return Object.entries(messageIn(expected) ?? {}).find(([name, value]) => message?.[name] !== value)?.[0];
}

function messageIn(effect: Effect | undefined): Message | undefined {
  if (effect?.type === 'send') return effect.message;
  return effect?.type === 'emit' ? effect.indication : undefined;
}
