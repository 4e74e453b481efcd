/** How old the private folder's copy of the world is. Lines can be in any order and can repeat, so git keeps those of both sides. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { parseValidJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { writeFile } from '../../../../files/write.ts';
import { UsageError } from '../../../../usage-error.ts';
import { SNAPSHOTS } from '../upgrade/waivers.ts';
import { changeFolder } from './change.ts';

export const SEEN_FILE = 'seen.jsonl';

const SIGHTINGS = [
  'github',
  'canvas',
  'download',
  'covered',
  'checks',
  'pages',
  'notices',
  'news',
  'handout',
] as const;

const Line = z.strictObject({
  lab: z.string(),
  /**
   * `github`, `canvas` and `download` are sources of work. `checks`: the lab was graded. `pages`: a release was published. `notices`: so were verdicts and costs.
   * `handout`: the lab has repositories that the tool didn't create.
   * `download`: the download with this `hash` had this owner's work, or someone who knows said that there was none. `at` is when staff
   * say it was made. The line without an owner has that time, or else the time of collecting. `covered` is kept, but not read.
   * `news`: see `status/heard.ts`. `failed`: `deadline` couldn't do these `tasks`.
   */
  what: z.enum([...SIGHTINGS, 'failed', ...SNAPSHOTS]),
  /** Without an owner, the line only says that the lab has this source. */
  owner: z.string().optional(),
  at: z.iso.datetime().optional(),
  /** Identifies the download, those whom it covers, or what the pages show. */
  hash: z.string().optional(),
  /** The course's last commit that could change these checks. */
  commit: z
    .string()
    .regex(/^[0-9a-f]{40,64}$/)
    .optional(),
  tasks: z.array(z.string()).optional(),
  /** `at` is only the date of a file, so it doesn't count. */
  isFileDate: z.literal(true).optional(),
});
export type Seen = z.infer<typeof Line>;
export type Source = 'github' | 'canvas' | 'download';

export function isSource(what: Seen['what']): what is Source {
  return what === 'github' || what === 'canvas' || what === 'download';
}

/** Whether `deadline` gets the work by itself. */
export function isFetched(source: Source | undefined): boolean {
  return source === 'github' || source === 'canvas';
}

/** Whether a line records something that was seen or done, unlike that of a failed step. */
export function isSighting({ what }: Seen): boolean {
  return SIGHTINGS.some((one) => one === what);
}

/** One command reads the file many times. */
let last: { readonly text: string; readonly lines: readonly Seen[] } = { text: '', lines: [] };

export function readSeen(folder: string): readonly Seen[] {
  const path = join(folder, SEEN_FILE);
  const text = existsSync(path) ? readInput(path, 'log').toString() : '';
  if (text !== last.text) last = { text, lines: parseSeen(text, path) };
  return last.lines;
}

function parseSeen(content: string, path: string): Seen[] {
  const lines = content.split('\n').flatMap((text, index) => {
    const line = text.trim() === '' ? [] : parseValidJson(text.trim(), Line);
    if (line === undefined)
      throw new UsageError(`${path}, line ${index + 1} is damaged. Delete this line, and collect again.`);
    return line;
  });
  // If two assistants gave a download different times, the earlier one stands. Otherwise, the latest line does.
  const rank = ({ what, at }: Seen): number => (at ? Date.parse(at) : 0) * (what === 'download' ? -1 : 1);
  return lastOfEach(lines.sort((a, b) => rank(a) - rank(b) || ((a.hash ?? '') < (b.hash ?? '') ? -1 : 1)));
}

/** Adds lines, or replaces those about the same thing. */
export function recordSeen(folder: string, lines: readonly Seen[]): void {
  changeFolder(folder, () => {
    const all = lastOfEach([...readSeen(folder), ...lines]);
    const text = formatSeen(all);
    if (text !== last.text) writeFile(join(folder, SEEN_FILE), text);
    last = { text, lines: all };
  });
}

export function formatSeen(lines: readonly Seen[]): string {
  return lines
    .map(
      ({ lab, what, owner, at, hash, commit, tasks, isFileDate }) =>
        `${JSON.stringify({ lab, what, owner, at, hash, commit, tasks, isFileDate })}\n`,
    )
    .join('');
}

function lastOfEach(lines: readonly Seen[]): Seen[] {
  const keyOf = ({ lab, what, owner = '', hash = '' }: Seen): string =>
    `${lab} ${what} ${owner.toLowerCase()} ${what === 'download' ? hash : ''}`;
  return [...new Map(lines.map((line) => [keyOf(line), line]))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, line]) => line);
}
