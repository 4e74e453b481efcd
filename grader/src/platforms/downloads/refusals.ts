/** Refuses a download in which the names of the files don't say who uploaded them. */
import { posix } from 'node:path';
import type { Entry } from '../../files/zip.ts';
import { plainText } from '../../plain-text.ts';
import { someNames } from '../../term/status/next-step.ts';
import { UsageError } from '../../usage-error.ts';
import { isUnpackedUpload, type Layout, type Upload } from './layout.ts';

/** Canvas puts five random characters in the place of the user's id. */
const ANONYMOUS_IN_CANVAS = /^(LATE_)?anon_[a-z0-9]{5}_/i;
const MAY_BE_WORK = /\.(ts|zip|tar\.gz|tgz)$/i;

/** `isKnown` says whether a name is that of a student or group. */
export function requireAuthors(
  from: string,
  { uploads, others }: Layout,
  isKnown: (name: string) => boolean,
): void {
  const refusal = (text: string): UsageError =>
    new UsageError(plainText(`${from} ${text} Nothing was collected.`));
  const isHidden = ({ path }: Pick<Entry, 'path'>): boolean => ANONYMOUS_IN_CANVAS.test(posix.basename(path));
  const named = uploads.filter(({ name }) => isKnown(name));
  if (named.length === 0) {
    if (uploads.some(isAnonymousInMoodle))
      throw refusal('is anonymous. Choose "Reveal student identities" in Moodle, and download it again.');
    if (others.some((path) => isHidden({ path })) || uploads.some(({ files }) => files.every(isHidden)))
      throw refusal('is anonymous. Turn off anonymous grading in Canvas, and download it again.');
  }
  const tops = [...new Set(others.map((path) => path.replace(/\/.*/s, '/')))];
  if (uploads.length === 0)
    throw refusal(
      `has no submissions${tops.length === 0 ? '' : `, only ${someNames(tops)}`}. Name each subfolder or zip by a login or student id of roster.csv, or by a group of this lab. In Canvas or Moodle, use "Download Submissions" or "Download all submissions".`,
    );
  const renamed = others.filter((path) => MAY_BE_WORK.test(path) && !isUnpackedUpload(path));
  if (renamed.length > 0)
    throw refusal(
      `has files whose names don't say who uploaded them: ${someNames(renamed)}. Use the download as Canvas or Moodle made it, or remove them.`,
    );
}

/** Moodle calls all students "Participant", in the language of whoever downloads. */
function isAnonymousInMoodle({ platform, name, id }: Upload, _: number, all: readonly Upload[]): boolean {
  const isOnlyName = all.every((one) => one.name === name) && all.some((one) => one.id !== id);
  return platform === 'Moodle' && (isOnlyName || /^participant\b/i.test(name));
}
