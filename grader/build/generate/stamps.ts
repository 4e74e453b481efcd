/** For each step, hashes of the files that its last successful run read and wrote. They are committed, so a fresh clone has them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { sha256 } from '../../src/files/hash.ts';
import { findFiles, hashFiles } from './files.ts';
import type { Step } from './steps.ts';

export const STAMPS = 'grader/generated.json';
const Stamp = z.object({ inputs: z.string(), outputs: z.string() });
const Stamps = z.record(z.string(), Stamp);

export function hashInputs(root: string, step: Step): string {
  const outputs = new Set(findFiles(root, step.outputs));
  return hashAll(root, step.inputs?.().filter((path) => !outputs.has(path)) ?? []);
}

export function hashOutputs(root: string, step: Step): string {
  return hashAll(root, findFiles(root, step.outputs));
}

function hashAll(root: string, paths: readonly string[]): string {
  return sha256(JSON.stringify([...hashFiles(root, paths)]));
}

export function isUpToDate(root: string, step: Step): boolean {
  const stamp = readStamps(root)[step.title];
  return stamp?.outputs === hashOutputs(root, step) && stamp.inputs === hashInputs(root, step);
}

export function readStamps(root: string): z.infer<typeof Stamps> {
  try {
    return Stamps.parse(JSON.parse(readFileSync(join(root, STAMPS), 'utf8')));
  } catch {
    // The file is missing, or has a merge conflict. All steps run, and write it again.
    return {};
  }
}

export function saveStamp(root: string, title: string, stamp: z.infer<typeof Stamp>): void {
  writeFileSync(join(root, STAMPS), `${JSON.stringify({ ...readStamps(root), [title]: stamp }, null, 2)}\n`);
}
