/** A small term for each kind of finding, with hand-made results. */

import { type FindingKind, KINDS, traitsOf } from '../../src/term/gradebook/cases/kinds.ts';
import { listFindings } from '../../src/term/gradebook/cases/list.ts';
import { labsOf, termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { offersOf as offersInBook } from '../../src/term/gradebook/decisions/remedies/offers.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { FORMAT } from '../../src/term/gradebook/folder/folder-format.ts';
import { COURSE } from '../gradebook/doubt.ts';
import { type FileContents, folderWith, resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { oslo } from '../gradebook/records.ts';

export const NOW = oslo('2020-03-10T12:00');
export const [ON_TIME, LATE, VERY_LATE] = ['06', '07', '12'].map((day) => oslo(`2020-02-${day}T12:00`));
export const [A, B] = ['a', 'b'].map((letter) => letter.repeat(40));

export const course = (settings = {}) => ({
  'course.json': JSON.stringify({
    ...COURSE,
    labs: COURSE.labs.map((lab) => ({ ...lab, work: 'group' })),
    ...settings,
  }),
});
const table =
  (file: string, header: string) =>
  (...rows: string[]) => ({ [file]: `${[header, ...rows].join('\n')}\n` });
export const roster = table('roster.csv', 'name,studentId,login,email,section');
export const groups = table('groups.csv', 'lab,group,login');
export const rows = table('submissions.csv', 'lab,owner,repository,commit,submittedAt,timeSource,sequence');
export const extensions = table('extensions.csv', 'lab,login,until,reason');
/** Each is `id,kind,value`, for Ada in lab 3. */
export const adjustments = (...all: string[]) =>
  table(
    'adjustments.csv',
    'id,kind,value,login,lab,reason,by,at',
  )(...all.map((row, i) => `${row},ada,lab3,why,ta${i},2020-03-01`));
export const result = (given = {}) => resultFiles({ at: ON_TIME, ...given });
const later = (given = {}) => result({ commit: B, at: LATE, ...given });
const collected = (searches, accounts = []) => ({
  'collected.json': JSON.stringify({
    accounts,
    searches: searches.map((one) => ({
      lab: 'lab3',
      owner: 'ada',
      authors: [],
      names: '{lab}-{owner}',
      findings: [],
      ...one,
    })),
  }),
});
function withStatus(given) {
  const files = uploads({});
  const statuses = [
    { lab: 'lab3', login: 'ada', id: '1', state: 'submitted', at: ON_TIME, isDownloaded: true, ...given },
  ];
  return { ...files, 'uploads.json': JSON.stringify({ ...JSON.parse(files['uploads.json']), statuses }) };
}
const inCanvas = (remark) => ({
  'canvas.json': JSON.stringify({
    address: '',
    columns: {},
    found: {},
    declined: [],
    remarks: [{ lab: 'lab3', login: 'ada', ...remark }],
  }),
});
export const seen = (finding) => ({ ...collected([{ findings: [finding] }]), 'clones/ada/HEAD': '' });
const released = (scores) => ({
  'releases.jsonl': `${JSON.stringify({ lab: 'lab3', by: 'ta', at: '2020-03-01T10:00:00Z', reveal: false, scores })}\n`,
});
const problem = (kind: string, message: string) => ({
  points: 0,
  more: { problems: [{ kind, path: 'a.ts', line: 0, column: 0, message }] },
});
const [right, wrong] = resultOf({ points: 91 }).checks;
const unsafe = (hidden: boolean) => ({
  checks: [
    right,
    {
      ...wrong,
      hidden,
      failure: { ...wrong.failure, guarantee: { id: 'agreement', kind: 'safety', text: 'two values' } },
    },
  ],
});
const limited = {
  ...course({ safetyLimit: true, passAt: undefined, passAbove: 49 }),
  ...result({
    points: 49,
    more: {
      ...unsafe(false),
      passAbove: 49,
      safetyLimit: true,
      pointsBeforeLimit: 91,
      limit: { points: 49, check: 'wrong', text: 'two values' },
    },
  }),
};
const approval = course({ approval: { attempts: 2 } });
const two = roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,');
const sameCode = { grading: { hashes: { ...resultOf({}).grading.hashes, code: A } } };
const account = (login: string, more = {}) => ({ login, studentId: '1', email: '', ...more });

/** Ada's uploads from a download, each with its note in `uploads.json`. */
function uploads(...all) {
  const notes = all.map(({ at = ON_TIME, ...more }, index) => ({
    ...{
      lab: 'lab3',
      repository: `uploads/lab3/ada/${String(index).repeat(12)}`,
      key: `k${index}`,
      uploader: `u${index}`,
    },
    ...{
      authors: ['ada'],
      times: [],
      isTimeAssumed: false,
      isLate: false,
      isDraft: false,
      at: at || undefined,
      ...more,
    },
  }));
  const owned = notes.filter(({ unassigned }) => unassigned === undefined);
  return Object.assign(
    { 'uploads.json': JSON.stringify({ uploads: notes.map(({ given, ...note }) => note), recipients: [] }) },
    rows(...owned.map(({ repository, at }) => `3,ada,${repository},,${at ?? ''},${at ? 'push' : 'none'},0`)),
    ...notes.map(({ repository }) => ({ [`${repository}/a.ts`]: '' })),
    ...owned.map(({ repository, at, key, given }) =>
      result({ folder: repository, at, files: key, ...given }),
    ),
  );
}

/** A punctual push, and a very late one whose newest code came from `login`. */
export const pushedBy = (login: string, { owner = 'ada', ownWorkAt = ON_TIME } = {}) =>
  table(
    'submissions.csv',
    'lab,owner,repository,commit,submittedAt,timeSource,sequence,writtenAt,writtenBy,ownWorkAt',
  )(
    `3,${owner},clones/ada,${A},${ON_TIME},push,0,,,`,
    `3,${owner},clones/ada,${B},${VERY_LATE},push,1,${VERY_LATE},${login},${ownWorkAt}`,
  );

/** The further cases of a kind, by their names in `CASES`. */
export const VARIANTS = {
  'outdated-choice': 'worse-late-version',
  'unequal-points': 'worse-late-version',
  'late-failure': 'worse-late-version',
  'costly-favor': 'worse-late-version',
  'outside-push': 'cost-of-staff',
  'untrusted-time': 'no-time',
  provisional: 'unofficial',
  'public-only': 'unofficial',
  'no-jail': 'unofficial',
  'other-rules': 'other-conditions',
  'upload-without-code': 'unreadable',
  'late-upload': 'no-time',
  'several-times': 'no-time',
  'incomplete-upload': 'overlooked-work',
} as const;

export const KINDS_WITH_REMEDIES = (Object.keys(KINDS) as FindingKind[]).filter(
  // Only an edit of the roster gives a student a section.
  (kind) => !traitsOf(kind).isNote && kind !== 'unknown-section',
);

export const CASES: Record<string, FileContents> = {
  misconduct: { ...result(), ...adjustments('a1,misconduct,') },
  'changed-score': { ...result(), ...released({ ada: { points: '70' } }) },
  'vanished-score': released({ ada: { points: '70' } }),
  'outdated-choice': {
    ...result({ points: 0 }),
    ...later({ points: 91 }),
    ...table('choices.csv', 'lab,owner,commit,reason')(`3,ada,${A},no code`),
  },
  'ignored-points': { ...limited, ...adjustments('a1,points,5') },
  'outdated-points': { ...result(), ...adjustments('a1-n1-for59x000000-0123abcd,points,5') },
  'double-decision': { ...result(), ...adjustments('a1-n1-0123abcd,points,5', 'a1-n1-4567abcd,points,5') },
  'running-attempt': { ...result(), ...extensions('3,ada,2020-03-20T12:00,ill') },
  'distant-extension': { ...result(), ...extensions('3,ada,2021-02-20T12:00,ill') },
  'idle-extension': { ...later(), ...extensions('3,ada,2019-02-20T12:00,ill') },
  'undecided-days': {
    ...result({ more: { provisional: true } }),
    ...result({ lab: 'lab4', at: oslo('2020-02-21T12:00') }),
  },
  'failed-by-days': {
    ...course({ slipDays: { free: 2, pointsPerExtraDay: 10, mode: 'lab-grade' } }),
    ...result({ at: VERY_LATE, points: 80 }),
    ...result({ lab: 'lab4', points: 80 }),
    'format.json': JSON.stringify(FORMAT),
    'seen.jsonl': '{"lab":"lab3","what":"pages"}\n',
  },
  'failed-by-closing': {
    ...course({ slipDays: { free: 0, maxLateDays: 0 } }),
    ...later(),
    ...result({ lab: 'lab4' }),
    'format.json': JSON.stringify(FORMAT),
    'seen.jsonl': '{"lab":"lab3","what":"pages"}\n',
  },
  'unused-row': rows(`3,dad,copy,,${ON_TIME},staff,1`),
  'unread-file': {
    ...later(),
    "extensions (Ada's).csv": extensions('3,ada,2020-02-09T12:00,ill')['extensions.csv'],
  },
  'not-graded': rows(`3,ada,uploads/1,,${ON_TIME},staff,0`),
  'no-time': { ...rows('3,ada,uploads/1,,,none,0'), ...result({ folder: 'uploads/1', at: undefined }) },
  'untrusted-time': {
    ...rows(`3,ada,clones/ada,${A},${ON_TIME},commit-unverified,0`),
    ...result({ grading: { timeSource: 'commit-unverified' } }),
  },
  'unequal-points': Object.assign(
    {},
    ...[
      [A, ON_TIME, 70],
      [B, VERY_LATE, 80],
    ].map(([commit, at, points]) =>
      result({
        commit,
        at,
        points,
        grading: {
          hashes: { files: commit, syntax: 's'.repeat(64), checks: 'c'.repeat(64), tool: 't'.repeat(64) },
        },
      }),
    ),
  ),
  'late-failure': {
    ...course({ slipDays: { free: 0, percentPerExtraDay: 10 } }),
    ...result(),
    ...later({ at: VERY_LATE }),
  },
  'punctual-not-graded': {
    ...rows(`3,ada,clones/ada,${A},${ON_TIME},push,0`, `3,ada,clones/ada,${B},${LATE},push,1`),
    ...later(),
  },
  'worse-late-version': { ...result({ points: 100 }), ...later({ points: 64 }) },
  'cost-of-staff': { ...result({ points: 100 }), ...adjustments('a1,carried-over,70') },
  'outside-push': { ...result({ points: 0 }), ...later({ at: VERY_LATE, points: 100 }), ...pushedBy('tara') },
  unreadable: {
    ...rows(`3,ada,copies/1,,${ON_TIME},push,0`),
    ...result({ folder: 'copies/1', ...problem('submission', 'It has no files of the lab.') }),
  },
  provisional: result({ more: { provisional: true } }),
  'public-only': result({ more: { scope: 'public' } }),
  'other-conditions': {
    ...two,
    ...result({ grading: { seeds: [3, 99] } }),
    ...result({ owner: 'bob', commit: B }),
  },
  'other-rules': result({ more: { safetyLimit: true } }),
  'no-jail': result({ grading: { sandbox: 'none' } }),
  unofficial: result({ more: { unofficial: ['there are no secret seeds'] } }),
  'overlooked-work': result(problem('missing', 'a.ts is missing')),
  'not-collected': { ...two, ...collected([{ owner: 'bob' }]) },
  'missing-repository': seen({ kind: 'missing-repository', name: 'lab3-ada' }),
  unfetchable: seen({ kind: 'unfetchable', name: 'lab3-ada' }),
  'second-repository': seen({ kind: 'second-repository', name: 'lab3-ada-1', commit: B }),
  'other-branch': seen({
    kind: 'other-branch',
    name: 'work',
    commit: B,
    clone: 'clones/ada',
    pushedAt: ON_TIME,
  }),
  'lost-push': seen({ kind: 'lost-push', name: B }),
  'other-file-time': {
    ...result({ at: LATE }),
    'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence,writtenAt\nlab3,ada,clones/ada,${A},${LATE},push,0,${LATE}\n`,
    ...seen({ kind: 'other-file-time', name: A, pushedAt: LATE, writtenAt: ON_TIME }),
  },
  'wrong-folder': seen({ kind: 'wrong-folder', name: 'src/a.ts', expected: 'skeletons/lab3' }),
  invitation: seen({ kind: 'invitation', name: 'ada', isExpired: true }),
  'late-repository': {
    ...later({ at: VERY_LATE }),
    ...collected([{ members: [{ login: 'ada', startedAt: LATE }] }]),
  },
  'costly-favor': {
    ...course({ counts: 'best' }),
    ...result(),
    ...later({ at: oslo('2020-02-15T12:00'), points: 85 }),
    ...result({ lab: 'lab4', at: oslo('2020-02-22T12:00'), points: 100 }),
    ...extensions('3,ada,2020-02-13T23:59,ill'),
  },
  'unassigned-upload': uploads({ unassigned: { reason: 'unknown', candidates: [] } }),
  'upload-of-member': { ...groups('3,north,ada'), ...uploads({}) },
  'competing-uploads': uploads(
    { at: oslo('2020-02-03T12:00'), given: { points: 100 } },
    { given: { points: 24 } },
  ),
  'late-upload': uploads({ at: '', times: [ON_TIME], isLate: true }),
  'several-times': uploads({ at: '', times: [ON_TIME, VERY_LATE] }),
  'changed-time': uploads({ times: [LATE] }),
  'no-upload': {
    ...uploads({}),
    'seen.jsonl': `${JSON.stringify({ lab: 'lab3', what: 'download', at: VERY_LATE, hash: 'h' })}\n`,
  },
  'missing-upload': withStatus({ at: LATE, isDownloaded: false }),
  'missing-extension': withStatus({ extension: VERY_LATE }),
  'other-lateness': withStatus({ secondsLate: { min: 60, max: 60 } }),
  'doubtful-status': withStatus({ state: 'unknown', unknown: 'Withdrawn' }),
  'not-in-canvas': {
    ...inCanvas({ isAbsent: true }),
    'seen.jsonl': `${JSON.stringify({ lab: 'lab3', what: 'canvas', at: VERY_LATE })}\n`,
  },
  'earlier-date': { ...result(), ...inCanvas({ due: '2020-02-05T23:59' }) },
  'canvas-grade': { ...result(), ...inCanvas({ grade: { value: '19', of: '20', at: NOW } }) },
  'draft-upload': uploads({ isDraft: true }),
  'incomplete-upload': uploads({ problem: 'an archive is broken' }),
  'foreign-upload': { ...two, ...uploads({ authors: ['bob'] }) },
  'upload-without-code': uploads({ given: problem('submission', 'It has no files of the lab.') }),
  'group-changed': {
    ...groups('3,south,ada'),
    ...collected([{ owner: 'north', authors: ['ada'] }]),
    ...result({ owner: 'north' }),
  },
  'possible-rename': {
    ...collected([{ owner: 'eda', authors: ['eda'] }], [account('eda')]),
    ...result({ owner: 'eda' }),
  },
  'renamed-login': { ...result(), ...collected([], [account('ada', { id: 7, renamedTo: 'alder' })]) },
  'hidden-violation': result({ points: 91, more: unsafe(true) }),
  'not-searched': result({ points: 91, grading: { searchFactor: 1 } }),
  'unsafe-pass': result({ points: 91, more: unsafe(false) }),
  'idle-lift': { ...limited, ...adjustments(`a1,lift-limit,${B}`) },
  'ignored-attempt': { ...approval, ...result(), ...adjustments(`a1,approved,${A}`, `a2,not-approved,${A}`) },
  'idle-approval': { ...approval, ...result({ points: 10 }), ...adjustments(`a1,approved,${A}`) },
  'unapproved-code': {
    ...approval,
    ...result(),
    ...later({ points: 90 }),
    ...adjustments(`a1,approved,${A}`),
  },
  'identical-code': { ...two, ...result(sameCode), ...result({ ...sameCode, owner: 'bob' }) },
  'similar-code': {
    ...two,
    'similarity/lab3/report.json': JSON.stringify({
      schema: 'similarity/1',
      threshold: 0.5,
      pairs: [{ left: 'ada', right: 'bob', similarity: 0.9, overlap: 9 }],
    }),
  },
  'regrade-request': {
    ...result(),
    'regrade-requests.json': JSON.stringify([
      { lab: 'lab3', owner: 'ada', issue: 1, url: 'u', by: 'ada', at: LATE, check: 'right', reason: 'why' },
    ]),
  },
};

/** What an assistant types into a field. */
export const TYPED = {
  at: '2020-02-06T11:00',
  until: '2020-02-09T12:00',
  repository: 'copy',
  points: '5',
  reason: 'Our mistake',
};

export function termWith(files: FileContents): string {
  return folderWith({ ...course(), ...roster('Ada Alder,1,ada,,'), 'copy/a.ts': '', ...files });
}

export const termIn = (folder: string) => termOf(readBook(folder, readPolicy(folder).course));

export const findingsIn = (folder: string, kind?: string) => findingsOfTerm(termIn(folder), kind);

export function findingsOfTerm({ book, students }, kind?: string) {
  const all = listFindings(labsOf(students, ['lab3', 'lab4'])).map((one) => ({ ...one, book }));
  return all.filter((one) => kind === undefined || one.kind === (VARIANTS[kind] ?? kind));
}

export const offersOf = (finding) => offersInBook(finding.book, finding);

/** Stands in for the judge: new work gets 100 points, and each result becomes reliable. */
export function gradeByHand(folder: string): boolean {
  for (const { lab, owner, graded, ungraded } of termIn(folder).book.work) {
    const again = graded
      .filter(({ result }) => result.problems.length === 0)
      .map(({ result, grading }) => ({ ...grading, files: grading.hashes.files, points: result.points }));
    const fresh = ungraded.map((row) => ({
      ...row,
      points: 100,
      ...(row.commit
        ? {}
        : { commit: undefined, folder: row.repository, files: row.repository.replace(/\W/g, '-') }),
    }));
    for (const { commit, folder: plain, files, points, submittedAt: at, timeSource } of [...again, ...fresh])
      writeInto(
        folder,
        resultFiles({ lab, owner, commit, folder: plain, files, points, at, grading: { timeSource } }),
      );
  }
  return true;
}
