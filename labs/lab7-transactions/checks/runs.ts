import {
  type Clients,
  type NodeId,
  type Scenario,
  type Schedule,
  type SentMessage,
  simulate,
} from 'harness/author';
import { PROGRESS, SAFETY } from '../guarantees.ts';
import { formatInput } from '../labels.ts';
import { accountsOf, type Lab7, MS, type Request } from './interface.ts';
import { bankRules } from './rules.ts';
import { answerOf, type Input, type Output, read } from './support/requests.ts';
import { ROUND, ScriptedClient } from './support/scripted-client.ts';
import { Tally } from './support/tally.ts';

export type BankClients = Clients<Input, Output>;

/** In this time, servers finish what a fault has interrupted. A client's next attempt could otherwise repair the damage unseen. */
export const PAUSE = 3 * MS;
export const MAX_STEPS = 200_000;
/** The handout's limit for the next answer. */
export const PATIENCE = 100 * MS;
/** A design with numbered heartbeats has many different messages. */
const MAX_COPIES = 200;

/** A simulated bank and its clients. The run fails at the first reply that breaks a safety guarantee. */
export class Bank {
  readonly run: Scenario;
  readonly tally = new Tally();
  readonly #clients: BankClients[] = [];
  readonly #scriptedClients: ScriptedClient[] = [];
  #nextId = 100;

  constructor(nodes: number | Schedule = 3, maxSteps: number = MAX_STEPS) {
    this.run = simulate<Lab7>({
      ...(typeof nodes === 'number' ? { nodes } : { schedule: nodes }),
      node: (student, env) => new student.Server(env, MS),
      guarantees: SAFETY,
      monitors: [this.tally],
      explainers: [bankRules(typeof nodes === 'number' ? nodes : nodes.nodes)],
      shownSteps: 40,
      maxSteps,
    });
    this.run.start();
  }

  /** Starts a client for each list of inputs. The first one begins at node 0, the second at node 1, and so on. */
  clients(...lists: readonly (readonly Input[])[]): BankClients {
    this.#nextId += lists.length;
    return this.#startClients(lists, this.#nextId - lists.length);
  }

  /** Lets a new client send these inputs, and runs until it has their answers. Other clients may still wait. */
  serve(...inputs: readonly Input[]): void {
    this.#waitFor(this.clients(inputs));
    this.run.runFor(MS / 2);
  }

  /** A client that sends only when the check says so. From `expectAnswers` on, it repeats its open request by itself. */
  scriptedClient(id: number = this.#nextId++): ScriptedClient {
    const client = new ScriptedClient(id, this.run, this.tally);
    this.#scriptedClients.push(client);
    return client;
  }

  /** Delivers the request of a new scripted client to one server, and runs for `ms`. */
  ask(server: NodeId, input: Input, ms: number = ROUND): void {
    this.scriptedClient().ask(server, input, ms);
  }

  /** Delivers a late copy of each request. */
  repeatRequests(server: NodeId, requests: readonly Request[] = this.tally.requests): void {
    for (const request of requests) {
      this.run.request(request.clientId, server, request);
      this.run.runFor(ROUND);
    }
  }

  /** The first of the different messages so far, the oldest last: a late copy of it can undo the most. */
  oldMessages(): SentMessage[] {
    const different = new Map<string, SentMessage>();
    for (const one of this.tally.sent) {
      if (different.size === MAX_COPIES) break;
      different.set(JSON.stringify(one), one);
    }
    return [...different.values()].reverse();
  }

  /** Delivers a late copy of each message. */
  repeatMessages(messages: readonly SentMessage[]): void {
    for (const { from, to, message } of messages) {
      this.run.redeliver(from, to, message);
      this.run.runFor(MS / 4);
    }
  }

  /** Runs until all requests are answered. A scripted client that still waits pauses before it tries again. */
  expectAnswers(): void {
    if (this.#scriptedClients.some(({ openRequest }) => openRequest)) this.run.runFor(PAUSE);
    for (const { openRequest } of this.#scriptedClients)
      if (openRequest) this.#startClients([[openRequest]], openRequest.clientId, openRequest.clientSeq - 1);
    for (const clients of this.#clients) this.#waitFor(clients);
  }

  /** Like `expectAnswers`. Then it reads the requests' accounts, so that the guarantees see what became of them. */
  expectProgress(): void {
    this.expectAnswers();
    const accounts = this.tally.requests.flatMap((one) => (one.type === 'move' ? [] : accountsOf(one)));
    this.run.runFor(MS / 2);
    if (accounts.length > 0) this.serve(read(...new Set(accounts)));
  }

  /** Each answer renews the time limit. It also grows with the run, for servers that back off during a long outage. */
  #waitFor(clients: BankClients): void {
    const lastAnswer = (): number =>
      Math.max(...this.#clients.flatMap(({ history }) => history.map((one) => one.return ?? 0)));
    this.run.expectEventually(PROGRESS, () => clients.finished, {
      within: PATIENCE + this.run.time,
      every: MS / 2,
      extendedTo: () => lastAnswer() + PATIENCE,
    });
  }

  /** The clients' numbering continues after `earlierCount` requests. */
  #startClients(operations: readonly (readonly Input[])[], firstId: number, earlierCount = 0): BankClients {
    const clients = this.run.clients<Input, Output>({
      operations,
      firstId,
      request: (input, clientId, count) =>
        this.tally.addRequest({ clientId, clientSeq: earlierCount + count, ...input }),
      format: formatInput,
      answer(indication) {
        const answer = answerOf(indication);
        return answer && { ...answer, clientSeq: answer.clientSeq - earlierCount };
      },
      retryAfter: { min: ROUND, max: 2 * ROUND },
    });
    this.#clients.push(clients);
    return clients;
  }
}
