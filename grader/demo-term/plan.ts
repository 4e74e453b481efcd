import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../src/course/policy/course.ts';
import { labNumber } from '../src/course/policy/lab-id.ts';
import { spanOf } from '../src/course/policy/sections.ts';
import type { TimeSource } from '../src/course/policy/submissions.ts';
import { SeededRandom } from '../src/term/exam/seeded-random.ts';
import { FIRST_NAMES, LAST_NAMES } from './names.ts';
import type { Sample, TermLab } from './samples.ts';

export interface TermSize {
  readonly students: number;
  readonly groups: number;
  readonly seed: number;
}

interface PlannedStudent {
  readonly name: string;
  readonly studentId: string;
  readonly login: string;
  readonly email: string;
  readonly section: string;
}

export interface PlannedPush {
  readonly lab: string;
  readonly owner: string;
  /** The login of the author. */
  readonly by: string;
  readonly sample: Sample;
  readonly at: Temporal.Instant;
  readonly timeSource: TimeSource;
  readonly sequence: number;
  /** The group or student for whom staff choose this submission. */
  readonly chosenFor?: string;
}

/** The students and pushes of a synthetic term. */
export interface TermPlan {
  readonly students: readonly PlannedStudent[];
  /** Logins of each group, by lab. */
  readonly groups: ReadonlyMap<
    string,
    readonly { readonly group: string; readonly members: readonly string[] }[]
  >;
  readonly pushes: readonly PlannedPush[];
}

/** A push of a student or group. */
interface Attempt {
  /** `any`: good or flawed. */
  readonly kind: Sample['kind'] | 'any';
  /** A local time, or the hours after the deadline. */
  readonly when: number | string;
  readonly timeSource?: TimeSource;
  readonly sequence?: number;
  /** Push the same files as in the attempt with this index. */
  readonly as?: number;
  readonly chosen?: 'for-all' | 'for-one';
}

/** Attempts by lab. */
type Pattern = Readonly<Record<string, readonly Attempt[]>>;

const onTime: readonly Attempt[] = [
  { kind: 'partial', when: -90 },
  { kind: 'any', when: -20 },
];
const late = (days: number, kind: Attempt['kind'] = 'any'): readonly Attempt[] => [
  { kind: 'partial', when: -40 },
  { kind, when: days * 24 - 6 },
];

/** Groups in labs 3 to 5. These patterns contain all special cases of the rules. */
const GROUP_PATTERNS: readonly Pattern[] = [
  { lab3: onTime, lab4: onTime, lab5: [{ kind: 'flawed', when: -5 }] },
  { lab3: late(2), lab4: late(3), lab5: late(1) },
  { lab3: onTime, lab4: late(4), lab5: onTime },
  // Ten and eleven days late, with a change of clocks on March 29.
  { lab3: onTime, lab4: [{ kind: 'good', when: '2020-03-29T23:59' }], lab5: onTime },
  { lab3: onTime, lab4: [{ kind: 'good', when: '2020-03-30T00:30' }], lab5: onTime },
  { lab3: [{ kind: 'skeleton', when: -3 }], lab4: onTime },
  // After the last day, so only students with an extension can submit.
  {
    lab3: onTime,
    lab4: onTime,
    lab5: [
      { kind: 'partial', when: -9 },
      { kind: 'good', when: '2020-04-23T10:00' },
    ],
  },
  {
    lab3: [{ kind: 'good', when: -9, timeSource: 'none' }],
    lab4: [{ kind: 'good', when: 20, timeSource: 'commit-unverified' }],
    lab5: onTime,
  },
  // A late push that doesn't change the lab's files is not a late submission.
  {
    lab3: [
      { kind: 'good', when: -9 },
      { kind: 'good', when: 300, as: 0 },
    ],
    lab4: onTime,
    lab5: onTime,
  },
  // The last push restores earlier files, which then count.
  {
    lab3: onTime,
    lab4: [
      { kind: 'good', when: -60 },
      { kind: 'flawed', when: -30 },
      { kind: 'good', when: -10, as: 0 },
    ],
    lab5: onTime,
  },
  // Two pushes at the same time.
  {
    lab3: onTime,
    lab4: onTime,
    lab5: [
      { kind: 'partial', when: -10, sequence: 8 },
      { kind: 'good', when: -10, sequence: 9 },
    ],
  },
  {
    lab3: [
      { kind: 'good', when: -8, chosen: 'for-all' },
      { kind: 'partial', when: 30 },
    ],
    lab4: onTime,
    lab5: late(2),
  },
  {
    lab3: onTime,
    lab4: [
      { kind: 'flawed', when: -8, chosen: 'for-one' },
      { kind: 'good', when: 90 },
    ],
    lab5: onTime,
  },
  // A late submission that lowers the lab grade.
  { lab3: late(4), lab4: onTime, lab5: [{ kind: 'partial', when: 6 * 24 - 3 }] },
  { lab3: late(5, 'flawed'), lab4: late(5, 'flawed'), lab5: late(5, 'flawed') },
  { lab3: [], lab4: [], lab5: [{ kind: 'good', when: '2020-04-24T12:00' }] },
  // The last moment that is on time, and the first that is late.
  {
    lab3: [{ kind: 'good', when: '2020-02-20T23:59:59.999' }],
    lab4: [{ kind: 'good', when: '2020-03-20T00:00' }],
    lab5: onTime,
  },
];

/** Students in labs 1 and 2. */
const STUDENT_PATTERNS: readonly Pattern[] = [
  { lab1: onTime, lab2: onTime },
  { lab1: onTime, lab2: late(1) },
  { lab1: late(3), lab2: onTime },
  { lab1: late(7), lab2: onTime },
  { lab1: onTime, lab2: [{ kind: 'flawed', when: -7 }] },
  { lab1: [], lab2: onTime },
  { lab1: late(1), lab2: late(2) },
  {
    lab1: [
      { kind: 'skeleton', when: -5 },
      { kind: 'good', when: 50 },
    ],
    lab2: onTime,
  },
];

/** Plans a synthetic term. The same size and seed result in the same plan. */
export function planTerm(course: DatedCourse, labs: readonly TermLab[], size: TermSize): TermPlan {
  const random = new SeededRandom(size.seed);
  const students = planStudents(size.students);
  const groups = planGroups(course, students, size);
  const pushes: PlannedPush[] = [];
  const plan = (lab: TermLab, owner: string, members: readonly string[], attempts: readonly Attempt[]) => {
    const deadline = course.labs.find(({ id }) => id === lab.id)?.deadline;
    if (deadline === undefined) return;
    const pushed: Sample[] = [];
    attempts.forEach((attempt, index) => {
      const earlier = attempt.as === undefined ? undefined : pushed[attempt.as];
      const sample = earlier ?? random.pick(candidates(lab, attempt.kind, pushed));
      if (sample === undefined) return;
      pushed.push(sample);
      pushes.push({
        lab: lab.id,
        owner,
        by: members[index % members.length] ?? owner,
        sample,
        at: timeOf(course, spanOf(deadline).last, attempt, random),
        timeSource: attempt.timeSource ?? 'push',
        sequence: attempt.sequence ?? 0,
        ...(attempt.chosen === undefined
          ? {}
          : { chosenFor: attempt.chosen === 'for-one' ? (members[0] ?? owner) : owner }),
      });
    });
  };
  for (const lab of labs) {
    const entry = course.labs.find(({ id }) => id === lab.id);
    if (entry?.work === 'group') {
      (groups.get(lab.id) ?? []).forEach(({ group, members }, index) => {
        const pattern = GROUP_PATTERNS[(index + size.seed) % GROUP_PATTERNS.length];
        plan(lab, group, members, pattern?.[lab.id] ?? []);
      });
    } else {
      students.forEach(({ login }, index) => {
        const pattern = STUDENT_PATTERNS[(index + size.seed) % STUDENT_PATTERNS.length];
        plan(lab, login, [login], pattern?.[lab.id] ?? []);
      });
    }
  }
  return { students, groups, pushes };
}

function planStudents(count: number): PlannedStudent[] {
  return Array.from({ length: count }, (_, index) => {
    const first = FIRST_NAMES[index % FIRST_NAMES.length] ?? 'Ada';
    const last =
      LAST_NAMES[(index * 7 + Math.floor(index / FIRST_NAMES.length)) % LAST_NAMES.length] ?? 'Moe';
    // Names repeat only in a class that has used all combinations.
    const round = Math.floor(index / (FIRST_NAMES.length * LAST_NAMES.length));
    // Logins can contain only ASCII letters.
    const login = `${first}-${last}${round === 0 ? '' : round + 1}`.toLowerCase().replaceAll('å', 'a');
    return {
      name: `${first} ${last}`,
      studentId: String(240_001 + index * 13),
      login,
      email: `${login}@example.org`,
      section: index % 2 === 0 ? 'A' : 'B',
    };
  });
}

/** All labs have the same groups, except that two students swap their groups in the last lab. */
function planGroups(
  course: DatedCourse,
  students: readonly PlannedStudent[],
  { groups: count }: TermSize,
): TermPlan['groups'] {
  const logins = students.map(({ login }) => login);
  const groupLabs = course.labs
    .filter(({ work }) => work === 'group')
    .map(({ id }) => id)
    .sort((a, b) => labNumber(a) - labNumber(b));
  const members = Array.from({ length: count }, (_, index) =>
    logins.slice(
      Math.floor((index * logins.length) / count),
      Math.floor(((index + 1) * logins.length) / count),
    ),
  );
  const [first = [], second = [], ...rest] = members;
  const swapped = [
    [...first.slice(1), ...second.slice(0, 1)],
    [...second.slice(1), ...first.slice(0, 1)],
    ...rest,
  ];
  return new Map(
    groupLabs.map((lab, index) => {
      const own = index > 0 && index === groupLabs.length - 1 && count > 1 ? swapped : members;
      return [
        lab,
        own.map((list, at) => ({ group: `group-${String(at + 1).padStart(2, '0')}`, members: list })),
      ];
    }),
  );
}

/** The samples of a kind, if possible without those that were already used. */
function candidates({ samples }: TermLab, kind: Attempt['kind'], used: readonly Sample[]): readonly Sample[] {
  const ofKind = samples.filter((sample) =>
    kind === 'any' ? ['good', 'flawed'].includes(sample.kind) : sample.kind === kind,
  );
  const some = ofKind.length > 0 ? ofKind : samples;
  const unused = some.filter((sample) => !used.includes(sample));
  return unused.length > 0 ? unused : some;
}

function timeOf(
  course: DatedCourse,
  deadline: string,
  { when, sequence }: Attempt,
  random: SeededRandom,
): Temporal.Instant {
  // Pushes with a sequence number have the same time.
  const earlier = sequence === undefined ? random.below(45 * 60) : 0;
  const local =
    typeof when === 'string'
      ? Temporal.PlainDateTime.from(when)
      : Temporal.PlainDateTime.from(deadline).add({ seconds: when * 3600 - earlier });
  return local.toZonedDateTime(course.timeZone).toInstant();
}
