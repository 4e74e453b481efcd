/** What the wrong step of a run depends on. */
import { isUnsafe } from '../run/failure.ts';
import { typeOf } from '../sim/traces/causal-past.ts';
import type { Use } from './flow.ts';
import type { Followed } from './observe.ts';
import type { Site } from './sites.ts';
import { hasThrown as isError } from './trials.ts';

/** A statement that is further away explains nothing. */
const MAX_DISTANCE = 8;

type Line = Pick<Site, 'path' | 'line'>;

export class Slice {
  /** By site: how many statements are between it and the wrong step. */
  readonly distances = new Map<Site, number>();
  /** The nearest first. */
  readonly #reached = new Set<Use>();
  readonly #uses: readonly Use[];

  /** A stall has no wrong step. `exit` takes its place: the statement at which a handler gave up. */
  constructor({ uses, steps, failure, reported }: Followed, exit?: Use) {
    const { run, history, guarantee } = failure;
    const hasThrown = isError({ failure });
    const violation = run?.firstViolation && reported?.findings.causeOf({ guarantee, hasThrown });
    // A history is wrong as a whole.
    const endsWrong = run === undefined || hasThrown || (isUnsafe(failure) && history === undefined);
    const wrongSteps = violation
      ? [violation.step, violation.causeStep]
      : [endsWrong ? uses.at(-1)?.step : exit?.step];
    this.#uses = uses.filter(({ step }) => step <= (wrongSteps[0] ?? step));
    const wrong = uses.filter(({ step }) => wrongSteps.includes(step));
    const sends = uses.filter(({ sent }) => sent !== undefined);
    const sourcesOf = ({ sources, step }: Use): Use[] => {
      const event = steps[step - 1]?.event;
      // Each statement of a handler depends on its message.
      return event?.type === 'deliver'
        ? [
            ...sources,
            ...sends.filter((one) => one.step === event.send && one.sent === typeOf(event.message)),
          ]
        : [...sources];
    };
    const last = wrong.at(-1);
    let layer = exit ? [exit] : wrong.filter((use) => use === last || (use.hasEffect && !hasThrown));
    for (let distance = 0; distance <= MAX_DISTANCE; distance++) {
      // A caller is as near as the helper that it calls.
      layer = [...new Set(layer.flatMap(withCallers))].filter((use) => !this.#reached.has(use));
      for (const use of layer) {
        this.#reached.add(use);
        for (const site of [use.site, ...use.values.keys()])
          if (!this.distances.has(site)) this.distances.set(site, distance);
      }
      layer = [...layer.flatMap(sourcesOf), ...(distance === 1 && !hasThrown ? wrong : [])];
    }
  }

  /** The execution of a line that is nearest to the wrong step. */
  useAt({ path, line }: Line): Use | undefined {
    const isThere = ({ site, values }: Use): boolean =>
      !site.isEntry && [site, ...values.keys()].some((one) => one.path === path && one.line === line);
    return [...this.#reached].find(isThere) ?? this.#uses.findLast(isThere);
  }
}

export function withCallers(use: Use): Use[] {
  return use.caller === undefined ? [use] : [use, ...withCallers(use.caller)];
}
