/** Takes the adversary out of a lab's checks, so that `bench bugs` can measure what it adds. */
import type { Lab } from '../../src/course/catalogue.ts';

/**
 * Runs in the judge, and returns `harness/author` with another `property`. Each schedule with an adversary becomes one of the same size
 * whose faults are drawn before the run. Other arbitraries stay as they are, because the judge knows some by their class.
 */
const PLAIN_AUTHOR = `(author) => {
  const { fc, property, schedules } = author;
  const hasAdversary = (value) => value?.kind === 'schedule' && value.adversary !== undefined;
  const plainSchedule = ({ adversary, nodes, stableAt, seed }) => {
    const faults = adversary.faults
      .filter((fault) => fault !== 'late-requests')
      .flatMap((fault) => (fault === 'isolate' ? ['isolate', 'partition', 'one-way'] : [fault]));
    const drawn = fc.noBias(schedules({ nodes: [nodes, nodes], faults, stableWithin: stableAt }));
    return fc.sample(drawn, { seed, numRuns: 1 })[0];
  };
  const plain = (arbitrary) =>
    fc.sample(arbitrary, { seed: 1, numRuns: 100 }).some(hasAdversary)
      ? arbitrary.map((value) => (hasAdversary(value) ? plainSchedule(value) : value))
      : arbitrary;
  return { ...author, property: (arbitraries, ...rest) => property(arbitraries.map(plain), ...rest) };
}`;

export function withPlainSchedules(lab: Lab): Lab {
  const checks = lab.checks.map(({ code, ...file }) => ({
    ...file,
    code: `((require) => {${code}\n})((name) => (${PLAIN_AUTHOR})(require(name)));`,
  }));
  return { ...lab, checks };
}
