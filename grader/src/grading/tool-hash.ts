import { createHash, type Hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { builtFile, installationRoot, readOriginals } from 'harness/runtime';
import type { Lab } from '../labs/catalogue.ts';
import { GRADING_PROGRAM } from '../sandbox/stage.ts';

/** Written by the build: SHA-256 of `decides.ts` and everything it imports, without comments. */
const OUTSIDE = 'outside.sha256';

/** The sources that the type checker reads for each submission. */
const STUDENT_TYPES = ['student.ts', 'student-globals.d.ts', 'node/node.ts', 'node/not-implemented.ts'];

/**
 * SHA-256 of everything except the checks that can affect verdicts and points: the programs in the jail and
 * the versions of their dependencies, the types that submissions are checked against, and the code outside
 * the jail that reads submissions and computes scores. Code that only prints is not included.
 */
export function toolHash(root = installationRoot(), dist = dirname(builtFile('judging.mjs'))): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(dist)
    .filter((one) => GRADING_PROGRAM.test(one) || one === OUTSIDE)
    .sort()) {
    add(hash, name, join(dist, name));
  }
  for (const name of STUDENT_TYPES) add(hash, name, join(root, 'harness', 'src', name));
  for (const name of ['package-lock.json', 'tsconfig.json']) add(hash, name, join(root, name));
  return hash.digest('hex');
}

/** SHA-256 of everything that determines the verdicts of a lab: manifest, checks and given files. */
export function checksHash(lab: Pick<Lab, 'manifest' | 'hash'>, root = installationRoot()): string {
  const hash = createHash('sha256').update(lab.hash);
  for (const { path, text } of readOriginals(lab.manifest, root)) addContent(hash, path, Buffer.from(text));
  return hash.digest('hex');
}

function add(hash: Hash, name: string, path: string): void {
  if (existsSync(path)) addContent(hash, name, readFileSync(path));
}

function addContent(hash: Hash, name: string, content: Buffer): void {
  hash.update(`${name}\0${content.length}\0`).update(content);
}
