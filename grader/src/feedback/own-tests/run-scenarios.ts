import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { checkSubmission } from '../../judging/check-submission.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { paragraph, terminalOf } from '../../terminal-text.ts';
import { explain } from '../explanation/explanation.ts';
import type { TextOptions } from '../terminal/excerpt-text.ts';
import { failureText } from '../terminal/explanation-text.ts';
import { formatPrints } from '../terminal/prints.ts';
import { problemBlocks } from '../terminal/problem-block.ts';
import { warningBlocks } from '../terminal/warnings.ts';
import { drawFailures } from '../viewer/draw-failures.ts';
import { openPassingRun } from '../viewer/open-passing-run.ts';
import { openPage } from '../viewer/page/open-browser.ts';
import { errorInTest, type ScenarioFile, withScenarios } from './scenarios.ts';

export interface TestOptions extends Pick<TextOptions, 'source'> {
  readonly verbose?: boolean | undefined;
  readonly open?: boolean | undefined;
  readonly folder: string;
  readonly only?: string | undefined;
  readonly seed?: number | undefined;
  /** The command that runs the tests. */
  readonly command: string;
}

/** Runs the scenarios `ids` as if they were checks of the lab, and prints the results. Returns whether all of them passed. */
export async function runScenarios(
  lab: Lab,
  course: Course,
  files: readonly ScenarioFile[],
  ids: readonly string[],
  options: TestOptions,
): Promise<boolean> {
  const { folder, seed, only, command } = options;
  const extended = withScenarios(lab, files);
  const showsPrints = options.verbose === true || (only !== undefined && ids.length === 1);
  const checked = await checkSubmission(extended, course, folder, {
    type: 'own-tests',
    ids,
    seed,
    showsPrints,
  });
  const { result } = checked;
  const memory = new SavedFailures(lab.manifest.id, folder);
  const again = (id: string): string =>
    `${command} --only ${id}${seed === undefined ? '' : ` --seed ${seed}`}`;
  for (const id of ids) memory.forget(id);
  drawFailures(extended, checked, again);

  const terminal = terminalOf(process.stdout);
  const view = {
    ...options,
    terminal,
    pathOf: (path: string): string => plainText(relative(process.cwd(), join(folder, path))),
  };
  const detailsOf = (check: CheckResult): readonly string[] => {
    const { id, failure, reason } = check;
    const label = `${terminal.colour.red('✗')} ${terminal.colour.bold(plainText(check.title))}`;
    const brief = (text: string): readonly string[] => [
      `${label}\n${paragraph(terminal, plainText(text), '  ')}`,
    ];
    if (failure === undefined) return brief(`Inconclusive: ${reason}.`);
    if (failure.kind === 'blocked' || failure.kind === 'not-implemented') return brief(failure.message);
    const error = errorInTest(check, files);
    if (error !== undefined) return brief(error);
    const run =
      options.verbose && failure.run ? failure.counterexample.map((line) => `  ${plainText(line)}`) : [];
    const explanation = explain(failure, undefined, { ...result, pathOf: view.pathOf });
    const next = options.open ? `Again: ${again(id)}` : `See it: ${again(id)} --open`;
    return [run.join('\n'), ...failureText(explanation, { label, command: next }, view)];
  };
  const checks = result.checks.filter(({ id }) => ids.includes(id));
  const passed = checks.filter(({ verdict }) => verdict === 'pass');
  const failed = checks.filter(({ verdict }) => verdict !== 'pass');
  const warnings = warningBlocks(result, failed.at(-1)?.failure, view);
  const blocks = [
    warnings.listed,
    ...problemBlocks(result.problems, view),
    passed.map(({ title }) => `${terminal.colour.green('✓')} ${plainText(title)}`).join('\n'),
    ...failed.flatMap(detailsOf),
    ...warnings.explained,
    `Scenarios: ${passed.length} passed, ${failed.length} failed.`,
  ];
  console.log(
    formatPrints(showsPrints ? checks : failed, terminal) +
      blocks.filter((block) => block !== '').join('\n\n'),
  );
  const page = failed.map(({ id }) => memory.pictureOf(id)).find(existsSync);
  if (options.open) await (page === undefined ? openPassingRun(extended, checked) : openPage(page));
  return failed.length === 0;
}
