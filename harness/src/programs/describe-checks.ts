/** Used by the build: reads the checks that a lab's files declare. */
export * as author from '../author.ts';
export { expectedChecks, requirementsIn } from '../checks/expected.ts';
export { listedChecks } from '../deprecated/manifest.ts';
