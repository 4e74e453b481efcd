import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabManifest } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';

const FILE = 'practice-node.ts';
/** Like the bundled `cluster.ts` of a lab. */
const CLUSTER =
  'module.exports.default = { nodes: 3, node: (student, env) => new student.PracticeNode(env) };';

/** Whether a folder has a node that belongs to no lab, as in the tutorial. Any file of the lab makes it a submission instead. */
export function isPracticeFolder(folder: string, { manifest }: Lab): boolean {
  const has = (path: string): boolean => existsSync(join(folder, path));
  // The name counts too, so that a misnamed file is reported as such.
  const isForPractice = has(FILE) || basename(folder) === 'tutorial';
  return isForPractice && !Object.values(manifest.exports).some(has);
}

/** A lab without checks or rules, to run a practice node. It keeps the id of `lab`, whose command the student has typed. */
export function practiceLab({ manifest: { id, folder }, hash }: Lab): Lab {
  return {
    manifest: LabManifest.parse({
      id,
      folder,
      title: 'Practice node',
      files: ['**/*.ts'],
      exports: { PracticeNode: FILE },
      seed: 0,
      parts: [{ id: 'practice', title: 'Practice' }],
    }),
    requirements: [],
    expected: [],
    checks: [],
    cluster: { name: 'cluster.ts', code: CLUSTER },
    staff: false,
    hiddenPoints: 0,
    hash,
  };
}
