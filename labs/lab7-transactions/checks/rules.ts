/**
 * Rules name the first wrong step of a run that has failed. None has `explains`, so they cost no points and give no warning.
 * That is why they can assume the handout's design, and need few exceptions.
 */
import { formatValue, type Message, type Monitor, type ObservedStep, type Violation } from 'harness/author';
import { History } from './rules/history.ts';
import { MESSAGE_RULES } from './rules/message-rules.ts';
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

function findUnreadableReply({ effects }: ObservedStep): Violation | undefined {
  for (let effect = 0; effect < effects.length; effect++) {
    const one = effects[effect];
    if (one?.type !== 'emit' || one.indication.type !== 'reply' || answerOf(one.indication)) continue;
    const text = `emitted ${formatValue(one.indication)}, which no client can read`;
    const hint = 'Compare it with the type Reply in messages.ts.';
    return { rule: 'reply-form', requirement: '7.3', text, hint, handlers, effect };
  }
  return undefined;
}

/** Most steps of a long run are timers that only set the next one. */
function isIdle({ event, effects }: ObservedStep): boolean {
  return event.type === 'timer' && effects.length === 1 && effects[0]?.type === 'setTimer';
}

/** Each run needs a new monitor. */
export function bankRules(): Monitor {
  const history = new History();
  const silence = new Silence();
  const clientOf = (indication: unknown): number | undefined => answerOf(indication as Message)?.clientId;
  return {
    step(step) {
      if (isIdle(step)) return undefined;
      let violation = findEarlyPromise(step) ?? findUnreadableReply(step);
      history.add(step, (sent, effect) => {
        const transaction = 'tx' in sent.message && history.transactions.get(sent.message.tx);
        if (!transaction) return;
        for (const { rule, requirement, hint, check } of MESSAGE_RULES) {
          const finding = check(sent, transaction, history);
          if (finding !== undefined) violation ??= { rule, requirement, hint, handlers, effect, ...finding };
        }
      });
      const silent = silence.check(step, history);
      return violation ?? silent;
    },
    view: {
      clientOf,
      isProgress: (indication) => clientOf(indication) !== undefined,
      statusOf: (node) => history.formatLocks(node),
    },
  };
}
