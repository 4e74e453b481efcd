/** Outside CI, the guard repeats the audit of a lab only after a change to something that it depends on. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { Inputs } from '../../src/course/builder/inputs.ts';
import { readCached, writeCached } from '../../src/course/cache.ts';
import type { Lab } from '../../src/course/catalogue.ts';
import { sha256 } from '../../src/files/hash.ts';
import { listFiles } from '../../src/files/list.ts';

/** What all audits run. A test makes sure that they import nothing else. */
export const AUDIT_INPUTS: readonly string[] = [
  'dist/judge.cjs',
  'dist/runner.cjs',
  'dist/student.js',
  'grader/src/authoring/audit',
  'grader/src/authoring/lab',
  'grader/src/course',
  'grader/src/feedback/own-tests/scenario-file.ts',
  'grader/src/files',
  'grader/src/judging',
  'grader/src/plain-text.ts',
  'grader/src/terminal-text.ts',
  'grader/src/usage-error.ts',
  'grader/test/labs/guard-lab.ts',
  'grader/test/labs/passed-audits.ts',
  'harness/package.json',
  'harness/src',
  'node_modules/.package-lock.json',
  'package-lock.json',
  'tsconfig.json',
  'vitest.config.ts',
];

type AuditedLab = Pick<Lab, 'manifest' | 'hash'>;

/** Runs `audit`, which throws if it fails, unless it has passed with the same inputs. */
export async function unlessPassed(lab: AuditedLab, audit: () => Promise<void>): Promise<void> {
  if (process.env.CI !== undefined) return audit();
  const { id, folder } = lab.manifest;
  const [name, hash] = [`${folder}.audit`, auditHash(lab)];
  if (readCached<boolean>(name, hash) === true) {
    console.log(`The audit of ${id} did not run: it has passed with the same files. To run it, set CI=1.`);
    return;
  }
  await audit();
  // After an edit during the audit, it is unknown which version has passed.
  if (auditHash(lab) === hash) writeCached(name, hash, true);
}

/** The hash of the built lab covers the code that it shares with other labs. */
function auditHash({ manifest, hash }: AuditedLab): string {
  const own = ['labs', 'skeletons', 'solutions-private'].map((parent) => join(parent, manifest.folder));
  const inputs = new Inputs();
  for (const path of [...AUDIT_INPUTS, ...own].map((name) => join(courseRoot(), name))) {
    const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
    for (const file of isFolder ? listFiles(path) : ['']) inputs.add(join(path, file));
  }
  return sha256(JSON.stringify([inputs.fingerprints, hash, process.version, process.platform, process.arch]));
}
