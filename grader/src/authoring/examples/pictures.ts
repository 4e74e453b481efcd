/** The pictures in a handout: for a stage, a short correct run of the reference solution. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MAX_ROWS, type Trace } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { exampleRun } from '../../feedback/examples/example-page.ts';
import { rolesIn } from '../../feedback/explanation/message-labels.ts';
import { pictureLines } from '../../feedback/picture/draw/text.ts';
import type { Picture } from '../../feedback/picture/row.ts';
import { pictureSvg } from '../../feedback/viewer/export/svg.tsx';
import { terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { Outdated } from '../lab/skeletons.ts';
import { numberedSteps } from './numbered-steps.ts';
import { type Plan, planFile } from './plan.ts';
import { playCorrectRuns } from './play.ts';
import { publicRun } from './publish.ts';

/** GitHub's column of text, in px. */
const WIDTH = 1000;

/** With `only`, it draws and prints the pictures of these stages. */
export async function drawPictures(
  root: string,
  lab: Lab,
  plan: Plan,
  only?: readonly string[],
): Promise<Outdated[]> {
  const stages = Object.keys(plan.pictures).filter((stage) => only?.includes(stage) ?? true);
  const unknown = stages.find((stage) => !lab.manifest.stages?.some(({ id }) => isPictureOf(id, stage)));
  if (unknown !== undefined) throw invalid(lab, unknown, 'lab.ts has no such stage. Correct or remove it.');
  const outcomes = await playCorrectRuns(
    lab,
    stages.map((stage) => `picture-${stage}`),
  );
  return stages.map((stage, i) => {
    const { failure, trace } = outcomes[i] ?? {};
    if (failure)
      throw invalid(lab, stage, `the run fails: ${failure.message}\nFix the scenario or the solution.`);
    if (!trace) throw invalid(lab, stage, 'the scenario has no run. Call simulate() in it.');
    if (only) console.log(`All steps of ${stage}:\n${numberedSteps(lab, trace)}\n`);
    const picture = pictureOf(lab, plan, stage, trace);
    if (only) console.log(`${pictureLines(picture, terminalOf(process.stdout)).join('\n')}\n`);
    const path = `labs/${lab.manifest.folder}/pictures/${stage}.svg`;
    const text = `${pictureSvg(picture, WIDTH)}\n`;
    if (!only && existsSync(join(root, path)) && readFileSync(join(root, path), 'utf8') !== text)
      console.error(
        `Note: ${path} changes. Check that its notes still fit, with --lab and --example ${stage}.`,
      );
    return { path, text };
  });
}

/** A picture has the name of its stage. Further ones add a suffix, as in `retries-timeout`. */
function isPictureOf(stage: string, name: string): boolean {
  return name === stage || name.startsWith(`${stage}-`);
}

function pictureOf(lab: Lab, { words, pictures }: Plan, stage: string, trace: Trace): Picture {
  const reject = (problem: string): UsageError => invalid(lab, stage, problem);
  const keySteps = Object.entries(pictures[stage] ?? {}).map(([step, note]) => ({
    step: Number(step),
    note,
  }));
  const advice = `Choose its steps from those that --lab ${lab.manifest.id} --example ${stage} prints.`;
  if (keySteps.length === 0) throw reject(`it is empty. ${advice}`);
  const unknown = keySteps.find((key) => !trace.steps.some(({ step }) => step === key.step));
  if (unknown) throw reject(`the run has no step ${unknown.step}. ${advice}`);
  const { picture } = exampleRun(
    { keySteps, ...publicRun(lab, words, trace, reject) },
    rolesIn(lab.manifest.id),
  );
  if (picture.rows.length > MAX_ROWS)
    throw reject(
      `it has ${picture.rows.length} rows, and only ${MAX_ROWS} fit on a slide. Choose fewer steps.`,
    );
  return picture;
}

function invalid(lab: Lab, stage: string, problem: string): UsageError {
  return new UsageError(`${planFile(lab)}, picture "${stage}": ${problem}`);
}
