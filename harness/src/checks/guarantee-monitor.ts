/** Judges guarantees during a simulated run, and finds the steps that show a violation. */
import {
  type CheckedGuarantee,
  type Explained,
  eventsBehind,
  type FactObserver,
  type SafetyGuarantee,
} from '../explore/checked-guarantee.ts';
import { keyOf } from '../explore/tables/interner.ts';
import type { Step } from '../explore/worlds/step.ts';
import type { Guarantee } from '../node/guarantee.ts';
import type { NodeId } from '../node/node.ts';
import type { Monitor, ObservedStep, Witness } from '../sim/monitors/monitor.ts';

/** The facts of one observer. `all` is replaced when it changes. */
class Facts {
  all: readonly unknown[];
  readonly #keys = new Set<string>();
  /** The step that added each fact. */
  readonly #origins = new Map<unknown, ObservedStep>();
  #explained:
    | { guarantee: SafetyGuarantee; all: readonly unknown[]; result: Explained<unknown> | undefined }
    | undefined;

  constructor(readonly observer: FactObserver<unknown>) {
    this.all = 'start' in observer ? observer.start : [];
  }

  add(step: Step, observed: ObservedStep): void {
    if ('start' in this.observer) {
      const before = this.all;
      this.all = this.observer.next(before, step);
      if (this.all === before) return;
      const events = eventsBehind(this.all);
      for (const fact of events ? this.all.concat(events) : this.all)
        if (!this.#origins.has(fact)) this.#origins.set(fact, observed);
      return;
    }
    for (const item of this.observer.itemsOf(step)) {
      const key = keyOf(item);
      if (this.#keys.has(key)) continue;
      this.all = this.all.concat([item]);
      this.#keys.add(key);
      this.#origins.set(item, observed);
    }
  }

  explained(guarantee: SafetyGuarantee): Explained<unknown> | undefined {
    if (this.#explained?.guarantee !== guarantee || this.#explained.all !== this.all)
      this.#explained = { guarantee, all: this.all, result: guarantee.explain?.(this.all) };
    return this.#explained.result;
  }

  /** The steps that added the facts that a guarantee names, or else the fewest with which it is still broken in the same way. */
  witnesses(guarantee: SafetyGuarantee): readonly Witness[] {
    let needed = this.all;
    const verdict = guarantee.holds(needed);
    if (verdict === true) return [];
    const named = this.explained(guarantee)?.facts.flatMap(({ fact, isEffect, mark }) => {
      const step = this.#origins.get(fact);
      return step === undefined ? [] : { step, effect: step.effects.find(isEffect), mark };
    });
    if (named !== undefined) return named;
    for (let size = needed.length >> 1 || 1; size > 0; size >>= 1) {
      for (let start = 0; start < needed.length; ) {
        const others = needed.toSpliced(start, size);
        if (guarantee.holds(others) === verdict) needed = others;
        else start += size;
      }
    }
    return needed.flatMap((fact) => this.#origins.get(fact) ?? []).map((step) => ({ step }));
  }
}

const NO_NODES: readonly NodeId[] = [];

type Verdict = (up: readonly NodeId[], all: readonly NodeId[]) => true | string;

/** Runs the observers of guarantees on the steps of a simulated run, as the model checker does on its own. */
export class GuaranteeMonitor implements Monitor {
  readonly #facts: Facts[] = [];
  readonly #verdicts = new Map<string, readonly Verdict[]>();
  readonly #guarantees: readonly CheckedGuarantee[];

  constructor(guarantees: readonly CheckedGuarantee[]) {
    this.#guarantees = guarantees;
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

  step(observed: ObservedStep): undefined {
    const { node, event, effects, done } = observed;
    const step = { node, event, effects: done < effects.length ? effects.slice(0, done) : effects };
    for (const facts of this.#facts) facts.add(step, observed);
    return undefined;
  }

  witnesses(id: string): readonly Witness[] {
    return this.#safety(id).flatMap(({ guarantee, facts }) => facts.witnesses(guarantee));
  }

  explanation(id: string): string | undefined {
    const broken = this.#safety(id).find(({ guarantee, facts }) => guarantee.holds(facts.all) !== true);
    return broken?.facts.explained(broken.guarantee)?.text;
  }

  #safety(id: string): readonly { guarantee: SafetyGuarantee; facts: Facts }[] {
    return this.#guarantees.flatMap((guarantee) => {
      const facts = this.#facts.find(({ observer }) => observer.name === guarantee.observer.name);
      return facts && guarantee.id === id && guarantee.kind === 'safety' ? { guarantee, facts } : [];
    });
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
  if (guarantee.kind === 'progress') return (up, nodes) => guarantee.holds(facts.all, up, nodes);
  // Most steps add no fact, so the last verdict still applies.
  let judged: readonly unknown[] | undefined;
  let verdict: true | string = true;
  return () => {
    if (judged !== facts.all) verdict = guarantee.holds(facts.all);
    judged = facts.all;
    return verdict;
  };
}
