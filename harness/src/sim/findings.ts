import type { BrokenGuarantee } from '../node/guarantee.ts';
import type { Simulation } from './engine/simulation.ts';
import type { Topic } from './engine/topic.ts';
import type { Adversary } from './faults/adversary.ts';
import { canBreak, type FirstViolation } from './monitors/monitor-set.ts';

/** How a run failed. */
export interface Ending {
  readonly guarantee?: BrokenGuarantee | undefined;
  /** The submission threw at a known line. */
  readonly hasThrown?: boolean;
  /** Its messages went back and forth without progress. */
  readonly isLoop?: boolean;
  /** What the failure is about, if the error tells. Absent if the run passed. */
  readonly topic?: Topic | undefined;
}

/** A wrong step after which an adversary, or further reigns, may be able to break a safety guarantee. */
export interface Lead {
  readonly rule: string;
  readonly step: number;
  /** For how long the adversary had acted, in ms. */
  readonly elapsed: number;
  /** The index of its reign. */
  readonly reign: number;
}

/** Relates the wrong steps of a simulation to its outcome. */
export class Findings {
  /** The ids of the safety guarantees that the check watches. */
  readonly guarded = new Set<string>();
  adversary: Adversary | undefined;
  /** The step after which each reign began. */
  readonly reignStarts: number[] = [];
  decisiveReignCount = 0;
  /** The steps in which the check waited in vain for progress. */
  stuckSteps = 0;
  /** The wrong step at which the check ended the run. */
  fatal: FirstViolation | undefined;
  readonly #simulation: Simulation;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** The wrong steps that matter even if the run passes, in the order of the run. */
  get wrongSteps(): readonly FirstViolation[] {
    return this.#simulation.violations.filter(isWatched);
  }

  /** Whether a wrong step can lead to break a safety guarantee that the check watches. */
  get isEndangered(): boolean {
    return this.#simulation.violations.some((one) => this.#isDangerous(one));
  }

  get leads(): readonly Lead[] {
    const { adversary, reignStarts } = this;
    if (adversary === undefined && reignStarts.length === 0) return [];
    return this.#simulation.violations
      .filter((one) => one.step <= (adversary?.lastStep ?? one.step) && this.#isDangerous(one))
      .map(({ violation, step, time }) => ({
        rule: violation.rule,
        step,
        elapsed: time - (adversary?.startTime ?? 0),
        reign: reignStarts.findLastIndex((start) => start < step),
      }));
  }

  /** The first wrong step that can explain a failure. */
  causeOf({ guarantee, hasThrown = false }: Ending): FirstViolation | undefined {
    return this.#simulation.violations.find((one) => {
      if (!isWatched(one)) return !isOnlyLate(one) || guarantee?.kind !== 'safety';
      if (this.fatal !== undefined) return one === this.fatal;
      return guarantee === undefined ? !hasThrown : canBreak(one, guarantee.id);
    });
  }

  #isDangerous(step: FirstViolation): boolean {
    if (step.violation.isPassive) return false;
    return !isOnlyLate(step) && [...this.guarded].some((id) => canBreak(step, id));
  }
}

function isWatched({ violation }: FirstViolation): boolean {
  return violation.explains !== undefined;
}

/** A rule about progress endangers no safety guarantee, unless it says so. */
function isOnlyLate(step: FirstViolation): boolean {
  return !isWatched(step) && step.violation.liveness === true;
}
