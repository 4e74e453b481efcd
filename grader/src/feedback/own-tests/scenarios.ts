/** Makes a student's bundled scenarios checks of a lab, for `--test` and for the tutorial's page. */
import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';

/** The banner of a bundled test. It is on one line, which the source map allows for. */
export const CONSOLE =
  "const console = new Proxy({}, { get: (_, name) => require('harness/author').consoleOfRun()[name] });";

/** A student's file of scenarios, bundled like a check file. */
export interface ScenarioFile {
  readonly name: string;
  readonly code: string;
  readonly scenarios: readonly ExpectedCheck[];
  /** Formats the stack of an error that the test itself threw: its place in the file, and its message. */
  formatError(stack: string): string;
}

export interface BundledTest extends Pick<ScenarioFile, 'name' | 'code'> {
  /** The line of the test for a place in `code`, unless that comes from another file. All are 1-based. */
  lineAt(line: number, column: number): number | undefined;
}

/** Runs a bundled file, and returns what it declares. */
export type DeclaredIn = (file: Pick<ScenarioFile, 'name' | 'code'>) => readonly ExpectedCheck[];

/** Throws `UsageError` if the file has an error, or no scenario. */
export function loadScenarios({ name, code, lineAt }: BundledTest, declaredIn: DeclaredIn): ScenarioFile {
  const formatError = (stack: string): string => {
    const lines = stack
      .split(`${name}:`)
      .slice(1)
      .flatMap((rest) => {
        const [line = 0, column = 0] = rest.split(':', 2).map((number) => Number.parseInt(number, 10));
        return line > 0 && column > 0 ? (lineAt(line, column) ?? []) : [];
      });
    return plainText(`${[name, ...lines.slice(0, 1)].join(':')}: ${stack.split('\n')[0]}`);
  };
  let scenarios: readonly ExpectedCheck[];
  try {
    scenarios = declaredIn({ name, code });
  } catch (error) {
    // In Firefox and Safari, a stack doesn't begin with its error.
    throw new UsageError(formatError(`${String(error)}\n${error instanceof Error ? error.stack : ''}`));
  }
  if (scenarios.length === 0)
    throw new UsageError(`${name} has no tests. Add one with scenario('title', () => { … }).`);
  return { name, code, scenarios, formatError };
}

/** The place and message of the error, if a scenario failed because its own code threw one. */
export function errorInTest(
  { id, failure }: CheckResult,
  files: readonly ScenarioFile[],
): string | undefined {
  if (failure?.kind !== 'check') return undefined;
  const file = files.find(({ scenarios }) => scenarios.some((one) => one.id === id));
  return file?.formatError(failure.testStack ?? failure.message);
}

/** The lab's checks stay, as evidence for finding a faulty line. Stages and guarantees of the manifest only matter for points. */
export function withScenarios(lab: Lab, files: readonly ScenarioFile[]): Lab {
  const { stages: _, ...manifest } = lab.manifest;
  const expected = [...lab.expected];
  for (const { name, scenarios } of files) {
    for (const scenario of scenarios) {
      const error = (text: string): UsageError =>
        new UsageError(plainText(`${name}: the scenario "${scenario.title}" ${text}.`));
      if (expected.some(({ id }) => id === scenario.id))
        throw error('has the title of another one. Rename it');
      if (!manifest.parts.some(({ id }) => id === scenario.part))
        throw error(`is not for ${manifest.id}. Move it to the folder of its lab`);
      const unknown = scenario.requires.find((one) => !lab.requirements.some(({ id }) => id === one));
      if (unknown !== undefined) throw error(`requires ${unknown}, which is not in the handout`);
      expected.push(scenario);
    }
  }
  const checks = [...lab.checks, ...files.map(({ name, code }) => ({ name, code, hidden: false }))];
  return { ...lab, manifest: { ...manifest, guarantees: [] }, expected, checks };
}
