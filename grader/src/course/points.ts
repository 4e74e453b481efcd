import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { BrokenLab } from './built-labs.ts';
import { FULL_POINTS, type Lab, privateFolder } from './catalogue.ts';

export function requireValidPoints(lab: Lab): void {
  const problem = pointsProblem(lab);
  if (problem !== undefined) throw new BrokenLab(lab.manifest.folder, problem);
}

/** Without its private part, a lab's hidden checks are taken to have the remaining points. */
export function pointsProblem(lab: Lab): string | undefined {
  const { id, folder } = lab.manifest;
  const open = FULL_POINTS - lab.hiddenPoints;
  const secret = lab.expected.reduce(
    (sum, { hidden, bonus, points }) => sum + (hidden && !bonus ? points : 0),
    0,
  );
  const isComplete = lab.staff || existsSync(join(privateFolder(lab), 'solution'));
  if (isComplete ? open + secret === FULL_POINTS : open <= FULL_POINTS) return undefined;
  return `The points of ${id} add up to ${open + secret}, not ${FULL_POINTS}: ${open} in labs/${folder}/checks and ${secret} in solutions-private/${folder}/hidden. Change the \`points\` of some checks.`;
}
