/** Renews a whole folder of output, such as a report or a site. The folder itself and other people's files in it stay. */
import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { copyAside, MOVED_ASIDE, requireReplaceable } from './outputs.ts';
import { type Files, isListable, withStaging } from './staging.ts';
import { WRITTEN_FILE, Written } from './written.ts';

const ADVICE = 'Move them out of that folder, or delete them. Then run the command again.';

/**
 * Writes `files`, and deletes our others. In a folder without a record, `ourNames` matches those, such as the page of a student who
 * left. A `public` folder may hold someone's web site, so nothing is moved aside there. Throws `WouldLoseWork` before it changes a file.
 */
export function writeOutputFolder(
  folder: string,
  files: Files,
  ourNames: RegExp,
  access: 'private' | 'public' = 'private',
): void {
  const written = Written.inFolder(folder);
  const isOurs = (path: string): boolean =>
    written.isEmpty ? ourNames.test(path) : written.hasPath(join(folder, path));
  const old = entriesIn(folder).filter(isOurs);
  const [during, after] = [Written.inFolder(folder), Written.emptyFor(folder)];
  withStaging(folder, access, (stage) => {
    const paths = new Set<string>();
    const moves = new Map<string, () => void>();
    for (const [path, text] of files) {
      const content = Buffer.from(text);
      paths.add(path);
      after.note(join(folder, path), content);
      if (contentOf(join(folder, path))?.equals(content)) continue;
      moves.set(path, stage(path, content));
    }
    const outdated = withoutAliases(
      folder,
      old.filter((path) => !paths.has(path)),
      paths,
    );
    const to = { folder, written, canMoveAside: () => access === 'private', advice: ADVICE };
    const unknown = requireReplaceable(
      to,
      [...moves.keys(), ...outdated].map((path) => ({ path })),
    );
    copyAside(folder, unknown);

    // Until all is done, the record has old and new files, so that a command that is killed can be repeated.
    for (const file of [...unknown, ...outdated].map((path) => join(folder, path)))
      during.note(file, contentOf(file) ?? '');
    for (const parent of new Set(outdated.flatMap(parentsOf))) during.note(join(folder, parent), '');
    const record = after.format();
    stage(WRITTEN_FILE, during.format() + record, { flush: true })();
    for (const move of moves.values()) move();
    for (const path of outdated) remove(folder, path);
    stage(WRITTEN_FILE, record, { flush: true })();
  });
}

/** Throws `WouldLoseWork` if someone has edited one of our files in `folder`. For a command that writes the folder last. */
export function requireUnedited(folder: string): void {
  const written = Written.inFolder(folder);
  const ours = entriesIn(folder).filter((path) => written.hasPath(join(folder, path)));
  requireReplaceable(
    { folder, written, advice: ADVICE },
    ours.map((path) => ({ path })),
  );
}

/** The files, links and empty folders below a folder that may be output, with forward slashes. */
function entriesIn(folder: string): string[] {
  if (!isListable(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name === '.git' || MOVED_ASIDE.test(entry.name)) return [];
    const inner = entry.isDirectory() ? entriesIn(join(folder, entry.name)) : [];
    return inner.length === 0 ? [entry.name] : inner.map((path) => `${entry.name}/${path}`);
  });
}

function contentOf(file: string): Buffer | undefined {
  return existsSync(file) && statSync(file).isFile() ? readFileSync(file) : undefined;
}

/** Many file systems ignore case. There, an old path can name the same file as a current one. */
function withoutAliases(folder: string, old: readonly string[], current: ReadonlySet<string>): string[] {
  const byLowerCase = new Map([...current].map((path) => [path.toLowerCase(), path]));
  const idOf = (path: string) => statSync(join(folder, path), { bigint: true, throwIfNoEntry: false })?.ino;
  return old.filter((path) => {
    const twin = byLowerCase.get(path.toLowerCase());
    return twin === undefined || idOf(twin) !== idOf(path);
  });
}

function parentsOf(path: string): string[] {
  return dirname(path) === '.' ? [] : [dirname(path), ...parentsOf(dirname(path))];
}

/** Also deletes the folders that become empty, because their names can be logins. */
function remove(folder: string, path: string): void {
  for (const one of [path, ...parentsOf(path)].map((name) => join(folder, name))) {
    if (one === join(folder, path) && !statSync(one, { throwIfNoEntry: false })?.isDirectory())
      rmSync(one, { force: true });
    else if (readdirSync(one).length === 0) rmdirSync(one);
    else return;
  }
}
