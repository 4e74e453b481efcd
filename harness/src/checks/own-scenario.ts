import fc from 'fast-check';
import * as z from 'zod';
import { PropertyViolation } from '../sim/engine/errors.ts';
import { type AdversaryFault, DEFAULT_FAULTS } from '../sim/faults/adversary-plan.ts';
import { type AdversaryOptions, adversaries } from '../sim/faults/random-adversaries.ts';
import type { Schedule } from '../sim/faults/schedule.ts';
import { currentRun } from './current-run.ts';
import { Requirement } from './expected.ts';
import { type Body, checksOf } from './lab-test.ts';
import { type Property, property } from './property.ts';

export interface OwnScenarioOptions {
  /** Run a property with these values instead of random ones. */
  readonly values?: readonly unknown[];
  /** Draw the random values with this seed, whatever the command line says. */
  readonly seed?: number;
  /** Fail at a step that breaks one of these requirements, such as `4.20`, even if it does no harm. */
  readonly requires?: readonly string[];
}

const Declaration = z.strictObject({
  title: z.string().trim().min(1),
  values: z.array(z.unknown()).optional(),
  seed: z.int().optional(),
  requires: z.array(Requirement.shape.id).optional(),
});

/** The id is part of a file name. */
const MAX_ID_LENGTH = 80;

/** Returns the function with which students declare their tests. These load the submission like the checks of `part`. */
export function scenariosOf<S>(
  part: string,
): (title: string, body: Body<S>, options?: OwnScenarioOptions) => void {
  return (title, body, options = {}) => {
    const { requires = [], values, seed } = parse('scenario', Declaration, { ...options, title });
    if (typeof body !== 'function' && body?.kind === undefined)
      throw new Error('scenario: the second argument must be a function, or withAdversary(…)');
    const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
    const id = ['test', ...words].join('-').slice(0, MAX_ID_LENGTH);
    checksOf<S>(part)(id, { title, points: 1, requires }, pinned(requiring(body, requires), values, seed));
  };
}

function requiring<S>(body: Body<S>, requirements: readonly string[]): Body<S> {
  if (requirements.length === 0 || (typeof body === 'object' && body.kind === 'exploration')) return body;
  const run: Property<S>['run'] = (student, ...values) => {
    currentRun().log.needsAllRules = true;
    const result = typeof body === 'object' ? body.run(student, ...values) : body(student);
    if (currentRun().log.blame(requirements))
      throw new PropertyViolation(`Every step follows ${requirements.join(', ')}`, '');
    return result;
  };
  return typeof body === 'object' ? { ...body, run } : run;
}

function pinned<S>(body: Body<S>, values: readonly unknown[] | undefined, seed: number | undefined): Body<S> {
  if (values === undefined && seed === undefined) return body;
  if (typeof body !== 'object' || body.kind !== 'property')
    throw new Error('scenario: `values` and `seed` require property(…) or withAdversary(…)');
  if (values === undefined) return { ...body, seed };
  if (values.length !== body.arbitraries.length)
    throw new Error(
      `scenario: the length of \`values\` must be ${body.arbitraries.length}, not ${values.length}`,
    );
  return { ...body, runs: 1, arbitraries: values.map((value) => fc.constant(value)) };
}

export interface AttackOptions extends Partial<Pick<AdversaryOptions, 'duration' | 'faults'>> {
  /** The number of nodes. Default 3. */
  readonly nodes?: number;
  /** The number of runs, each with other faults. Default 25. */
  readonly runs?: number;
}

const Attack = z.strictObject({
  nodes: z.int().min(1).default(3),
  runs: z.int().min(1).default(25),
  duration: z.int().min(1).optional(),
});
const DURATION_IN_TIMEOUTS = 8;

/**
 * Returns a lab's `withAdversary`, which runs a scenario with many schedules. Its nodes retry after about `timeout` ms. With
 * `extraFaults`, such as `['late-requests']`, tests have these besides the default ones.
 */
export function adversaryOf(
  timeout: number,
  extraFaults: readonly AdversaryFault[] = [],
): (options: AttackOptions, play: (schedule: Schedule) => void) => Property<unknown> {
  const possible = [...new Set([...DEFAULT_FAULTS, ...extraFaults])];
  const schema = Attack.extend({ faults: z.array(z.enum(possible)).default(possible) });
  return (options, play) => {
    const {
      nodes,
      runs,
      faults,
      duration = DURATION_IN_TIMEOUTS * timeout,
    } = parse('withAdversary', schema, options);
    const schedules = adversaries({ nodes: [nodes, nodes], duration, timeout, faults });
    return property([schedules], (_student, schedule) => play(schedule), { runs });
  };
}

/** Tests run without a type check. */
function parse<T>(call: string, schema: z.ZodType<T>, options: unknown): T {
  const parsed = schema.safeParse(options);
  if (parsed.success) return parsed.data;
  const mistakes = parsed.error.issues.map(({ path, message }) => [call, ...path, message].join(': '));
  throw new Error(mistakes.join('; '));
}
