/** What the clients of a replicated bank must reach in random runs. The audit counts how often they do. */
import type { Message, NodeId, ObservedStep, Situation } from 'harness/author';
import { fieldsOf } from './values.ts';

/** More than a small table holds. */
const MANY_CLIENTS = 100;

/** The requirements of a lab's handout about repeated requests, older ones, and reads. */
export type BankRequirements = Readonly<Record<'repeat' | 'older' | 'read', string>>;

/** Who answered a request first, and how many clients had been answered by then. */
interface Answer {
  readonly node: NodeId;
  readonly clientCount: number;
  readonly crashCount: number;
}

/** The answers of one run so far. */
class Answers {
  readonly first = new Map<string, Answer>();
  readonly latest = new Map<unknown, number>();
  readonly crashCounts = new Map<NodeId, number>();
  /** In the order of their last new answer. */
  readonly nodes: NodeId[] = [];

  add(step: ObservedStep): void {
    const { node } = step;
    const crashCount = this.crashCounts.get(node) ?? 0;
    if (step.event.type === 'crash') this.crashCounts.set(node, crashCount + 1);
    for (const reply of emitted(step, 'reply')) {
      if (this.first.has(nameOf(reply))) continue;
      this.latest.set(reply.clientId, Number(reply.clientSeq));
      this.first.set(nameOf(reply), { node, clientCount: this.latest.size, crashCount });
      if (this.nodes.at(-1) !== node) this.nodes.push(node);
    }
  }
}

export function bankSituations({ repeat, older, read }: BankRequirements): readonly Situation[] {
  const onRequest = (
    requirement: string,
    title: string,
    test: (request: Message, node: NodeId, answers: Answers) => boolean,
  ): Situation => {
    const answers = new Answers();
    const isReachedBy = (step: ObservedStep): boolean => {
      const isReached = step.event.type === 'request' && test(step.event.request, step.node, answers);
      answers.add(step);
      return isReached;
    };
    return { requirement, title, isReachedBy };
  };
  const onRepeat = (
    title: string,
    test: (first: Answer, node: NodeId, answers: Answers) => boolean,
  ): Situation =>
    onRequest(repeat, title, (request, node, answers) => {
      const first = answers.first.get(nameOf(request));
      return (
        first !== undefined &&
        answers.latest.get(request.clientId) === request.clientSeq &&
        test(first, node, answers)
      );
    });
  return [
    onRepeat('an answered request is repeated at another node', (first, node) => first.node !== node),
    onRepeat(
      'an answered request is repeated after a crash',
      (first, node, { crashCounts }) =>
        first.node === node && (crashCounts.get(node) ?? 0) > first.crashCount,
    ),
    onRepeat(
      `an answered request is repeated after ${MANY_CLIENTS} other clients`,
      (first, _, { latest }) => latest.size - first.clientCount >= MANY_CLIENTS,
    ),
    { requirement: repeat, title: 'a request is in the log twice', isReachedBy: appliedTwice() },
    onRequest(
      older,
      'a request arrives after the answer to a later one',
      ({ clientId, clientSeq }, _, { latest }) => Number(clientSeq) < (latest.get(clientId) ?? 0),
    ),
    onRequest(
      read,
      'a read reaches a node that answered before another one did',
      ({ transaction }, node, { nodes }) =>
        fieldsOf(transaction).type === 'balance' && nodes.includes(node) && nodes.at(-1) !== node,
    ),
  ];
}

function appliedTwice(): Situation['isReachedBy'] {
  const places = new Map<string, unknown>();
  return (step) =>
    emitted(step, 'apply').some(({ slot, index = slot, val, command = val }) => {
      const request = fieldsOf(command);
      if (request.noop === true || request.clientId === undefined) return false;
      if (!places.has(nameOf(request))) places.set(nameOf(request), index);
      return places.get(nameOf(request)) !== index;
    });
}

export function emitted({ effects, done }: ObservedStep, type: string): readonly Message[] {
  return effects
    .slice(0, done)
    .flatMap((one) => (one.type === 'emit' && one.indication.type === type ? [one.indication] : []));
}

function nameOf({ clientId, clientSeq }: Readonly<Record<string, unknown>>): string {
  return `${clientId}/${clientSeq}`;
}
