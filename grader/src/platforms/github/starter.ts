import type { SourceFile } from 'harness/runtime';
import { HandoutManifest, MANIFEST } from '../../course/assignment-manifest.ts';
import { sha256 } from '../../files/hash.ts';
import { parseValidJson } from '../../files/json.ts';
import { manifestEntry } from '../../submissions/assignment-files.ts';
import { checkoutIds } from '../../submissions/overlay.ts';
import type { PushEvent, Repository } from './client.ts';
import type { Clone } from './clone.ts';
import { type Version, type VersionFile, versionFile } from './versions.ts';

/** A template arrives within this time of the creation of its repository. */
const MAX_SETUP_MS = 60_000;

/** All known versions of the starter code. They are recognized by their contents, because students can forge authors and dates. */
export class Starter {
  readonly #files: readonly VersionFile[];

  constructor(files: readonly VersionFile[]) {
    this.#files = files;
  }

  static of(files: readonly SourceFile[]): Starter {
    return new Starter(
      files.flatMap(({ path, text }) => checkoutIds(text).map((id) => versionFile(path, id, () => text))),
    );
  }

  with({ taken = [] }: Version): Starter {
    return new Starter([...this.#files, ...taken]);
  }

  has({ key }: VersionFile): boolean {
    return this.#files.some((file) => file.key === key);
  }

  /** Whether a version has nothing but starter code. */
  covers({ taken }: Version): boolean {
    return taken?.every((file) => this.has(file)) === true;
  }

  /** The same, without comments and formatting. */
  coversCode({ taken }: Version): boolean {
    return (
      taken?.every((own) =>
        this.#files.some(({ path, syntax }) => path === own.path && syntax() === own.syntax()),
      ) === true
    );
  }
}

/**
 * Whether the first push of a repository, which no student made, is its template. Staff may also create a repository to import work,
 * so the push must match its manifest, or have none and come from GitHub or an app.
 */
export function isTemplate(
  { created_at: created }: Repository,
  { at, actor, commit }: PushEvent,
  clone: Clone,
  { taken = [] }: Version,
): boolean {
  if (!created || Math.abs(Date.parse(at) - Date.parse(created)) > MAX_SETUP_MS) return false;

  const entry = manifestEntry(clone.entries(commit, [MANIFEST]));
  if (entry === undefined) return actor === undefined || actor.login.endsWith('[bot]');
  const hashes = Object.values(parseValidJson(clone.text(entry.id), HandoutManifest)?.files ?? {});
  return taken.every(({ text }) => hashes.includes(sha256(text())));
}
