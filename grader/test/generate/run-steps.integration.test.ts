import { cpSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { findFiles } from '../../build/generate/files.ts';
import { runSteps } from '../../build/generate/run-steps.ts';
import { STAMPS } from '../../build/generate/stamps.ts';
import { git } from '../../src/git.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

const HANDOUT = 'labs/lab1-x/README.md';
const COPY = "fs.copyFileSync('labs/in', 'labs/out')";

function checkout() {
  const root = folderWith({ 'labs/in': 'a', [HANDOUT]: 'Prose.\n\n- **1.1** Reply.\n', [STAMPS]: '{}' });
  git(root, ['init', '--quiet']);
  git(root, ['add', '.']);
  symlinkSync(join(toolRoot(), 'dist'), join(root, 'dist'));
  return root;
}

function generate(root, scripts = [COPY], more = {}) {
  const steps = scripts.map((script, i) => ({
    title: `Step ${i + 1}`,
    args: ['-e', script],
    inputs: () => findFiles(root, ['labs/**']),
    outputs: ['labs/out'],
    ...more,
  }));
  const lines = [];
  const exitCode = runSteps(root, steps, (line) => lines.push(line));
  return { exitCode, text: lines.join('\n') };
}

it('names what it wrote, and skips the step in a copy whose handout has other prose', () => {
  const [root, copy] = [checkout(), scratchFolder()];
  expect(generate(root, [COPY], { review: 'Read it.' }).text).toContain('wrote labs/out\n  Read it.');
  cpSync(root, copy, { recursive: true });
  writeInto(copy, { [HANDOUT]: 'Other prose.\n\n- **1.1** Reply.\n' });
  expect(generate(copy, ['process.exit(1)'])).toEqual({ exitCode: 0, text: 'Step 1: up to date' });
});

it('runs a step again after any other change', () => {
  const root = checkout();
  generate(root);
  const edits = {
    'labs/in': 'b',
    'labs/new': '',
    'labs/out': 'edited',
    [HANDOUT]: 'Prose.\n\n- **1.1** Reply twice.\n',
    [STAMPS]: '<<<<<<<',
  };
  for (const [path, text] of Object.entries(edits)) {
    writeInto(root, { [path]: text });
    expect(generate(root).text, path).toContain('generating');
  }
  for (const path of [HANDOUT, 'labs/out']) {
    rmSync(join(root, path));
    expect(generate(root).text, path).toContain('generating');
  }
  expect(readFileSync(join(root, 'labs/out'), 'utf8')).toBe('b');
});

it('runs a step again if an input changed while it ran', () => {
  const root = checkout();
  generate(root, [`${COPY}; fs.writeFileSync('labs/in', 'b')`]);
  expect(generate(root).text).toContain('wrote labs/out');
});

it('always runs a step that lists no inputs', () => {
  const root = checkout();
  generate(root, [COPY], { inputs: undefined });
  expect(generate(root, [COPY], { inputs: undefined }).text).toBe('Step 1: generating\n  no changes');
});

it('stops at a failure, shows its output, and resumes there', () => {
  const root = checkout();
  const { exitCode, text } = generate(root, [COPY, 'console.log(6 * 7); process.exit(3)', COPY]);
  expect(exitCode).toBe(1);
  expect(text).toMatch(/42.*Step 2: failed/s);
  expect(text).not.toContain('Step 3');
  expect(generate(root, [COPY, COPY]).text).toContain('Step 1: up to date\nStep 2: generating');
});
