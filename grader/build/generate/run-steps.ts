import { spawnSync } from 'node:child_process';
import { isDeepStrictEqual } from 'node:util';
import { requireUnedited } from '../../src/authoring/lab/generated-files.ts';
import { WouldLoseWork } from '../../src/files/outputs.ts';
import { readFiles } from './files.ts';
import type { Step } from './steps.ts';

type Print = (line: string) => void;

class StepFailed extends Error {
  readonly status: number | null;

  constructor(message: string, status: number | null) {
    super(message);
    this.status = status;
  }
}

/** Runs the steps that `words` choose, and stops at the first failure. Returns the exit code. */
export function runSteps(
  root: string,
  steps: readonly Step[],
  words: readonly string[],
  print: Print,
): number {
  const known = new Set(steps.map(({ word }) => word));
  const unknown = words.find((word) => !known.has(word));
  if (unknown !== undefined) {
    print(`There is nothing to generate for "${unknown}". Choose from: ${[...known].join(', ')}.`);
    return 2;
  }
  const chosen = steps.filter((step) => words.length === 0 || words.includes(step.word));
  try {
    requireUnedited(
      root,
      chosen.flatMap((step) => step.replaced?.() ?? [...readFiles(root, step.outputs).keys()]),
    );
  } catch (error) {
    if (!(error instanceof WouldLoseWork)) throw error;
    print(error.message);
    return 2;
  }
  for (const [index, step] of chosen.entries()) {
    try {
      renew(root, step, print);
    } catch (error) {
      print(error instanceof Error ? error.message : String(error));
      const left = new Set(chosen.slice(index).map(({ word }) => word));
      print(
        `${step.title}: failed. Fix the error above, and continue with:  npm run generate -- ${[...left].join(' ')}`,
      );
      return error instanceof StepFailed && error.status === 2 ? 2 : 1;
    }
  }
  return 0;
}

function renew(root: string, step: Step, print: Print): void {
  print(`${step.title}: generating${step.duration ? ` (${step.duration})` : ''}`);
  const before = readFiles(root, step.outputs);
  try {
    run(root, step.args, print);
  } finally {
    // A step that fails may have written files too.
    printChanges(root, step, before, print);
  }
}

function printChanges(root: string, step: Step, before: ReadonlyMap<string, Buffer>, print: Print): void {
  const after = readFiles(root, step.outputs);
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => !isDeepStrictEqual(before.get(path), after.get(path)),
  );
  for (const path of changed) print(`  ${after.has(path) ? 'wrote' : 'deleted'} ${path}`);
  if (changed.length === 0) print('  no changes');
  else if (step.review) print(`  ${step.review}`);
}

function run(root: string, args: readonly string[], print: Print): void {
  const { status, stdout, stderr, error } = spawnSync(process.execPath, args, {
    cwd: root,
    // A skipped test writes nothing, so it must fail.
    env: { ...process.env, LAB_NO_SKIPS: '1' },
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  if (error !== undefined) throw error;
  if (status !== 0) throw new StepFailed(`node ${args.join(' ')}\n${stdout}${stderr}`, status);
  // Such as a note to check the captions of a picture.
  if (stderr !== '') print(stderr.trimEnd());
}
