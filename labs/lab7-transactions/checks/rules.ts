/**
 * Rules name the first wrong step of a run that has failed. None has `explains`, so they cost no points and give no warning.
 * That is why they can assume the handout's design, and need few exceptions.
 * An adversary searches on from a wrong step, and so may find a failure sooner, unless its rule is about progress or `isPassive`.
 */
import type { Message, Monitor, NodeId, ObservedStep, Violation } from 'harness/author';
import { History, type Sent } from './rules/history.ts';
import { MESSAGE_RULES, type MessageRule, VALUE_RULES } from './rules/message-rules.ts';
import { Repeats } from './rules/repeats.ts';
import { findUnreadableReply, Replies } from './rules/replies.ts';
import { Silence } from './rules/silence.ts';
import { answerOf } from './support/requests.ts';

const handlers = ['Server.onMessage'];

/** What must be on disk before it leaves a server, and the requirement that says so. */
const PROMISES = new Map([
  ['yes', '7.12'],
  ['commit', '7.13'],
  ['reply', '7.13'],
  ['prepare', '7.14'],
  ['install', '7.19'],
  ['installed', '7.19'],
]);

/** The step was cut short by a crash, after a promise and before its first sync. */
function findEarlyPromise({ effects, done }: ObservedStep): Violation | undefined {
  if (done === effects.length || effects.findIndex(({ type }) => type === 'sync') < done) return undefined;
  for (const [effect, one] of effects.slice(0, done).entries()) {
    const { type } = one.type === 'send' ? one.message : one.type === 'emit' ? one.indication : one;
    const requirement = PROMISES.get(type);
    if (requirement === undefined) continue;
    const text = `sent its ${type} before its sync, and crashed in between`;
    const hint = 'Put, sync, and only then send.';
    return { rule: 'syncs-first', requirement, text, hint, handlers, effect, isUnstored: true };
  }
  return undefined;
}

function findWrongMessage(
  rules: readonly MessageRule[],
  sent: Sent,
  effect: number,
  history: History,
): Violation | undefined {
  const transaction = 'tx' in sent.message && history.transactions.get(sent.message.tx);
  if (!transaction) return undefined;
  for (const { rule, requirement, hint, check } of rules) {
    const finding = check(sent, transaction, history);
    if (finding === undefined) continue;
    // If something is `due`, the message only shows that it is missing.
    return { rule, requirement, hint, handlers, ...(!finding.due && { effect }), ...finding };
  }
  return undefined;
}

/** Most steps of a long run are timers that only set the next one. */
function isIdle({ event, effects }: ObservedStep): boolean {
  return event.type === 'timer' && effects.length === 1 && effects[0]?.type === 'setTimer';
}

/** Each run needs a new monitor. */
export function bankRules(serverCount: number): Monitor {
  const nodes: readonly NodeId[] = Array.from({ length: serverCount }, (_, id) => id);
  const history = new History();
  const silence = new Silence(history, nodes);
  const repeats = new Repeats(history, nodes);
  const replies = new Replies(history);
  const clientOf = (indication: unknown): number | undefined => answerOf(indication as Message)?.clientId;
  let hasWrongStep = false;
  return {
    step(step) {
      if (step.event.type === 'timer') history.timers.set(step.node, step);
      if (isIdle(step)) return undefined;
      let violation = findEarlyPromise(step) ?? findUnreadableReply(step);
      let wrongValue = replies.findWrong(step);
      history.add(step, (sent, effect) => {
        violation ??= findWrongMessage(MESSAGE_RULES, sent, effect, history);
        wrongValue ??= findWrongMessage(VALUE_RULES, sent, effect, history);
      });
      if (!hasWrongStep && wrongValue) violation ??= { ...wrongValue, isPassive: true };
      hasWrongStep ||= violation !== undefined && !violation.liveness;
      // Each of these must see every step.
      const stalls = [
        silence.check(step),
        repeats.check(step),
        replies.findMissing(step),
        replies.findEarly(step),
      ];
      return violation ?? stalls.find((one) => one !== undefined);
    },
    view: {
      clientOf,
      isProgress: (indication) => clientOf(indication) !== undefined,
      statusOf: (node) => history.formatLocks(node),
    },
  };
}
