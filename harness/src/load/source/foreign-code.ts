/** Code that isn't ours never gets the token or the solutions: where staff have these, it runs only in the locked realm, or in the jail. */
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join, sep } from 'node:path';
import { courseRoot } from './installation.ts';

/** Names a folder to which the tool itself has written code, as an audit does with its mutants. */
export const OWN_CODE_VARIABLE = 'DS_LABS_OWN_CODE';
/** The folder of a clone with a file for each repository that `learn` has made from it, which contains the path. */
export const LEARNERS = '.lab/learn';

const SECRET_VARIABLE = /(^|_)(TOKEN|SECRET|PASSWORD)$|^LAB_SEEDS$/;

/** The variable that has a token for GitHub or Canvas, if any. */
export function tokenVariable(): string | undefined {
  return ['GITHUB_TOKEN', 'GH_TOKEN', 'CANVAS_TOKEN'].find((name) => process.env[name]);
}

/** Keeps secrets from the code that this process and its children run. */
export function dropSecretVariables(): void {
  for (const name of Object.keys(process.env)) if (SECRET_VARIABLE.test(name)) delete process.env[name];
}

/**
 * What the code in `folder` could steal outside the locked realm. Undefined if there is nothing, or if the code is the user's own.
 * An empty environment doesn't hide a token, because a process can read that of its parents.
 */
export function secretsInReach(folder: string, labFolder: string): string | undefined {
  const root = courseRoot();
  if (!existsSync(folder) || isOwnCode(root, folder, labFolder)) return undefined;
  if (existsSync(join(root, 'solutions-private'))) return 'the solutions';
  // A student's token, as in a codespace, is no secret of the course.
  const isStudent = existsSync(join(root, 'handout.json'));
  const token = isStudent ? undefined : tokenVariable();
  return token && `$${token}`;
}

function isOwnCode(root: string, folder: string, labFolder: string): boolean {
  const notes = join(root, LEARNERS);
  const places = [
    ...['solutions-private', 'tutorial', `skeletons/${labFolder}`].map((path) => join(root, path)),
    // Earlier versions made links.
    ...(existsSync(notes) ? readdirSync(notes, { withFileTypes: true }) : []).map((entry) =>
      entry.isFile() ? readFileSync(join(notes, entry.name), 'utf8') : join(notes, entry.name),
    ),
    process.env[OWN_CODE_VARIABLE] ?? '',
  ];
  const real = (path: string): string => join(realpathSync.native(path), sep);
  return places.some((place) => existsSync(place) && real(folder).startsWith(real(place)));
}
