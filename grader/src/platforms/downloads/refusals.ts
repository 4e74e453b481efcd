/** Refuses a download that doesn't say who uploaded its files, or that belongs to another lab. */
import { join, posix } from 'node:path';
import { courseRoot } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { listFiles } from '../../files/list.ts';
import type { Entry } from '../../files/zip.ts';
import { plainText } from '../../plain-text.ts';
import { wantedOf } from '../../submissions/overlay.ts';
import { basename, isOfOtherLab } from '../../submissions/selection.ts';
import type { UploadNote } from '../../term/gradebook/gradebook.ts';
import { someNames } from '../../term/status/next-step.ts';
import { UsageError } from '../../usage-error.ts';
import type { Authors } from './authors.ts';
import type { Found } from './found.ts';
import { isUnpackedUpload, type Layout, type Upload } from './layout.ts';

/** Canvas puts five random characters in the place of the user's id. */
const ANONYMOUS_IN_CANVAS = /^(LATE_)?anon_[a-z0-9]{5}_/i;
const MAY_BE_WORK = /\.(ts|zip|tar\.gz|tgz)$/i;

export function requireAuthors(from: string, { uploads, others }: Layout, authors: Authors): void {
  const refusal = (text: string): UsageError =>
    new UsageError(plainText(`${from} ${text} Nothing was collected.`));
  const isHidden = ({ path }: Pick<Entry, 'path'>): boolean => ANONYMOUS_IN_CANVAS.test(posix.basename(path));
  const named = uploads.filter(({ name }) => authors.isKnown(name));
  if (named.length === 0) {
    if (uploads.some(isAnonymousInMoodle))
      throw refusal('is anonymous. Choose "Reveal student identities" in Moodle, and download it again.');
    if (others.some((path) => isHidden({ path })) || uploads.some(({ files }) => files.every(isHidden)))
      throw refusal('is anonymous. Turn off anonymous grading in Canvas, and download it again.');
  }
  if (!uploads.some((one) => one.platform === 'Moodle' || authors.fit(one) > 0)) {
    const paths = [...others, ...uploads.flatMap(({ files }) => files.map(({ path }) => path))];
    const tops = [...new Set(paths.map((path) => path.replace(/\/.*/s, '/')))];
    throw refusal(
      `has no submissions${tops.length === 0 ? '' : `, only ${someNames(tops)}`}. Name each subfolder or zip by a login or student id of roster.csv, or by a group of this lab. In Canvas or Moodle, use "Download Submissions" or "Download all submissions". If the roster has other names than Canvas, give it a column canvasId.`,
    );
  }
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

/** Once stored, the files of another lab would be each student's latest work. */
export function requireFilesOfLab(
  from: string,
  lab: Lab,
  found: readonly Found[],
  notes: readonly UploadNote[],
): void {
  const { id } = lab.manifest;
  const refusal = (text: string): UsageError => new UsageError(plainText(`Nothing was collected. ${text}`));
  // These uploads carry the ids of their assignment. One match proves nothing, since a student can resubmit an old file.
  const twins = found.flatMap(({ key, upload: { platform }, author }) =>
    platform === 'Canvas' || (platform === 'Moodle' && !author.isGroup)
      ? notes.filter((one) => one.key === key && one.lab !== id).slice(0, 1)
      : [],
  );
  if (twins[0] !== undefined && twins.length > found.length / 2)
    throw refusal(
      `The uploads in ${from} were collected for ${labName(twins[0].lab)}. Download those of ${labName(id)}.`,
    );

  const names = (wantedOf(lab).required ?? []).map(basename);
  const ofAllLabs = new Set(listFiles(join(courseRoot(), 'skeletons')).map(basename));
  const isOfLab = (path: string): boolean =>
    names.includes(basename(path)) && !isOfOtherLab(path, lab.manifest);
  const worked = found.filter(({ ownPaths }) => ownPaths.some(isOfLab));
  const others = found.flatMap((one) => {
    const path = worked.includes(one) ? undefined : one.ownPaths.find((own) => ofAllLabs.has(basename(own)));
    return path === undefined ? [] : `${one.upload.name} (${path})`;
  });
  // In the repositories of an earlier lab, a few students may have begun this one.
  if (worked.length >= others.length) return;
  throw refusal(
    `${worked.length > 0 ? `Most submissions in ${from} lack` : `No submission in ${from} has`} a file of ${labName(id)} (${names.join(', ')}) that differs from the starter code. Is it the work of another lab? If it isn't, remove these, or rename their folders: ${someNames(others)}.`,
  );
}

/** The time of an earlier lab would make late work seem on time, and that of a later one would make punctual work late. */
export function requireTimesOfLab(lab: string, found: readonly Found[], notes: readonly UploadNote[]): void {
  const timed = found.filter(({ given }) => given.length > 0);
  const twins = timed.flatMap(({ author: { work, rows }, given, namesLab }) => {
    const isOwn = ({ authors }: UploadNote): boolean =>
      authors.some((login) => work?.members.includes(login));
    const note = notes.find(
      (old) => old.lab !== lab && old.times.some((time) => given.includes(time)) && isOwn(old),
    );
    const isOfWorksheet = rows.some(({ id }) => id !== '');
    return note === undefined || (namesLab && !isOfWorksheet)
      ? []
      : { owner: work?.owner, other: labName(note.lab), isOfWorksheet };
  });
  const [twin] = twins;
  // In Moodle, a student can submit two labs in the same minute.
  if (twin === undefined || (twin.isOfWorksheet && twins.length <= timed.length / 2)) return;
  const advice = twin.isOfWorksheet
    ? `Download the worksheet of ${labName(lab)}`
    : 'Add a column lab, which says to which lab each time belongs';
  throw new UsageError(
    plainText(
      `--times gives ${twin.owner} a time that it gave for ${twin.other} too. ${advice}. Nothing was collected.`,
    ),
  );
}
