/** Run by the build: starts a judge with its usual options and no work, which saves its bytecode. */
import { execFileSync } from 'node:child_process';
import { JUDGE_HEAP_MIB, nodeOptions } from '../judge/node-options.ts';
import type { Job } from '../judge/records.ts';
import { builtFile } from '../load/source/installation.ts';

const EMPTY_JOB: Job = {
  submission: '',
  exports: {},
  checks: [],
  mode: 'simulated',
  limitMs: 60_000,
  locked: true,
  ids: [],
  seeds: [0],
};

const args = [
  '--require',
  builtFile('precompile.cjs'),
  ...nodeOptions(JUDGE_HEAP_MIB),
  builtFile('judge.cjs'),
];
// The judge writes its records to the last descriptor.
execFileSync(process.execPath, args, {
  input: `${JSON.stringify(EMPTY_JOB)}\n`,
  stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
});
