/** Steps of replicas, written by hand, for the tests of Lab 5's rules. */
import type { Effect, Env, Message, NodeEvent, NodeId, Violation } from 'harness/author';
import { expect } from 'vitest';
import { deposit } from '../../../labs/bank-common/transactions.ts';
import { request } from '../../../labs/lab5-multipaxos/checks/interface.ts';
import { multiPaxosRules } from '../../../labs/lab5-multipaxos/checks/rules.ts';
import { Leaders } from '../../../labs/lab5-multipaxos/checks/support/leaders.ts';
import { ScriptedElection } from '../../../labs/paxos-common/scripted-elections.ts';

export const START = { type: 'start', again: false } as const;
export const TICK = { type: 'timer', name: 'tick' } as const;
export const SYNC: Effect = { type: 'sync' };
export const put = (key: string): Effect => ({ type: 'put', key, value: 1 });
export const send = (to: NodeId, message: Message): Effect => ({ type: 'send', to, message });
export const emit = (indication: Message): Effect => ({ type: 'emit', indication });
export const deliver = (from: NodeId, message: Message): NodeEvent => ({ type: 'deliver', from, message });
export const apply = (slot: number, val: Message[string], balance?: number): Effect =>
  emit({
    type: 'apply',
    slot,
    val,
    ...(balance === undefined ? {} : { result: { ok: true, balance, reason: '' } }),
  });
export const first = request(100, 1, 'a', deposit(1));
export const second = request(100, 2, 'a', deposit(1));
export const other = request(101, 1, 'a', deposit(1));

/** Three replicas, of which node 2 leads. `step` returns the broken rule. */
export class Run {
  time = 0;
  readonly violations: Violation[] = [];
  private leader = 2;
  private readonly election = new ScriptedElection({ setTimer() {} } as unknown as Env, () => this.leader, 1);
  private readonly leaders = new Leaders(this.election, { lastRequested: 0 });
  private readonly rules = multiPaxosRules({
    nodes: [0, 1, 2],
    replicas: [0, 1, 2],
    leadersOf: () => this.leaders,
    ms: 100,
  });

  step(node: NodeId, event: NodeEvent, effects: readonly Effect[] = [], done = effects.length) {
    const violation = this.rules.step({ node, time: this.time, event, effects, done });
    if (violation !== undefined) this.violations.push(violation);
    return violation?.rule;
  }

  /** Lets the time for a step pass, and returns the broken rules. */
  wait(node: NodeId) {
    return [1, 2, 3, 4].flatMap(() => {
      this.time += 100;
      return this.step(node, TICK) ?? [];
    });
  }

  lead(): void {
    this.step(2, START, [send(0, { type: 'prepare', from: 2, slot: 1, crnd: 2 })]);
  }

  trust(leader: NodeId): void {
    this.leader = leader;
    this.election.onTimer('timeout');
  }

  ask(clientSeq: number) {
    const { clientId, account, transaction } = first;
    const message = { type: 'request', clientId, clientSeq, account, transaction };
    return this.step(2, { type: 'request', client: clientId, request: message });
  }

  /** Nodes 0 and 1 accept a value. */
  decide(slot: number, val: typeof first): void {
    const accept = { from: 2, slot, rnd: 2, val };
    for (const from of [0, 1]) {
      const learn = send(2, { type: 'learn', ...accept, from });
      const broken = this.step(from, deliver(2, { type: 'accept', ...accept }), [put('slot'), SYNC, learn]);
      expect(broken).toBeUndefined();
    }
  }
}
