import type { Message, Mistake, NodeId, ObservedStep, Rule } from 'harness/author';
import type { RaftMessage } from '../interface.ts';
import type { History, NodeFacts } from './history.ts';

/** One effect of a step: a message of the handout with its receiver, or an indication. The history ends before it. */
export interface Act {
  readonly step: ObservedStep;
  /** Its index among the step's effects. */
  readonly effect: number;
  readonly node: NodeFacts;
  readonly history: History;
  /** Anything that was sent. */
  readonly sent: Message | undefined;
  readonly message: RaftMessage | undefined;
  readonly to: NodeId | undefined;
  readonly indication: Message | undefined;
}

/** A rule of Figure 2, for single effects: one step can confirm entries, apply them and answer a client. */
export interface RaftRule extends Rule<Act> {
  /** The types of the messages and indications that can break it. By default, it sees all. */
  readonly on?: readonly string[];
  /** Only checks from the stage of persistence on watch it. */
  readonly needsDisk?: true;
}

/** A mistake whose `handlers` and `effect` are by default those of the act. */
export type Details = Pick<Mistake, 'text'> & Partial<Mistake>;

const HANDLERS = { start: 'onStart', deliver: 'onMessage', timer: 'onTimer', request: 'onRequest' };

export function handlerOf({ event }: ObservedStep): string {
  return `Replica.${Reflect.get(HANDLERS, event.type) ?? 'onTimer'}`;
}

/** If the effect is wrong, it returns a text that follows "node 1", alone or with details. */
type ActCheck = (act: Act) => string | Details | undefined;

/** Creates the `check` of a rule with this place in Figure 2. */
export function figure2(place: string, check: ActCheck): RaftRule['check'] {
  return checkOf(check, ` (Figure 2, ${place})`);
}

/** Creates the `check` of a rule. It has no `source` if several mistakes look the same from outside. */
export function checkOf(check: ActCheck, source = ''): RaftRule['check'] {
  return (step, act) => {
    const found = check(act);
    if (found === undefined) return undefined;
    const handlers = [handlerOf(step)];
    const mistake: Details = typeof found === 'string' ? { text: found } : found;
    // The source belongs to the rule's own requirement.
    const text = mistake.quotes === undefined ? mistake.text + source : mistake.text;
    return { handlers, effect: act.effect, ...mistake, text };
  };
}

/** A node contradicts what it sent before a crash. The report shows the crash, but doesn't claim that it is the cause. */
export function forgotten(
  { crashedIn }: NodeFacts,
  { text, field, contradicts, named = [] }: Details,
): Details {
  return {
    text,
    handlers: ['Replica.onStart'],
    field,
    contradicts,
    named: [...named, crashedIn],
    isAcrossCrash: true,
  };
}

/** Says why something that a node relies on is not on its disk. */
export function unstored({ node, step }: Pick<Act, 'node' | 'step'>, deed: string): Details {
  return node.hasUnsyncedPut || step.effects.some(({ type }) => type === 'put')
    ? { text: `${deed} before it synced`, isUnstored: true }
    : { text: `${deed} without putting it into the storage`, isUnstored: true };
}
