/** Decides whether a visitor's new file may have a name. A check must read the file, here and after a download. */
import { findClash, isTestFile, MAX_FILES, matcherOf, whyBadPath } from '../../submissions/file-rules.ts';
import type { Exercise } from '../exercise.ts';

/** Windows can't create these files or folders. */
const RESERVED = /(^|\/)(con|prn|aux|nul|com\d|lpt\d)(\.|\/|$)|[. ]\//i;

/** The reason to refuse `path`, if there is one. `others` are the paths of all other files. */
export function refusalOf(
  path: string,
  others: readonly string[],
  { patterns, given, hasOwnTests }: Pick<Exercise, 'patterns' | 'given' | 'hasOwnTests'>,
): string | undefined {
  if (path === '') return 'Type a name, such as quorum.ts.';
  const why = whyBadPath(path);
  if (why !== undefined)
    return `A file can't have this name: ${why}. Use one like quorum.ts or roles/leader.ts.`;
  if (others.includes(path)) return `${path} already exists. Choose another name.`;
  if (!path.endsWith('.ts')) return 'The name must end with .ts, as in quorum.ts.';
  if (isTestFile(path) && !hasOwnTests)
    return "This page doesn't run your own tests. Choose a name without .test.";
  if (RESERVED.test(path)) return `Windows doesn't allow the name ${path}. Choose another one.`;
  if (!matcherOf({ files: patterns, given: [], hasOwnTests })(path))
    return `A check wouldn't read ${path}. It reads ${patterns.join(' and ')}, but no hidden folder and no node_modules.`;
  const [other] = findClash([...others, path]) ?? [];
  if (other !== undefined) return `${path} clashes with ${other} on some systems. Choose another name.`;
  if (others.filter((one) => !given.includes(one)).length >= MAX_FILES)
    return `A lab can have at most ${MAX_FILES} files. Delete one first.`;
  return undefined;
}
