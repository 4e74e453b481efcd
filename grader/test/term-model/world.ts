/** What really happened in a term. The model and the fakes read this; the tool sees only the fakes and the private folder. */
import { createHash } from 'node:crypto';
import type { Attempt, NaiveCourse } from '../course/policy/naive.ts';

export const MINUTE = 60_000;
export const DAY = 24 * 60 * MINUTE;

/** The first is individual, the second for groups. */
export const LABS = ['lab3', 'lab4'] as const;
export type LabId = (typeof LABS)[number];
const FIRST_DUE = Date.parse('2020-02-06T23:59+01:00');
export const DUE = { lab3: FIRST_DUE, lab4: FIRST_DUE + 2 * DAY };
export const LAST_DAY = FIRST_DUE + 8 * DAY;
export const WEIGHTS = { lab3: 25, lab4: 75 };
/** The points of all students in the other parts of the final grade. */
export const MARKS = { project: 70, quiz: 30, exam: 85 };
/** The points of each version of the code. Version 0 is the starter code. */
export const POINTS = [0, 100, 100, 80, 60, 20, 80, 80, 80];
/** The versions that break a safety guarantee, and the seed that shows it. */
export const UNSAFE: Record<number, 'public' | 'secret'> = { 6: 'public', 7: 'public', 8: 'secret' };

/** The contents of `course.json`. */
export interface Rules extends NaiveCourse {
  safetyLimit: boolean;
  earlyVerdict?: boolean;
  oralExamRequired?: boolean;
}

export interface Student {
  readonly id: number;
  /** In the roster. */
  login: string;
  githubLogin: string;
  /** Whether a `deadline` has seen the account under the roster's login. */
  isKnown: boolean;
  /** The login has changed in the roster, and only the next `deadline` can know that it is the same account. */
  isRenamePending?: boolean;
  readonly repository: Record<LabId, Repository>;
  readonly formerGroups: Repository[];
  /** The repositories in which a `deadline` found work while the student was a member. */
  readonly seenWorkingIn: Set<Repository>;
  readonly extensions: { lab: LabId; until: number }[];
  readonly adjustments: {
    lab: LabId;
    points: number;
    reason: string;
    id: string;
    code: number | undefined;
  }[];
  readonly attempts: (Attempt & { id: string })[];
  readonly forgivenDays: Record<LabId, number>;
  readonly lifts: { lab: LabId; code: number; repository: Repository }[];
  /** The code that was last released with a limit, unless the rules have changed since. */
  liftable: Partial<Record<LabId, number | undefined>>;
  readonly confirmed: Set<LabId>;
}

export interface Push {
  readonly commit: string;
  readonly code: number;
  readonly comment: number;
  readonly at: number;
  readonly isForced: boolean;
  readonly by?: Student | undefined;
  /** Tells apart different code with the same points. */
  readonly revision?: number | undefined;
  /** The revision of a second file, which doesn't change the points. */
  readonly otherFile?: number | undefined;
  /** The commit of the other branch that this one merges. */
  readonly merged?: string | undefined;
}

export interface Request {
  readonly number: number;
  readonly at: number;
  readonly by: Student;
  readonly comments: string[];
  isOpen: boolean;
  /** Its author has closed it. */
  isWithdrawn?: boolean;
  isCollected: boolean;
  /** The reasons of the decisions that name it. */
  readonly answers: string[];
  /** Later decisions that name no request, and so may be meant for this one. */
  readonly unnamed: string[];
}

export interface Repository {
  readonly id: number;
  readonly lab: LabId;
  name: string;
  readonly group?: string | undefined;
  readonly readers: Set<Student>;
  /** The first one has the starter code. */
  readonly pushes: Push[];
  /** The pushes that staff have fetched. */
  collected: Push[];
  /** It was renamed before staff first saw it. */
  isLost: boolean;
  /** It has a row in `repositories.csv`. */
  isAssigned?: boolean;
  isUnreachable?: boolean;
  isPublic?: boolean;
  hasIssuesDisabled?: boolean;
  /** The state of the issue with the tool's posts. */
  isNewsOpen?: boolean;
  otherBranch?: Push;
  /** The pushes to that branch before its last one. */
  readonly earlierOnBranch: Push[];
  hasCopy?: boolean;
  readonly requests: Request[];
  readonly pages: Map<string, string>;
}

/** A new issue or a comment, other than the answer to a request. GitHub mails it to the readers whom it mentions. */
export interface Post {
  readonly repository: Repository;
  readonly issue: number;
  readonly text: string;
  readonly at: number;
}

export class World {
  now = FIRST_DUE - 2 * DAY;
  students: Student[] = [];
  readonly accounts: Student[] = [];
  readonly repositories: Repository[] = [];
  readonly commits = new Map<string, Push & { lab: LabId }>();
  /** All pages and comments, with those who could read them when they were written. */
  readonly written: { text: string; place: string; readers: Student[]; isPublic?: boolean }[] = [];
  readonly posts: Post[] = [];
  isTokenExpired = false;
  readonly rules: Rules;
  /** Called while the judge runs. */
  onJudging?: (() => unknown) | undefined;
  /** Called when GitHub has stored a push or a post, before it replies. */
  onStored?: (() => void) | undefined;

  constructor(rules: Rules, groups: readonly [string, string] = ['north', 'south']) {
    this.rules = { ...rules };
    const [north, south] = [this.create('lab4', groups[0]), this.create('lab4', groups[1])];
    this.enrol('ann', north);
    this.enrol('Bob', north);
    this.enrol('cyd', south);
  }

  enrol(login: string, group: Repository = this.create('lab4', login)): Student {
    const student: Student = {
      ...{ id: 101 + this.accounts.length, login, githubLogin: login, isKnown: false, confirmed: new Set() },
      ...{
        formerGroups: [],
        seenWorkingIn: new Set(),
        extensions: [],
        adjustments: [],
        attempts: [],
        forgivenDays: { lab3: 0, lab4: 0 },
        lifts: [],
        liftable: {},
      },
      repository: { lab3: this.create('lab3', login), lab4: group },
    };
    for (const lab of LABS) student.repository[lab].readers.add(student);
    this.students.push(student);
    this.accounts.push(student);
    return student;
  }

  create(lab: LabId, owner: string): Repository {
    const repository = {
      ...{ id: this.repositories.length + 1, lab, name: `${lab}-${owner}`, isLost: false },
      ...{ group: lab === 'lab4' ? owner : undefined, readers: new Set<Student>(), pages: new Map() },
      ...{ pushes: [this.commit(lab, 0, 0)], earlierOnBranch: [], collected: [], requests: [] },
    };
    this.repositories.push(repository);
    return repository;
  }

  commit(
    lab: LabId,
    code: number,
    comment: number,
    isForced = false,
    revision?: number,
    otherFile?: number,
  ): Push {
    // The order of ids says nothing about the order of commits.
    const commit = createHash('sha1').update(String(this.commits.size)).digest('hex');
    const push = { commit, code, comment, at: this.now, isForced, revision, otherFile };
    this.commits.set(commit, { ...push, lab });
    return push;
  }

  membersOf(repository: Repository): Student[] {
    return this.students.filter((one) => one.repository[repository.lab] === repository);
  }
}

/** What a student adds to the starter code. The fake judge reads the version. */
export const codeText = ({ code, revision }: Pick<Push, 'code' | 'revision'>) =>
  (code ? `export const version = ${code};\n` : '') +
  (revision ? `export const revision = ${revision};\n` : '');

/** Oslo in winter. */
export const localTime = (time: number) => new Date(time + 60 * MINUTE).toISOString().slice(0, 16);

/** Only this student may read it. */
export const secretOf = ({ id }: Student) => `hospital${id}`;

export function required<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('A value is missing.');
  return value;
}
