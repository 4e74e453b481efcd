/** What Canvas and Moodle write when staff download all submissions. */
import { strToU8, zipSync } from 'fflate';
import { starterOf } from '../fakes.ts';
import { codeText, DAY, DUE, type LabId, localTime, MINUTE } from '../world.ts';
import { GROUPS, ownerOf, revisionOf, type Sender, STUDENTS, type Term, timeOf, type Work } from './terms.ts';

type Files = Record<string, Uint8Array>;

export const NAMES: Record<Sender, string> = {
  ann: 'Ann Alder',
  Bob: 'Bob Birch',
  cyd: 'Cyd Cedar',
  dee: 'Dee Dogwood',
  eve: 'Eve Elm',
};
export const emailOf = (who: Sender) => `${who.toLowerCase()}@example.edu`;
export const userIdOf = ({ arrangement }: Term, who: Sender) =>
  arrangement.firstUserId + Object.keys(NAMES).indexOf(who);

/** Seeds from 0 to 23 give all orders of up to four items. */
export function shuffled<T>(items: readonly T[], seed: number): T[] {
  const left = [...items];
  let rest = seed;
  return items.map(() => {
    const index = rest % left.length;
    rest = Math.floor(rest / left.length) || seed;
    return left.splice(index, 1)[0];
  });
}

const zip = (files: Files) => zipSync(files, { level: 0, mtime: '2020-01-01' });
const renamed = (files: Files, rename: (path: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([path, bytes]) => [rename(path), bytes]));

export const codeOf = (work: Pick<Work, 'lab' | 'code' | 'revision'>): Files =>
  Object.fromEntries(
    starterOf(work.lab).map(({ path, text, isEdited }) => [
      path,
      strToU8(isEdited ? text + codeText(work) : text),
    ]),
  );

/** Its directory says that it unpacks to 2 GB. */
function hugeZip(): Uint8Array {
  const bytes = Buffer.from(zipSync({ 'data.ts': new Uint8Array(4096) }, { mtime: '2020-01-01' }));
  bytes.writeUInt32LE(2_000_000_000, bytes.lastIndexOf('PK\x01\x02') + 24);
  return bytes;
}

function filesOf(term: Term, work: Work): Files {
  const { lab, code, form } = work;
  const files = codeOf({ lab, code, revision: revisionOf(work) });
  const text = strToU8('text\n');
  switch (form) {
    case 'loose':
      return files;
    case 'zip':
      return { 'work.zip': zip(renamed(files, (path) => `${lab}/${path}`)) };
    case 'windows zip':
      return { 'work.zip': zip(renamed({ ...files, '.git\\HEAD': text }, (path) => `${lab}\\${path}`)) };
    case 'pdf':
      return { 'report.pdf': strToU8(`%PDF-1.4\n${code}\n`) };
    case 'broken zip':
      return { 'work.zip': zip(files).slice(0, 200 + code) };
    case 'huge zip':
      return { 'work.zip': hugeZip() };
    case 'nested zip':
      return { 'work.zip': zip({ 'a.zip': zip({ 'b.zip': hugeZip(), 'c.zip': zip(files) }) }) };
    case 'file and folder':
      return { 'work.zip': zip({ ...files, notes: text, 'notes/today.txt': text }) };
    case 'outside paths':
      return { '.git.zip': zip({ HEAD: text, '../../ann/a.ts': text, [`${'x'.repeat(300)}.ts`]: text }) };
    case "Ann's name":
      return renamed(files, (path) => `Ann Alder_${userIdOf(term, 'ann')}_assignsubmission_file_${path}`);
  }
}

const isGroupUpload = (term: Term, { who, lab }: Pick<Work, 'who' | 'lab'>) =>
  term.hasGroupUploads && ownerOf(who, lab) !== who;

/** A later upload to the same place replaces an earlier one. */
export const placeOf = (term: Term, work: Pick<Work, 'who' | 'lab'>) =>
  isGroupUpload(term, work) ? ownerOf(work.who, work.lab) : work.who;

export const isLate = (work: Work) => timeOf(work) > DUE[work.lab];

export interface Download {
  readonly zip: Uint8Array;
  /** The lines of the file for `--times`. */
  readonly times: readonly string[] | undefined;
  /** The uploads in it. */
  readonly works: readonly Work[];
}

/** `all` has each upload to the lab so far, in order. */
export function downloadOf(term: Term, lab: LabId, all: readonly Work[]): Download {
  const works = [...new Map(all.map((one) => [placeOf(term, one), one])).values()];
  const { shuffle } = term.arrangement;
  const isCanvas = term.platform === 'canvas';
  const lacksCyd = ['partial download', 'download of one group', 'reopened'].includes(term.mishap);
  const files = shuffled(
    works.filter(({ who }) => !(lacksCyd && who === 'cyd')),
    shuffle,
  ).flatMap((work) =>
    shuffled(Object.entries(isCanvas ? canvasFiles(term, work, all) : moodleFiles(term, work)), shuffle),
  );
  const [header, ...rows] = isCanvas ? timesTable(term, works, all) : worksheet(term, lab, works);
  const times = term.times === 'none' || rows.length === 0 ? undefined : [header, ...shuffled(rows, shuffle)];
  return { zip: zip(Object.fromEntries(files)), times, works };
}

function groupOf({ arrangement }: Term, { who, lab }: Pick<Work, 'who' | 'lab'>) {
  const index = GROUPS.indexOf(ownerOf(who, lab) as never);
  return { name: arrangement.groupNames[index], id: arrangement.groupIds[index] };
}

function canvasFiles(term: Term, work: Work, all: readonly Work[]): Files {
  const name = isGroupUpload(term, work)
    ? groupOf(term, work).name
    : NAMES[work.who].split(' ').reverse().join('');
  const prefix = `${name.toLowerCase().replace(/[^\p{L}]/gu, '')}_${isLate(work) ? 'LATE_' : ''}`;
  const count =
    term.arrangement.earlierUploadCount +
    all.filter((one) => one.who === work.who && one.form === work.form && one !== work).length;
  const uuid = `3f2b8c1e-7a4d-4e9b-b6c2-${String(timeOf(work)).slice(0, 12)}`;
  const suffix = count === 0 ? '' : `-${count <= 7 ? count : uuid}`;
  let fileId = 100 * (term.arrangement.firstUserId + work.minute);
  return renamed(
    filesOf(term, work),
    // The suffix precedes all extensions.
    (path) => `${prefix}${userIdOf(term, work.who)}_${fileId++}_${path.replace(/(?<=.)\./, `${suffix}.`)}`,
  );
}

function moodleFiles(term: Term, work: Work): Files {
  const { name, id } = isGroupUpload(term, work)
    ? groupOf(term, work)
    : { name: NAMES[work.who], id: userIdOf(term, work.who) };
  return renamed(filesOf(term, work), (path) => `${name}_${id}_assignsubmission_file/${path}`);
}

/** Staff copy these from SpeedGrader, for the students of the course. */
function timesTable({ times }: Term, latest: readonly Work[], all: readonly Work[]): string[] {
  const listed = times === 'appended' ? all : latest.filter((one) => times === 'latest' || isLate(one));
  return [
    'login,submittedAt',
    ...listed.flatMap((one) => (one.who === 'eve' ? [] : `${one.who},${localTime(timeOf(one))}`)),
  ];
}

const moodleTime = new Intl.DateTimeFormat('en-US', {
  timeZone: 'Europe/Oslo',
  ...{ weekday: 'long', day: 'numeric', month: 'long', year: 'numeric', hour: 'numeric', minute: '2-digit' },
});

/** Work comes around noon, so only a distant zone moves it to another day. */
const ZONE_HOURS = { 'zone in the east': 12, 'zone in the west': -13 };

function statusOf(mishap: Term['mishap'], lab: LabId, work: Work | undefined): string {
  if (mishap === 'unknown status') return 'Withdrawn';
  if (mishap === 'reopened' && work) return 'Reopened';
  const state = work ? 'Submitted for grading' : 'No submission';
  if (mishap === 'extension in Moodle')
    return `${state} - Extension granted until: ${localTime(DUE[lab] + 19 * DAY)}`;
  if (!work || !isLate(work)) return state;
  const minutes = Math.floor((timeOf(work) - DUE[lab]) / MINUTE);
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24];
  return `${state} - ${days > 0 ? `${days} days ${hours} hours` : `${hours} hours ${minutes % 60} mins`} late`;
}

function worksheet(term: Term, lab: LabId, works: readonly Work[]): string[] {
  const hasGroups = term.hasGroupUploads && lab === 'lab4';
  const listed = [...new Set([...STUDENTS, ...works.map(({ who }) => who)])].filter(
    (who) => !(who === 'cyd' && term.mishap === 'download of one group'),
  );
  const rows = listed.map((who) => {
    const work = works.find((one) => placeOf(term, one) === placeOf(term, { who, lab }));
    const { weekday, day, month, year, hour, minute, dayPeriod } = Object.fromEntries(
      moodleTime
        .formatToParts(work ? timeOf(work) + (ZONE_HOURS[term.mishap] ?? 0) * 60 * MINUTE : 0)
        .map(({ type, value }) => [type, value]),
    );
    return [
      ...[`Participant ${userIdOf(term, who)}`, NAMES[who], emailOf(who)],
      `${statusOf(who === 'cyd' ? term.mishap : undefined, lab, work)} -  - `,
      ...(hasGroups ? [groupOf(term, { who, lab }).name ?? 'Default group'] : []),
      ...['', '100.00', 'Yes'],
      work ? `"${weekday}, ${day} ${month} ${year}, ${hour}:${minute} ${dayPeriod}"` : '-',
      '-',
    ].join();
  });
  return [
    `Identifier,Full name,Email address,Status,${hasGroups ? 'Group,' : ''}Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)`,
    ...rows,
  ];
}
