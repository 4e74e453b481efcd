import {
  type Clients,
  type NodeId,
  recordSent,
  type Scenario,
  type Schedule,
  type SentMessage,
  simulate,
} from 'harness/author';
import { PROGRESS, SAFETY } from '../guarantees.ts';
import { formatId, formatInput } from '../labels.ts';
import { accountsOf, type Lab7, MS, type Request } from './interface.ts';
import { bankRules } from './rules.ts';
import { answerOf, type Input, type Output, read } from './support/requests.ts';

export type BankClients = Clients<Input, Output>;

/** Enough for a whole transaction, even if servers react as late as the handout allows. */
export const ROUND = 2 * MS;
const PATIENCE = 100 * MS;
/** A design with numbered heartbeats has many different messages. */
const MAX_COPIES = 200;

/** A simulated bank and its clients. The run fails at the first reply that breaks a safety guarantee. */
export class Bank {
  readonly run: Scenario;
  /** Each message so far, also the lost ones. */
  readonly sent: SentMessage[] = [];
  readonly #requests = new Map<string, Request>();
  readonly #clients: BankClients[] = [];
  readonly #askedOnce: Request[] = [];
  #nextId = 100;

  constructor(nodes: number | Schedule = 3) {
    this.run = simulate<Lab7>({
      ...(typeof nodes === 'number' ? { nodes } : { schedule: nodes }),
      node: (student, env) => new student.Server(env, MS),
      guarantees: SAFETY,
      monitors: [bankRules(), recordSent(this.sent)],
      shownSteps: 40,
      maxSteps: 200_000,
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

  /** Delivers a new client's request to one server, and runs for `ms`. The client doesn't repeat it before `expectAnswers`. */
  ask(server: NodeId, input: Input, ms: number = ROUND): void {
    const request = this.#request(input, this.#nextId++, 1);
    this.#askedOnce.push(request);
    this.run.request(request.clientId, server, request);
    this.run.runFor(ms);
  }

  /** Delivers a late copy of each request so far. */
  repeatRequests(server: NodeId): void {
    for (const request of [...this.#requests.values()]) {
      this.run.request(request.clientId, server, request);
      this.run.runFor(ROUND);
    }
  }

  /** Delivers a late copy of each different message, the oldest last: it can undo the most. */
  repeatMessages(sent: readonly SentMessage[] = this.sent): void {
    const different = new Map(sent.map((one) => [JSON.stringify(one), one]));
    for (const { from, to, message } of [...different.values()].slice(0, MAX_COPIES).reverse()) {
      this.run.redeliver(from, to, message);
      this.run.runFor(MS / 4);
    }
  }

  /** Runs until all requests are answered. */
  expectAnswers(): void {
    for (const request of this.#askedOnce.splice(0))
      if (!this.#isAnswered(request.clientId)) this.#startClients([[request]], request.clientId);
    for (const clients of this.#clients) this.#waitFor(clients);
  }

  /** Like `expectAnswers`. Then it reads the requests' accounts, so that the guarantees see what became of them. */
  expectProgress(): void {
    this.expectAnswers();
    const accounts = [...this.#requests.values()].flatMap((one) =>
      one.type === 'move' ? [] : accountsOf(one),
    );
    this.run.runFor(MS / 2);
    if (accounts.length > 0) this.serve(read(...new Set(accounts)));
  }

  #isAnswered(clientId: number): boolean {
    const { run } = this;
    return run.ids.some((id) => run.emitted(id).some((reply) => answerOf(reply)?.clientId === clientId));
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

  #startClients(operations: readonly (readonly Input[])[], firstId: number): BankClients {
    const clients = this.run.clients<Input, Output>({
      operations,
      firstId,
      request: (input, clientId, clientSeq) => this.#request(input, clientId, clientSeq),
      format: formatInput,
      answer: answerOf,
      retryAfter: { min: ROUND, max: 2 * ROUND },
    });
    this.#clients.push(clients);
    return clients;
  }

  #request(input: Input, clientId: number, clientSeq: number): Request {
    const request = { clientId, clientSeq, ...input };
    this.#requests.set(formatId(request), request);
    return request;
  }
}
