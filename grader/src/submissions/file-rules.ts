/** The names and limits of a submission's files. The labs' page applies them too, so this imports nothing of Node. */
import picomatch from 'picomatch';

export const MAX_FILES = 60;
export const MAX_BYTES = 1024 * 1024;
/** The files and folders of a listing, whether or not they are the student's. */
export const MAX_ENTRIES = 20_000;
const MAX_PATH_LENGTH = 200;
/** Never a student's file, even if the globs match. */
const NEVER = ['**/*.js', '**/node_modules/**', '**/.*/**', '**/._*', '**/__MACOSX/**'];

export function isTestFile(path: string): boolean {
  return path.endsWith('.test.ts');
}

/** Tests whether a path is one of the student's own files of a lab. Tests are not, except in the tutorial's page. */
export function matcherOf({
  files,
  given,
  hasOwnTests,
}: {
  readonly files: readonly string[];
  readonly given: readonly string[];
  readonly hasOwnTests?: boolean | undefined;
}): (path: string) => boolean {
  const isStudents = picomatch([...files], { ignore: NEVER, dot: true });
  const others = new Set(given);
  return (path) => isStudents(path) && !others.has(path) && (hasOwnTests === true || !isTestFile(path));
}

/** Why no file of a submission may have this path, in a few words. */
export function whyBadPath(path: string): string | undefined {
  if (path.length > MAX_PATH_LENGTH) return 'name too long';
  // Control and format characters such as bidirectional ones, invalid UTF-8, and what Windows doesn't allow.
  if (/[\p{C}\p{Zl}\p{Zp}\uFFFD\\:*?"<>|]/u.test(path)) return 'invalid characters in its name';
  if (path.split('/').some((part) => part === '' || part === '.' || part === '..')) return 'invalid path';
  return undefined;
}

/** Two paths that are the same on some file system, or a file and a folder with the same name. */
export function findClash(paths: readonly string[]): readonly [string, string] | undefined {
  const seen = new Map<string, { readonly name: string; readonly path: string; readonly isFile: boolean }>();
  for (const path of paths) {
    const parts = path.split('/');
    for (let i = 1; i <= parts.length; i++) {
      const name = parts.slice(0, i).join('/');
      const isFile = i === parts.length;
      const key = name.normalize('NFKC').toLowerCase().toUpperCase();
      const other = seen.get(key);
      if (other === undefined) seen.set(key, { name, path, isFile });
      else if (other.name !== name || other.isFile || isFile) return [other.path, path];
    }
  }
  return undefined;
}
