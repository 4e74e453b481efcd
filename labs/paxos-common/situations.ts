/** What the random runs of Paxos must reach, with one slot or many. The audit counts how often they do. */
import type { Message, NodeId, ObservedStep, Situation } from 'harness/author';
import { roundOf } from './messages.ts';

type Test = Situation['isReachedBy'];

/** The requirements of a lab's handout about each subject. */
export type PaxosRequirements = Readonly<
  Record<'prepare' | 'accept' | 'promise' | 'value' | 'learn' | 'sync' | 'acceptor' | 'round', string>
>;

export function paxosSituations(ids: PaxosRequirements): readonly Situation[] {
  const all: readonly (readonly [string, string, Test])[] = [
    [ids.prepare, 'a prepare arrives after a higher promise', against(answered, 'prepare', isLower)],
    [ids.accept, 'an accept arrives after a higher promise', against(answered, 'accept', isLower)],
    [
      ids.accept,
      'an accept arrives before its prepare',
      against(answered, 'accept', (rnd, known) => rnd > known.rnd),
    ],
    [ids.promise, 'a promise arrives after the next prepare', against(prepared, 'promise', isLower)],
    [ids.promise, 'a promise arrives twice', twice('promise')],
    [ids.value, 'the promises of a round report different values', differentReports()],
    [ids.learn, 'a learn arrives twice', twice('learn')],
    [ids.learn, 'learns of two rounds have the same value', sameValueInTwoRounds()],
    [ids.sync, 'a node crashes in a handler that stores', crashesWhileStoring],
    [
      ids.acceptor,
      'an accept arrives after a higher promise and a crash',
      against(answered, 'accept', (rnd, known) => known.hasCrashed && rnd < known.rnd),
    ],
    [
      ids.round,
      'a promise arrives for a round before a crash',
      against(prepared, 'promise', (rnd, known) => known.hasCrashed && rnd === known.rnd),
    ],
  ];
  return all.map(([requirement, title, isReachedBy]) => ({ requirement, title, isReachedBy }));
}

/** The highest round in which a node has sent some kind of message. */
interface Known {
  readonly rnd: number;
  readonly hasCrashed: boolean;
}

const answered = ['promise', 'learn'];
const prepared = ['prepare'];
const isLower = (rnd: number, known: Known): boolean => rnd < known.rnd;

function arriving({ event }: ObservedStep, type: string): Message | undefined {
  return event.type === 'deliver' && event.message.type === type ? event.message : undefined;
}

/** Compares the round of an arriving message with those that its receiver has sent. */
function against(sent: readonly string[], type: string, test: (rnd: number, known: Known) => boolean): Test {
  const byNode = new Map<NodeId, Known>();
  return (step) => {
    const { node, event, effects, done } = step;
    const [known, message] = [byNode.get(node), arriving(step, type)];
    if (known !== undefined && event.type === 'crash') byNode.set(node, { ...known, hasCrashed: true });
    for (const effect of effects.slice(0, done)) {
      if (effect.type !== 'send' || !sent.includes(effect.message.type)) continue;
      const rnd = roundOf(effect.message);
      if (rnd > (known?.rnd ?? -1)) byNode.set(node, { rnd, hasCrashed: false });
    }
    return known !== undefined && message !== undefined && test(roundOf(message), known);
  };
}

function twice(type: string): Test {
  const seen = new Set<string>();
  return (step) => {
    const message = arriving(step, type);
    if (message === undefined) return false;
    const { size } = seen;
    return seen.add([step.node, message.from, message.rnd, message.slot].join()).size === size;
  };
}

/** Whether a key has had two different values. */
function conflicts(): (key: readonly unknown[], value: unknown) => boolean {
  const first = new Map<string, string>();
  return (key, value) => {
    const [name, text] = [JSON.stringify(key), JSON.stringify(value)];
    if (!first.has(name)) first.set(name, text);
    return first.get(name) !== text;
  };
}

function differentReports(): Test {
  const differs = conflicts();
  return (step) => {
    const promise = arriving(step, 'promise');
    if (promise === undefined) return false;
    const reports = Array.isArray(promise.slots) ? (promise.slots as readonly Message[]) : [promise];
    return reports.some(({ slot, vrnd, vval }) => Number(vrnd) >= 0 && differs([promise.rnd, slot], vval));
  };
}

function sameValueInTwoRounds(): Test {
  const differs = conflicts();
  return (step) => {
    const learn = arriving(step, 'learn');
    return learn !== undefined && differs([step.node, learn.slot, learn.val], learn.rnd);
  };
}

function crashesWhileStoring({ effects, done }: ObservedStep): boolean {
  return done < effects.length && effects.some(({ type }) => type === 'put');
}
