import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { parseValidJson } from '../../../files/json.ts';
import { writeOutputFolder } from '../../../files/output-folder.ts';
import { isEmptyFolder } from '../../../files/staging.ts';
import { writeFile } from '../../../files/write.ts';
import { Written } from '../../../files/written.ts';
import { UsageError } from '../../../usage-error.ts';
import { outsideRepository } from './location.ts';

/** See `status/staff/runs.ts`. A failed run can write it before there is any report. */
export const RUNS_FILE = 'deadline-runs.json';

/** The manual's line for cron writes it. It has names and scores, so git ignores it and a purge deletes it. */
export const CRON_LOG = 'deadline.log';

/** The folder of the files that staff import into Canvas or Moodle. Git ignores it, and a purge deletes it. */
export const EXPORTS = 'exports';

/** The folder of `platforms/github/stored-answers.ts`. Git ignores it, and a purge deletes it. */
export const GITHUB_ANSWERS = 'github-answers';

/** The files whose names depend on the term. `groups/` is from the first release. */
const OUR_NAMES = /^((labs|students|submissions|groups)\/.+|pair-\d+)\.html$|^ledgers\/.+\.txt$/;

const Report = z.object({ schema: z.string().regex(/^(lab-report|similarity)\//) });

/** Whether a folder is missing, is empty, or contains an earlier report. */
export function canHoldReport(path: string): boolean {
  if (isEmptyFolder(path) || existsSync(join(path, RUNS_FILE))) return true;
  const json = join(path, 'report.json');
  if (Written.inFolder(path).hasPath(json)) return true;
  return existsSync(json) && parseValidJson(readFileSync(json, 'utf8'), Report) !== undefined;
}

/** Writes a report. Throws `UsageError` if the folder has files but no report, or if someone has edited the report. */
export function writeReport(path: string, files: Iterable<readonly [string, string]>): string {
  const out = outsideRepository(path);
  if (!canHoldReport(out)) {
    throw new UsageError(`${path} exists and is not a report. Choose another folder.`);
  }
  writeOutputFolder(out, files, OUR_NAMES);
  return out;
}

/** Changes one page of a report. A page that someone has edited still counts as edited. */
export function amendReport(folder: string, name: string, change: (html: string) => string): void {
  const path = join(folder, name);
  const old = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const html = change(old);
  const written = Written.inFolder(folder);
  // A record would hide that the other pages were written without one.
  const isEarlier = written.isEmpty && existsSync(join(folder, 'report.json'));
  if (written.has(path, old) || (old === '' && !isEarlier)) written.add(path, html);
  writeFile(path, html);
}
