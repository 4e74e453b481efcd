import type { Guarantee, History, Message, Monitor, NodeId, ObservedStep, Operation } from 'harness/author';
import { AGREEMENT, DURABILITY, EXACTLY_ONCE, VALIDITY } from '../guarantees.ts';
import { formatResult, isSameResult, type Order } from './bank-model.ts';
import { ChosenValues } from './chosen-values.ts';
import type { Result, Value } from './interface.ts';
import { formatRequest, isSameValue, isValue, toResult } from './values.ts';

/** A request that has reached a replica. */
interface Request {
  readonly val: Value;
  readonly call: number;
  /** Its different answers. Only a read can have several. */
  readonly answers: { readonly result: Result; readonly time: number; readonly crashCount: number }[];
  /** Its first execution with a result. */
  first?: { readonly node: NodeId; readonly slot: number; readonly result: Result };
}

/**
 * Judges the safety guarantees by what clients send and get, what replicas execute, and the votes that they send. It knows no step
 * rule, and concludes nothing from a missing message, so it holds for every design.
 */
export class Outcomes implements Monitor {
  /** The highest slot that any node has executed. */
  last = 0;
  /** A replica has continued from the state of another one. */
  hasTransferredState = false;
  private broken: { readonly guarantee: Guarantee; readonly text: string } | undefined;
  /** Undefined after a request to reconfigure: from then on, only the replicas know their quorums. */
  private chosen: ChosenValues | undefined;
  private crashCount = 0;
  private readonly requests = new Map<string, Request>();
  private readonly latest = new Map<number, number>();
  /** The first execution of each slot. */
  private readonly slots = new Map<number, { readonly node: NodeId; readonly val: Value }>();
  private readonly positions = new Map<NodeId, number>();

  constructor(replicas: readonly NodeId[]) {
    this.chosen = new ChosenValues(replicas);
  }

  /** Describes the first violation of the run, if it broke this guarantee, or any. Linearizability is judged from `history`. */
  holds(guarantee?: Guarantee): true | string {
    if (this.broken === undefined) return true;
    return guarantee === undefined || this.broken.guarantee === guarantee ? this.broken.text : true;
  }

  /** The slot of the node's last `apply` or `state`. */
  executed(node: NodeId): number {
    return this.positions.get(node) ?? 0;
  }

  answerTo({ clientId, clientSeq }: Value): Result | undefined {
    return this.requests.get(`${clientId}/${clientSeq}`)?.answers[0]?.result;
  }

  /** The transactions of the bank, each from its first arrival at a replica to its answer. */
  get history(): History<Order, Result> {
    return [...this.requests].flatMap(([id, { val, call, answers }]): Operation<Order, Result>[] => {
      if (val.transaction.type === 'reconfigure') return [];
      const client = val.clientId;
      if (answers.length === 0) return [{ id, client, input: val, call }];
      return answers.map(({ result, time }, i) => ({
        id: i === 0 ? id : `${id} (answer ${i + 1})`,
        client,
        input: val,
        call,
        return: time,
        output: result,
      }));
    });
  }

  step({ node, time, event, effects, done }: ObservedStep): undefined {
    if (event.type === 'crash') this.crashCount++;
    else if (event.type === 'request') this.addRequest(event.request, time);
    let previousSlot: number | undefined;
    for (let i = 0; i < done; i++) {
      const effect = effects[i];
      if (effect === undefined) break;
      if (effect.type !== 'emit') {
        const conflict = this.chosen?.add(node, effect);
        if (conflict !== undefined) this.report(AGREEMENT, conflict);
        continue;
      }
      const { type, slot, val, result } = effect.indication;
      if (type === 'reply') this.addReply(effect.indication, time);
      if ((type !== 'apply' && type !== 'state') || typeof slot !== 'number') continue;
      if (type === 'state' && event.type === 'deliver') this.hasTransferredState = true;
      this.positions.set(node, slot);
      this.last = Math.max(this.last, slot);
      if (type !== 'apply' || !isValue(val)) continue;
      // A slot may hold a batch of requests. The first one stands for it.
      if (slot !== previousSlot) this.addSlot(node, slot, val);
      previousSlot = slot;
      if (!val.noop) this.addExecution(node, slot, val, toResult(result));
    }
    return undefined;
  }

  private addRequest({ clientId, clientSeq, account, transaction }: Message, call: number): void {
    const val = { clientId, clientSeq, noop: false, account, transaction };
    if (!isValue(val) || this.requestOf(val) !== undefined) return;
    this.requests.set(`${val.clientId}/${val.clientSeq}`, { val, call, answers: [] });
    this.latest.set(val.clientId, Math.max(val.clientSeq, this.latest.get(val.clientId) ?? 0));
    if (val.transaction.type === 'reconfigure') this.chosen = undefined;
  }

  private addReply({ clientId, clientSeq, result: given }: Message, time: number): void {
    if (typeof clientId !== 'number' || typeof clientSeq !== 'number') return;
    const request = this.requestOf({ clientId, clientSeq });
    const result = toResult(given);
    // A client that has sent a later request ignores the answer.
    if (request === undefined || result === undefined || this.latest.get(clientId) !== clientSeq) return;
    const { val, answers } = request;
    if (answers.some((answer) => isSameResult(answer.result, result))) return;
    const [first] = answers;
    if (first === undefined || val.transaction.type === 'balance') {
      answers.push({ result, time, crashCount: this.crashCount });
      return;
    }
    const both = `${formatResult(first.result)}, and then ${formatResult(result)}`;
    this.report(EXACTLY_ONCE, `${formatRequest(val)} got two different answers: ${both}`);
  }

  private addSlot(node: NodeId, slot: number, val: Value): void {
    const first = this.slots.get(slot);
    if (first === undefined) this.slots.set(slot, { node, val });
    if (first === undefined || isSameValue(first.val, val)) return;
    const [one, other] = [formatRequest(first.val), formatRequest(val)];
    const answer = this.requestOf(first.val)?.answers[0];
    if (first.node === node && answer !== undefined && answer.crashCount < this.crashCount) {
      const text = `${one} was executed in slot ${slot} and answered, but after a crash node ${node} executed ${other} there`;
      this.report(DURABILITY, text);
    } else {
      this.report(
        AGREEMENT,
        `node ${first.node} executed ${one} in slot ${slot}, and then node ${node} executed ${other} there`,
      );
    }
  }

  private addExecution(node: NodeId, slot: number, val: Value, result: Result | undefined): void {
    const request = this.requestOf(val);
    if (request === undefined || !isSameValue(request.val, val)) {
      // A replica may put entries of its own into the log, if they move no money.
      if ('amount' in val.transaction)
        this.report(
          VALIDITY,
          `node ${node} executed ${formatRequest(val)} in slot ${slot}, but no client sent this transaction`,
        );
      return;
    }
    if (result === undefined || val.transaction.type === 'balance') return;
    request.first ??= { node, slot, result };
    const { first } = request;
    if (isSameResult(first.result, result)) return;
    const both = `${formatResult(first.result)}, and then ${formatResult(result)}`;
    if (first.slot === slot) {
      const nodes = first.node === node ? `node ${node}` : `nodes ${first.node} and ${node}`;
      this.report(
        AGREEMENT,
        `${nodes} got different results for ${formatRequest(val)} in slot ${slot}: ${both}`,
      );
    } else if (first.result.ok && result.ok && this.latest.get(val.clientId) === val.clientSeq) {
      const text = `${formatRequest(val)} was executed twice, in slots ${first.slot} and ${slot}: its balance was ${both}`;
      this.report(EXACTLY_ONCE, text);
    }
  }

  private requestOf({ clientId, clientSeq }: Pick<Value, 'clientId' | 'clientSeq'>): Request | undefined {
    return this.requests.get(`${clientId}/${clientSeq}`);
  }

  private report(guarantee: Guarantee, text: string): void {
    this.broken ??= { guarantee, text };
  }
}
