import { spawnSync } from 'node:child_process';
import { findFiles, hashFiles } from './files.ts';
import { hashInputs, hashOutputs, isUpToDate, readStamps, STAMPS, saveStamp } from './stamps.ts';
import type { Step } from './steps.ts';

type Print = (line: string) => void;

/** Runs the steps whose files have changed, and stops at the first failure. Returns the exit code. */
export function runSteps(root: string, steps: readonly Step[], print: Print): number {
  const before = JSON.stringify(readStamps(root));
  for (const step of steps) {
    try {
      renew(root, step, print);
    } catch (error) {
      print(error instanceof Error ? error.message : String(error));
      print(
        `${step.title}: failed, so no later step ran. Fix the error above, and run \`npm run generate\` again.`,
      );
      return 1;
    }
  }
  if (JSON.stringify(readStamps(root)) !== before) print(`Commit ${STAMPS} with your changes.`);
  return 0;
}

function renew(root: string, step: Step, print: Print): void {
  if (step.inputs && isUpToDate(root, step)) {
    print(`${step.title}: up to date`);
    return;
  }
  print(`${step.title}: generating${step.duration ? ` (${step.duration})` : ''}`);
  const before = hashFiles(root, findFiles(root, step.outputs));
  // Hashed before the run, so that an edit during it leaves the step outdated.
  const inputs = hashInputs(root, step);
  try {
    run(root, step.args, print);
  } finally {
    // A step that fails may have written files too.
    printChanges(root, step, before, print);
  }
  if (step.inputs) saveStamp(root, step.title, { inputs, outputs: hashOutputs(root, step) });
}

function printChanges(root: string, step: Step, before: ReadonlyMap<string, string>, print: Print): void {
  const after = hashFiles(root, findFiles(root, step.outputs));
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => before.get(path) !== after.get(path),
  );
  for (const path of changed) print(`  ${after.has(path) ? 'wrote' : 'deleted'} ${path}`);
  if (changed.length === 0) print('  no changes');
  else if (step.review) print(`  ${step.review}`);
}

function run(root: string, args: readonly string[], print: Print): void {
  const { status, stdout, stderr, error } = spawnSync(process.execPath, args, {
    cwd: root,
    // A skipped test writes nothing, so it must fail.
    env: { ...process.env, LAB_NO_SKIPS: '1', DS_LABS_COURSE: undefined },
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`node ${args.join(' ')}\n${stdout}${stderr}`);
  // Such as a note to check the captions of a picture.
  if (stderr !== '') print(stderr.trimEnd());
}
