import type { SourceFile } from 'harness/runtime';
import type { FunctionPlace, OralRun } from './runs.ts';
import { formatStepLine } from './trace-text.ts';

const MAX_CALLS = 3;

export interface TitledRun {
  readonly title: string;
  readonly run: OralRun;
}

/** Facts about a function for the examiner: where its name is called, and an example of its effects. `files`: the whole submission. */
export function factsOf(
  place: FunctionPlace,
  files: readonly SourceFile[],
  runs: readonly TitledRun[],
): string[] {
  const name = place.name.split('.').at(-1) ?? '';
  const call = new RegExp(`(?<![\\w$])${name.replace(/\W/g, '\\$&')}\\(`);
  const isDeclaration = (path: string, line: number) => path === place.path && line === place.line;
  const calls = files.flatMap(({ path, text }) =>
    text
      .split(/\r\n|\r|\n/)
      .flatMap((line, i) => (call.test(line) && !isDeclaration(path, i + 1) ? [`${path}:${i + 1}`] : [])),
  );
  const more = calls.length > MAX_CALLS ? ` and ${calls.length - MAX_CALLS} more lines` : '';
  return [
    ...(calls.length === 0 ? [] : [`${name}(…) is in ${calls.slice(0, MAX_CALLS).join(', ')}${more}.`]),
    ...exampleOf(place, runs),
  ];
}

/** The first step in which the function had an effect. */
function exampleOf({ name }: FunctionPlace, runs: readonly TitledRun[]): string[] {
  for (const { title, run } of runs) {
    const step = run.trace.steps.find(
      ({ details, effects }) =>
        effects.length > 0 &&
        (details?.handler === name ||
          details?.entered?.fn === name ||
          details?.asked?.some((at) => at?.fn === name) === true),
    );
    if (step !== undefined) return [`In the run “${title}”: ${formatStepLine(run.trace, step)}`];
  }
  return [];
}
