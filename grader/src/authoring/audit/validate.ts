/** Finds an author's slips before any check runs. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Lab, privateFolder } from '../../course/catalogue.ts';
import { requireValidPoints } from '../../course/points.ts';
import { UsageError } from '../../usage-error.ts';
import { readMutants, readReference } from '../lab/mutants.ts';
import { placeOf } from '../lab/private-part.ts';
import { bundled } from './runs/judge-many.ts';

const MAX_HIDDEN_POINTS = 30;

/** Throws `UsageError` unless the solution compiles, and has the files that the manifest names. */
export async function requireValidSolution(lab: Pick<Lab, 'manifest'>): Promise<void> {
  const { folder, exports, given } = lab.manifest;
  const files = readReference(lab);
  const solution = join(privateFolder(lab), 'solution');
  const missing = [...Object.values(exports), ...given].find((path) => !existsSync(join(solution, path)));
  if (missing !== undefined)
    throw new UsageError(
      `labs/${folder}/lab.ts names ${missing}, which is not in ${solution}. Create it, or fix the name.`,
    );
  await bundled(lab, solution, files);
}

export async function requireAuditable(lab: Lab): Promise<void> {
  const { id, folder, parts } = lab.manifest;
  await requireValidSolution(lab);
  requireValidPoints(lab);
  if (lab.hiddenPoints > MAX_HIDDEN_POINTS) {
    throw new UsageError(
      `The checks in solutions-private/${folder}/hidden have ${lab.hiddenPoints} points, more than ${MAX_HIDDEN_POINTS}. Move points to public checks.`,
    );
  }
  for (const mutant of readMutants(lab)) {
    for (const [what, value, known] of [
      ['requirement', mutant.breaks, lab.requirements],
      ['part', mutant.part, parts],
    ] as const) {
      const ids = known.map((one) => one.id);
      if (value !== undefined && !ids.includes(value))
        throw new UsageError(
          `${placeOf(mutant)}: ${id} has no ${what} "${value}". Use one of: ${ids.join(', ')}`,
        );
    }
  }
}
