import {
  checkLinearizability,
  type Message,
  type Monitor,
  type ObservedStep,
  type Violation,
} from 'harness/author';
import { replicatedBank } from './bank-model.ts';
import { formatRequestId } from './format-order.ts';
import { LINEARIZABILITY } from './guarantees.ts';
import { Ledger } from './ledger.ts';
import type { Value } from './types.ts';
import { isSameValue, isValue } from './values.ts';

const TYPES: readonly string[] = ['deposit', 'withdrawal', 'transfer', 'balance', 'reconfigure'];
/** The console waits during the search. */
const BUDGET = 200_000;

/**
 * Judges each answer to a `balance` in a cluster, by whether the requests and answers so far are linearizable.
 * The order of the steps stands for their times, because the clocks of processes can differ.
 */
export class FreshReads extends Ledger implements Monitor {
  private stepCount = 0;
  private readonly sent = new Map<string, Value>();
  /** A user can type any JSON. After an unknown transaction, or two with one id, no balance is known to be wrong. */
  private isUnspecified = false;

  constructor(private readonly requirement: string) {
    super(LINEARIZABILITY, { one: 'slot', many: 'slots' });
  }

  step(observed: ObservedStep): Violation | undefined {
    const step = { ...observed, time: ++this.stepCount };
    if (step.event.type === 'request') this.noteRequest(step.event.request, step.time);
    let hasRead = false;
    for (const effect of step.effects) {
      if (effect.type !== 'emit' || effect.indication.type !== 'reply') continue;
      this.addReply(effect.indication, { step, effect });
      hasRead ||= this.sent.get(idOf(effect.indication))?.transaction.type === 'balance';
    }
    return hasRead && !this.isUnspecified ? this.wrongRead() : undefined;
  }

  private noteRequest(request: Message, time: number): void {
    const val: unknown = { ...request, noop: false };
    const earlier = this.sent.get(idOf(request)) ?? val;
    if (isValue(val) && TYPES.includes(val.transaction.type) && isSameValue(earlier, val)) {
      this.sent.set(idOf(request), val);
      this.addRequest(request, time);
    } else this.isUnspecified = true;
  }

  private wrongRead(): Violation | undefined {
    const { history, requirement } = this;
    const result = checkLinearizability(replicatedBank, history, { budget: BUDGET });
    if (result.verdict !== 'illegal') return undefined;
    const { input, output, return: time } = result.blocked;
    if (time !== this.stepCount || input.transaction.type !== 'balance' || !output?.ok) return undefined;
    const hasOpenWrites = history.some((one) => !one.output && one.input.transaction.type !== 'balance');
    const expected = `${hasOpenWrites ? 'for example ' : ''}${result.state.get(input.account) ?? 0}`;
    const text = `answered that ${input.account} has ${output.balance}; expected ${expected} (${requirement})`;
    return { rule: 'fresh-read', text, handlers: [], requirement };
  }
}

function idOf({ clientId, clientSeq }: Message): string {
  return formatRequestId(clientId, clientSeq);
}
