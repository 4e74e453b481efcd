/** Describes a missed duty: the step to mark, and what is wrong or missing in it. */
import type { Mistake, ObservedStep, Violation } from 'harness/author';
import { PROGRESS } from '../../guarantees.ts';
import { handlerOf } from './rule.ts';

/** The requirement and the hint of each rule. */
const RULES = {
  'starts-election': [
    '6.2',
    'Each follower and candidate needs a running election timer, which counts from its last reset. Refusing a vote or an old leader must not reset it.',
  ],
  'grants-vote': ['6.3', 'A new term frees the vote, and an equal log is up-to-date enough.'],
  'takes-lead': ['6.4', 'The candidate’s own vote counts too.'],
  'sends-heartbeats': ['6.5', 'Send to all followers at once, and set the timer again each time.'],
  'answers-leader': ['6.5', 'Answer even if nothing is new: the last reply may be lost.'],
  'answers-old-term': ['6.7', 'The rejection tells the sender that its term is over.'],
  redirects: ['6.10', 'A candidate redirects clients too.'],
  applies: ['6.17', 'Each accepted message can commit several entries, even a heartbeat.'],
  'answers-snapshot': ['6.33', 'Answer even if nothing is new: the last reply may be lost.'],
} as const;

export type DutyId = keyof typeof RULES;

/** Without a `cause`, the current step is the wrong one. With a `cause` and `due`, only the cause is marked. */
export type Omission = Omit<Mistake, 'handlers'>;

export function missed(id: DutyId, step: ObservedStep, omission: Omission): Violation {
  const [requirement, hint] = RULES[id];
  const handlers = [handlerOf(omission.cause ?? step)];
  return { rule: id, requirement, hint, handlers, explains: [PROGRESS.id], ...omission };
}

/**
 * For a step after which no timer fires in time to send `due`. `resetIn` is the last step that had a reason to begin a new wait.
 *
 * - That step itself set too long a timer, or none.
 * - A later timer fired, and should have sent the message.
 * - Any other step should not have set or canceled a timer.
 */
export function blameTimer(step: ObservedStep, resetIn: ObservedStep, due: string): Omit<Omission, 'text'> {
  const { event, effects } = step;
  if (step === resetIn) {
    const effect = effects.findLastIndex(({ type }) => type === 'setTimer');
    return effect < 0 ? {} : { effect, field: 'ms' };
  }
  const named = [resetIn];
  if (event.type === 'timer') return { cause: step, due, named };
  const effect = effects.findLastIndex(({ type }) => type === 'setTimer' || type === 'cancelTimer');
  return effect < 0 ? { named } : { effect, named };
}
