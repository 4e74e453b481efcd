/** The lab of the tutorial, in a terminal and on a site. */
import { LabManifest } from 'harness/core';
import type { Lab } from './catalogue.ts';

export const PRACTICE_FILE = 'practice-node.ts';
/** Like the bundled `cluster.ts` of a lab. */
const CLUSTER =
  'module.exports.default = { nodes: 3, node: (student, env) => new student.PracticeNode(env) };';

/** A lab without checks or rules, to run a practice node. It borrows the id of the lab whose command the student has typed. */
export function practiceLab({ id, folder }: Pick<LabManifest, 'id' | 'folder'>, hash: string): Lab {
  return {
    manifest: LabManifest.parse({
      id,
      folder,
      title: 'Practice node',
      files: ['**/*.ts'],
      exports: { PracticeNode: PRACTICE_FILE },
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
