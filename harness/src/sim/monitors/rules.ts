import type { Monitor, ObservedStep, Violation } from './monitor.ts';

/** How a step broke a rule. */
export type Mistake = Omit<Violation, 'rule' | 'hint' | 'requirement' | 'explains' | 'alsoBroken'>;

/** A rule of an algorithm. `H` is what the run's history says about it. */
export interface Rule<H> {
  /** A short name, such as `answer-requests`. */
  readonly id: string;
  /** The requirement of the handout, such as `3.6`. */
  readonly requirement?: string;
  /**
   * The ids of the guarantees that a wrong step can lead to break; empty if it is always harmless. With this field, a wrong step is also
   * reported if its check passes.
   */
  readonly explains?: readonly string[];
  /** Where to look in the code when the rule is broken. */
  readonly hint: string;
  /** Returns the mistake if `step` breaks the rule. `history` ends before this step. */
  check(step: ObservedStep, history: H): Mistake | undefined;
}

/** Creates a function that returns the first of `rules` that a step breaks, for monitors that `ruleMonitor` doesn't fit. */
export function ruleChecker<H>(
  rules: readonly Rule<H>[],
): (step: ObservedStep, history: H) => Violation | undefined {
  // Every step runs this loop, and reading one field of an array is faster than reading four of objects with different fields.
  const checks = rules.map(({ check }) => check);
  return (step, history) => {
    for (let i = 0; i < checks.length; i++) {
      const mistake = checks[i]?.(step, history);
      if (mistake === undefined) continue;
      const { id = '', hint = '', requirement, explains } = rules[i] ?? {};
      return {
        rule: id,
        hint,
        ...(requirement === undefined ? {} : { requirement }),
        ...(explains && { explains }),
        ...mistake,
      };
    }
    return undefined;
  };
}

/**
 * Watches a run with a table of rules. `advance` adds a step to the history after all rules have seen it, so the order of the
 * rules only decides which one names a step that breaks several.
 */
export function ruleMonitor<H>(
  history: H,
  advance: (history: H, step: ObservedStep) => void,
  rules: readonly Rule<H>[],
): Monitor {
  const findViolation = ruleChecker(rules);
  return {
    step(observed) {
      const violation = findViolation(observed, history);
      advance(history, observed);
      return violation;
    },
  };
}
