import type { CheckedGuarantee, FactObserver } from '../explore/checked-guarantee.ts';
import { keyOf } from '../explore/interner.ts';
import type { Step } from '../explore/step.ts';
import type { Guarantee } from '../node/guarantee.ts';
import type { NodeId } from '../node/node.ts';
import type { Monitor, ObservedStep } from '../sim/monitor.ts';

/** The facts of one observer. `all` is replaced when it changes. */
class Facts {
  all: readonly unknown[];
  readonly #keys = new Set<string>();

  constructor(readonly observer: FactObserver<unknown>) {
    this.all = 'start' in observer ? observer.start : [];
  }

  add(step: Step): void {
    if ('start' in this.observer) {
      this.all = this.observer.next(this.all, step);
      return;
    }
    for (const item of this.observer.itemsOf(step)) {
      const key = keyOf(item);
      if (this.#keys.has(key)) continue;
      this.all = this.all.concat([item]);
      this.#keys.add(key);
    }
  }
}

const NO_NODES: readonly NodeId[] = [];

type Verdict = (up: readonly NodeId[], all: readonly NodeId[]) => true | string;

/** Runs the observers of guarantees on the steps of a simulated run, as the model checker does on its own. */
export class GuaranteeMonitor implements Monitor {
  readonly #facts: Facts[] = [];
  readonly #verdicts = new Map<string, readonly Verdict[]>();

  constructor(guarantees: readonly CheckedGuarantee[]) {
    for (const guarantee of guarantees) {
      let facts = this.#facts.find(({ observer }) => observer.name === guarantee.observer.name);
      if (facts === undefined) {
        facts = new Facts(guarantee.observer);
        this.#facts.push(facts);
      }
      const others = this.#verdicts.get(guarantee.id) ?? [];
      this.#verdicts.set(guarantee.id, [...others, verdictOf(guarantee, facts)]);
    }
  }

  step({ node, event, effects, done }: ObservedStep): undefined {
    const step = { node, event, effects: done < effects.length ? effects.slice(0, done) : effects };
    for (const facts of this.#facts) facts.add(step);
    return undefined;
  }

  /** Returns `true`, or what is wrong. Only a guarantee of progress needs the nodes. */
  holds({ id }: Guarantee, up: readonly NodeId[] = NO_NODES, all: readonly NodeId[] = up): true | string {
    const verdicts = this.#verdicts.get(id);
    if (verdicts === undefined) throw new Error(`the run doesn't watch "${id}": add it to \`guarantees\``);
    for (const verdict of verdicts) {
      const outcome = verdict(up, all);
      if (outcome !== true) return outcome;
    }
    return true;
  }
}

function verdictOf(guarantee: CheckedGuarantee, facts: Facts): Verdict {
  if (guarantee.kind === 'progress') return (up, all) => guarantee.holds(facts.all, up, all);
  // Most steps add no fact, so the last verdict still applies.
  let judged: readonly unknown[] | undefined;
  let verdict: true | string = true;
  return () => {
    if (judged !== facts.all) verdict = guarantee.holds(facts.all);
    judged = facts.all;
    return verdict;
  };
}
