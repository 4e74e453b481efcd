/** The file names in the download of all submissions of an assignment. */
import type { Entry } from '../../files/zip.ts';

/** What one student or group uploaded. */
export interface Upload {
  readonly platform: 'Canvas' | 'Moodle' | 'Folder';
  /** As in the file names. Canvas has the family name first, without spaces. */
  readonly name: string;
  /** The user's id in Canvas. In Moodle, that of a participant or of a group; the default group has none. */
  readonly id: string;
  /** Only Canvas says so. */
  readonly isLate: boolean;
  /** With the names that the student gave them, and Canvas's ids. */
  readonly files: (Entry & { readonly file: string; readonly fileId: string })[];
}

export interface Layout {
  readonly uploads: readonly Upload[];
  /** The files that belong to no upload. */
  readonly others: readonly string[];
}

/** `alderann_LATE_1234_98765_replica.ts`, with the ids of the user and of the file. */
const CANVAS =
  /^(?<name>.*?)_(?<late>LATE_)?(?<id>\d+)_(?:(?<fileId>\d+)_(?<file>.+)|(?:text|link)\.html)$/is;
/** A name can end with a number, and a student's file can start with one. So `group_1_11_22_a.ts` has a second reading. */
const CANVAS_NUMBERED =
  /^(?<name>(?:(?!_LATE_|_\d+_).)*_\d+)_(?<id>\d+)_(?:(?<fileId>\d+)_(?<file>.+)|(?:text|link)\.html)$/is;
/** `Ann Alder_1234_assignsubmission_file/replica.ts`. Older versions have `_/`, and without folders there is `_`. */
const MOODLE = /^(?<name>.*?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+(?:_?\/|_)(?<file>.+)$/s;
/** Moodle's names have no underscores, so this is not a student's file in Canvas. */
const MOODLE_START = /^(?!.*_\d+_\d+_.*_assignsubmission_).*_assignsubmission_/s;

/** Rates a reading of a file name. The higher one is taken. */
type Fit = (author: Pick<Upload, 'name' | 'id'>) => number;

function parseCanvas(path: string, fit: Fit): Record<string, string> | undefined {
  const [plain, numbered] = [CANVAS, CANVAS_NUMBERED].map((form) => form.exec(path)?.groups);
  const rate = ({ name = '', id = '' }: Record<string, string>): number => fit({ name, id });
  return plain && numbered && rate(numbered) >= rate(plain) ? numbered : plain;
}

/** Whether staff have unpacked a student's archive beside it, in a download of Canvas. */
export function isUnpackedUpload(path: string): boolean {
  return path
    .split('/')
    .slice(0, -1)
    .some((part) => CANVAS.test(part));
}

/** Sorts the files in a download of Canvas or Moodle by their authors. */
export function uploadsIn(entries: readonly Entry[], fit: Fit = () => 0): Layout {
  const uploads = new Map<string, Upload>();
  const others: string[] = [];
  for (const entry of entries.toSorted((a, b) => (a.path < b.path ? -1 : 1))) {
    // The download may be inside a folder. The first name that fits is the platform's, and the rest the student's.
    const parts = entry.path.split('/');
    const moodleStart = parts.findIndex((part) => MOODLE_START.test(part));
    const start = moodleStart < 0 ? parts.findLastIndex((part) => CANVAS.test(part)) : moodleStart;
    const platform = moodleStart < 0 ? 'Canvas' : 'Moodle';
    const path = parts.slice(start).join('/');
    const groups = moodleStart < 0 ? parseCanvas(path, fit) : MOODLE.exec(path)?.groups;
    const { name, id = '', late, file = 'text.html', fileId = '' } = groups ?? {};
    // Canvas has no folders, but staff may have unpacked a student's archive beside it.
    if (name === undefined || (platform === 'Canvas' && start < parts.length - 1)) {
      others.push(entry.path);
      continue;
    }
    const key = JSON.stringify([parts.slice(0, start), platform, name, id, late]);
    const upload = uploads.get(key) ?? { platform, name, id, isLate: late !== undefined, files: [] };
    uploads.set(key, upload);
    upload.files.push({ file, fileId, ...entry });
  }
  return { uploads: [...uploads.values()], others };
}
