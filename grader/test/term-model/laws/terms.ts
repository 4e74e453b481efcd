/** Generated terms, as plain data. An event has its own time, so a law can add or remove one and leave the others as they are. */
import fc from 'fast-check';
import { policiesOf } from '../../course/policy/policies.ts';
import { COURSE } from '../events.ts';
import { DAY, DUE, type LabId, MINUTE, type Rules } from '../world.ts';

const oneOf = fc.constantFrom;
export const record = <T>(fields: { [K in keyof T]: fc.Arbitrary<T[K]> }) =>
  fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<T>;

export const STUDENTS = ['ann', 'Bob', 'cyd'] as const;
export type Login = (typeof STUDENTS)[number];
/** Dee has left the course, and Eve was never in it. */
export type Sender = Login | 'dee' | 'eve';
export const GROUPS = ['team-a', 'team-b'] as const;

/** Lab 3 is individual. In Lab 4, Ann and Bob are one group, and Cyd is the other. */
export const ownerOf = (who: Sender, lab: LabId): string =>
  lab === 'lab3' || who === 'dee' || who === 'eve' ? who : GROUPS[who === 'cyd' ? 1 : 0];

/** How an upload is packed. The last two have no code that could be graded. */
const FORMS = ['loose', 'zip', 'windows zip', 'pdf', 'broken zip'] as const;
export const BAD_FORMS = [
  'pdf',
  'broken zip',
  'huge zip',
  'nested zip',
  'file and folder',
  'outside paths',
  "Ann's name",
] as const;
export type Form = (typeof FORMS)[number] | (typeof BAD_FORMS)[number];

export interface Timed {
  readonly lab: LabId;
  /** Noon, this many started days after the lab's deadline. */
  readonly day: number;
  /** Orders the events of one day. */
  readonly minute: number;
}
type By<Kind, Fields, Who = Login> = Timed & { readonly kind: Kind; readonly who: Who } & Readonly<Fields>;

export type Work = By<
  'work',
  {
    code: number;
    form: Form;
    revision?: number;
    /** The revision of a second file. */
    otherFile?: number;
    comment?: number;
    isOnBranch?: boolean;
    move?: 'merge' | 'going back';
    /** A page has advised the move. */
    isAdvised?: boolean;
  },
  Sender
>;
export type Extension = By<'extension', { until: number }>;
/** A standing extension, which staff enter on its day. */
export type Standing = By<'standing', { days: number }>;
/** If it `isEnteredLate`, it was agreed on its day, and staff enter it after its end. */
export type Resit = By<'resit', { days: number; cap: number | undefined; isEnteredLate: boolean }>;
export type Points = By<'points', { points: number }>;
export type Mark = By<'mark', { column: 'exam' | 'exam resit'; mark: string }>;
export type Oral = By<'oral', { outcome: 'passed' | 'failed' | 'absent' }>;
export type Decision = Points | Oral | Resit;
/** Two assistants each decide something in their own copy, and then merge. */
export type Merge = Timed & { readonly kind: 'merge'; readonly decisions: readonly [Decision, Decision] };
export type Deadline = Timed & { readonly kind: 'deadline' };
/** Staff change the checks or the starter code of the lab, or update the tool. */
export type Edition = Timed & { readonly kind: 'checks' | 'starter' | 'tool' };
/** The student's repository can't be fetched for some days. */
export type Outage = By<'outage', { days: number }>;
export type Request = By<'request', object>;
/** Bob moves to Cyd's group and keeps his old access, or Eve sends her login and gets her repositories. */
export type RosterChange = Timed & { readonly kind: 'move' | 'enrolment' };
/** Staff move the lab's deadline by some days. */
export type Postponement = Timed & { readonly kind: 'postponement'; readonly days: number };
/** It lasts until staff fix it, which takes them some days from the first mail about it. */
export type Fault = By<
  'expired token' | 'bad marks' | 'public repository' | 'disabled issues',
  { days: number }
>;
/** What a student does on GitHub's pages. */
export type Click = By<'merged branch' | 'closed issue' | 'reopened issue', object>;
/** Cron's run dies when GitHub has stored this many more pushes and posts. */
export type Kill = Timed & { readonly kind: 'killed run'; readonly writeCount: number };
export type Event =
  | Postponement
  | Fault
  | Click
  | Kill
  | Request
  | RosterChange
  | Work
  | Extension
  | Standing
  | Decision
  | Mark
  | Merge
  | Deadline
  | Edition
  | Outage;

/** By default, an owner's work with the same points is the same code, but no other owner has it. */
export const revisionOf = ({ who, lab, revision }: Work): number =>
  revision ?? 1 + [...STUDENTS, ...GROUPS, 'dee', 'eve'].indexOf(ownerOf(who, lab));

export const timeOf = ({ lab, day, minute }: Timed) => DUE[lab] + day * DAY - (719 - minute) * MINUTE;
/** The inverse of `timeOf`. */
export function timed(lab: LabId, time: number): Timed {
  const day = Math.ceil((time - DUE[lab]) / DAY);
  return { lab, day, minute: (time - timeOf({ lab, day, minute: 0 })) / MINUTE };
}
export const endOf = (one: Extension | Resit) =>
  DUE[one.lab] + (one.kind === 'extension' ? one.until : one.day + one.days) * DAY;
/** All extensions and resits have ended. */
export const END = DUE.lab3 + 20.5 * DAY;

/** Nothing in here may decide a grade. */
export interface Arrangement {
  /** Orders the files of a download, and the rows of each table that staff write. */
  readonly shuffle: number;
  readonly isMergeReversed: boolean;
  readonly firstUserId: number;
  /** Moodle counts groups apart from participants, so the two can have the same numbers. */
  readonly groupIds: readonly [number, number];
  /** On the platform. `groups.csv` allows no spaces. */
  readonly groupNames: readonly [string, string];
  /** How often each student has uploaded files of the same names to Canvas before. */
  readonly earlierUploadCount: number;
}

export const arrangements: fc.Arbitrary<Arrangement> = record({
  shuffle: fc.nat(23),
  isMergeReversed: fc.boolean(),
  firstUserId: oneOf(1, 1, 98),
  groupIds: oneOf<[number, number]>([71, 72], [3, 2], [1, 3], [99, 98]),
  groupNames: oneOf<readonly [string, string]>(GROUPS, GROUPS, ['Team A', 'Team B'], ['Red Rocket', 'Blå']),
  earlierUploadCount: oneOf(0, 0, 1, 8),
});

/** How Moodle's worksheet disagrees with the download or with our dates. Those about one student concern Cyd. */
export const MISHAPS = [
  'partial download',
  'download of one group',
  'reopened',
  'unknown status',
  'extension in Moodle',
  'zone in the east',
  'zone in the west',
] as const;
export type Mishap = (typeof MISHAPS)[number];

export interface Term {
  readonly platform: 'github' | 'canvas' | 'moodle';
  readonly labs: readonly LabId[];
  readonly rules: Rules;
  /** Otherwise, each member uploads to the group lab on their own. */
  readonly hasGroupUploads: boolean;
  /** The rows of staff's table of times for Canvas. With `none`, Moodle has no worksheet either. */
  readonly times: 'latest' | 'late' | 'appended' | 'none';
  readonly arrangement: Arrangement;
  readonly mishap?: Mishap;
  /** Eve is in the roster from the start. */
  readonly hasRowWithoutLogin?: boolean;
  /** Staff keep the rules in `labs/course.json`, and not in the private folder. */
  readonly hasRulesInCheckout?: boolean;
  /** Section B is due this many days after section A. Without it, the class has one deadline. */
  readonly sections?: { readonly inB: readonly Login[]; readonly days: number };
  readonly events: readonly Event[];
}

export const alone = (event: fc.Arbitrary<Event>) => event.map((one) => [one]);

export function eventsIn(labs: readonly LabId[]) {
  const by = <Kind extends string>(kind: Kind, ...days: number[]) => ({
    kind: fc.constant(kind),
    lab: oneOf(...labs),
    day: oneOf(...days),
    minute: fc.constant(0),
    who: oneOf<Login>('ann', 'ann', 'ann', 'Bob', 'Bob', 'cyd'),
  });
  const work = (...days: number[]): fc.Arbitrary<Work> =>
    record({
      ...by('work', ...days),
      code: oneOf(1, 1, 3, 4, 5),
      form: oneOf<Form>('loose', 'loose', 'loose', 'loose', 'loose', 'loose', 'zip', 'zip', ...FORMS),
    });
  const extension: fc.Arbitrary<Extension> = record({ ...by('extension', 0, 3, 9), until: oneOf(2, 4, 13) });
  const resit: fc.Arbitrary<Resit> = record({
    ...by('resit', 1, 3, 9, 9),
    days: oneOf(3, 1),
    cap: oneOf(70, 70, undefined),
    isEnteredLate: oneOf(false, false, true),
  });
  const points: fc.Arbitrary<Points> = record({ ...by('points', 5, 14), points: oneOf(5, -10) });
  const mark: fc.Arbitrary<Mark> = record({
    ...by('mark', 14),
    column: oneOf('exam', 'exam', 'exam resit'),
    mark: oneOf('95', '65', '30', '-', ''),
  });
  const oral: fc.Arbitrary<Oral> = record({
    ...by('oral', 5, 14),
    outcome: oneOf('passed', 'failed', 'passed', 'failed', 'absent'),
  });
  const onTime = resit.map((one) => ({ ...one, isEnteredLate: false }));
  const merge = record({
    ...by('merge', 5, 9, 14),
    decisions: fc.oneof(
      fc.tuple(oral, oral),
      oral.map((one) => [
        { ...one, outcome: 'passed' },
        { ...one, outcome: 'failed' },
      ]),
      fc.tuple(points, points),
      fc.tuple(fc.oneof(onTime, oral, points), onTime),
    ),
    isSameStudent: oneOf(true, true, true, false),
  }).map(
    ({ kind, lab, day, minute, who, isSameStudent, decisions }): Merge => ({
      ...{ kind, lab, day, minute },
      decisions: decisions.map((one) => ({ ...one, lab, day, ...(isSameStudent && { who }) })) as never,
    }),
  );
  const deadline = record({ ...by('deadline', 1, 3, 5, 11) }).map(({ who: _, ...one }): Deadline => one);
  /** Most students use the time that they are given. */
  const used = (event: fc.Arbitrary<Extension | Resit>) =>
    fc.tuple(event, work(0)).map(([one, { code, form }]): Event[] => {
      const day = one.kind === 'resit' ? one.day + 1 : one.until - 1;
      return [one, { kind: 'work', lab: one.lab, day, minute: 0, who: one.who, code, form }];
    });
  /** An illness is confirmed when the resit has already begun. */
  const illness = used(resit).map(([one, upload]): Event[] => {
    const { lab, day, who } = upload as Work;
    return [one, upload, { kind: 'extension', lab, day, minute: 0, who: who as Login, until: day + 1 }];
  });
  return { work, extension, resit, points, mark, oral, merge, deadline, used, illness };
}

function termsOf(labs: readonly LabId[]): fc.Arbitrary<Term> {
  const { work, extension, resit, points, mark, oral, merge, deadline, used, illness } = eventsIn(labs);
  const episode = fc.oneof(
    { weight: 1, arbitrary: illness },
    { weight: 4, arbitrary: alone(work(0, 1, 2, 4, 7, 10)) },
    { weight: 2, arbitrary: used(extension) },
    { weight: 3, arbitrary: used(resit) },
    { weight: 2, arbitrary: alone(merge) },
    { weight: 2, arbitrary: alone(deadline) },
    ...[extension, resit, points, mark, oral].map((one) => ({ weight: 1, arbitrary: alone(one) })),
  );
  const course = { ...COURSE, labs: COURSE.labs.filter(({ id }) => labs.includes(id)) };
  const gradings =
    labs.length === 1 ? oneOf(['points']) : oneOf(['points', 'points'], ['pass-fail', 'points']);
  return record({
    platform: oneOf<Term['platform']>('canvas', 'canvas', 'moodle', 'moodle', 'github'),
    rules: policiesOf(course, gradings),
    hasGroupUploads: fc.boolean(),
    times: oneOf<Term['times']>('latest', 'latest', 'late', 'late', 'appended', 'appended', 'none'),
    arrangement: arrangements,
    first: fc.tuple(...labs.flatMap(() => STUDENTS.map(() => fc.option(work(-1, 0), { freq: 4 })))),
    episodes: fc.array(episode, { maxLength: 6, size: 'max' }),
  }).map(({ first, episodes, rules, ...settings }) => {
    // Ann always submits, because a platform has no empty download.
    const punctual = first.flatMap((one, i): Work[] => {
      const [who, lab] = [STUDENTS[i % 3], labs[Math.floor(i / 3)]];
      const plain = { kind: 'work', day: 0, minute: 0, code: 4, form: 'loose' } as const;
      return one === null && who !== 'ann' ? [] : [{ ...(one ?? plain), who, lab }];
    });
    return {
      ...{ ...settings, labs },
      rules: {
        ...{ ...rules, approval: undefined, safetyLimit: false },
        ...{ finalGrade: { labs: 50, exam: 50 }, letters: { A: 85, C: 60, F: 0 } },
      },
      events: [...punctual, ...episodes.flat()].map((one, i) => ({ ...one, minute: 10 * (i + 1) })),
    };
  });
}

const [individual, group, both] = [termsOf(['lab3']), termsOf(['lab4']), termsOf(['lab3', 'lab4'])];
export const terms: fc.Arbitrary<Term> = fc.noBias(
  fc.oneof(individual, individual, group, group, group, both),
);

/** The events are moved to a lab that the term has, and follow its own events of the same day. */
export function withEvents(term: Term, added: readonly Event[]): Term {
  const moved = added.map((one, i) => ({
    ...one,
    lab: term.labs.includes(one.lab) ? one.lab : term.labs[0],
    minute: 500 + 10 * i,
  }));
  return { ...term, events: [...term.events, ...moved] };
}
