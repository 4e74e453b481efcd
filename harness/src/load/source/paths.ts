/** The paths of a submission's files, which are relative and have forward slashes on every system. */

/** Joins paths, and resolves `.` and `..` in them. The result has no slash at its end. */
export function joinPath(...paths: readonly string[]): string {
  const names: string[] = [];
  for (const name of paths.join('/').split('/')) {
    if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names.join('/') || '.';
}

export function dirnameOf(path: string): string {
  return path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.';
}

export function basenameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
