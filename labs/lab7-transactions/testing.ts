/** For your own tests: see docs/for-students/own-tests.md. */
import { adversaryOf, type NodeId, type Scenario, type Schedule, scenariosOf } from 'harness/author';
import { type Lab7, MS } from './checks/interface.ts';
import { Bank } from './checks/runs.ts';
import type { Input, Output } from './checks/support/requests.ts';

export { expect } from 'harness/author';
export { move, read, transfer } from './checks/support/requests.ts';
export const scenario = scenariosOf<Lab7>('bank');
export const withAdversary = adversaryOf(MS, ['late-requests']);

export interface Run extends Scenario {
  /** Starts a client that sends these requests one after the other. It begins at node 0, and retries at the next node. */
  client(...inputs: readonly Input[]): { results(): readonly Output[] };
  /** Delivers a new client's request to one server now. The client repeats it only in `expectProgress`. */
  ask(server: NodeId, input: Input): void;
  /** Delivers a late copy of each request so far to one server. */
  repeatRequests(server: NodeId): void;
  /** Runs until all clients have their answers, and then reads their accounts. */
  expectProgress(): void;
}

/** Starts so many servers, or those of an adversary's schedule. The test fails as soon as a reply breaks a safety guarantee. */
export function simulate(nodes: number | Schedule = 3): Run {
  const bank = new Bank(nodes);
  return Object.assign(bank.run, {
    client: (...inputs: readonly Input[]) => {
      const clients = bank.clients(inputs);
      return {
        results: (): readonly Output[] => clients.history.flatMap(({ output }) => (output ? [output] : [])),
      };
    },
    ask: (server: NodeId, input: Input): void => bank.ask(server, input, 0),
    repeatRequests: (server: NodeId): void => bank.repeatRequests(server),
    expectProgress: (): void => bank.expectProgress(),
  });
}
