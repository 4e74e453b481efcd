/** Used by the build and by `--test`: reads the checks that a lab's files declare. */

import * as author from '../author.ts';
import type { ExpectedCheck } from '../checks/expected.ts';
import { kindOf } from '../checks/lab-test.ts';
import { type BundledFile, loadChecks } from '../checks/load-checks.ts';

export { expectedChecks, requirementsIn } from '../checks/expected.ts';
export { LabManifest } from '../checks/manifest.ts';
export { author };

/** The scenarios in a student's test file. */
export function declaredIn(file: BundledFile): readonly ExpectedCheck[] {
  const { specs, bodies } = loadChecks([file], author);
  return specs.map(({ id, part, title, points, requires = [] }) => {
    const kind = kindOf(bodies.get(id));
    return { id, part, title, points, requires: [...requires], hint: '', hidden: false, kind };
  });
}
