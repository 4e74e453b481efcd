/** The people, assignments and submissions of the stand-in, and the rules by which Canvas changes them. */

export interface Person {
  readonly id: string;
  name: string;
  email?: string;
  sisId?: string;
  section: string;
  state: 'active' | 'invited' | 'inactive' | 'completed';
  /** The name of her group in the only group set. */
  group?: string | undefined;
}

export interface Assignment {
  readonly id: string;
  name: string;
  due_at: string | null;
  /** Other due dates, by section or user. */
  overrides: Record<string, string>;
  published: boolean;
  points_possible: number;
  grading_type: string;
  submission_types: string[];
  group_category_id: string | null;
  grade_group_students_individually: boolean;
  post_manually?: boolean;
  anonymous_grading?: boolean;
  moderated_grading?: boolean;
}

export interface Submission {
  attempts: { at: string; files: string[]; group: string | undefined }[];
  comments: { author: string; text: string; files: string[]; attempt: number }[];
  entered: number | null;
  grader: string | null;
  gradedAt: string | null;
  excused: boolean;
  lateStatus: string | null;
}

/** Plain data, so that a test can copy it. */
interface State {
  /** Ids are beyond JavaScript's exact numbers. */
  lastId: bigint;
  people: Person[];
  groups: Map<string, string>;
  assignments: Assignment[];
  submissions: Map<string, Submission>;
  /** A file without bytes was deleted, or its upload isn't confirmed. */
  files: Map<string, { name: string; size: number; bytes?: Uint8Array | undefined }>;
  /** Of the late policy, for each started day. */
  latePercent: number;
}

export const TEACHER = '7';
export const GROUP_SET = '5';
const DAY_MS = 86_400_000;

export class Records {
  state: State = {
    ...{ lastId: 70530000000000001n, people: [], groups: new Map(), assignments: [] },
    ...{ submissions: new Map(), files: new Map(), latePercent: 0 },
  };

  nextId(): string {
    return String(this.state.lastId++);
  }

  enroll(given: Pick<Person, 'name'> & Partial<Person>): Person {
    const person: Person = { id: this.nextId(), section: 'A', state: 'active', ...given };
    this.state.people.push(person);
    return person;
  }

  assign(given: Pick<Assignment, 'name'> & Partial<Assignment>): Assignment {
    const assignment: Assignment = {
      ...{
        id: this.nextId(),
        due_at: null,
        overrides: {},
        published: true,
        points_possible: 100,
        grading_type: 'points',
      },
      ...{
        submission_types: ['online_upload'],
        group_category_id: null,
        grade_group_students_individually: true,
      },
      ...given,
    };
    this.state.assignments.push(assignment);
    return assignment;
  }

  /** The id of a group or section. */
  idOf(name: string): string {
    const id = this.state.groups.get(name) ?? this.nextId();
    this.state.groups.set(name, id);
    return id;
  }

  submission(assignment: Pick<Assignment, 'id'>, person: Pick<Person, 'id'>): Submission {
    const key = `${assignment.id} ${person.id}`;
    const blank = { entered: null, grader: null, gradedAt: null, excused: false, lateStatus: null };
    const found = this.state.submissions.get(key) ?? { attempts: [], comments: [], ...blank };
    this.state.submissions.set(key, found);
    return found;
  }

  /** Each member of her group gets a copy, and loses the status that kept the late policy away. */
  submit(assignment: Assignment, person: Person, at: number, contents: Record<string, Uint8Array>): void {
    const files = Object.entries(contents).map(([name, bytes]) => {
      const id = this.nextId();
      this.state.files.set(id, { name, size: bytes.length, bytes });
      return id;
    });
    const group = assignment.group_category_id ? person.group : undefined;
    for (const member of this.#membersWith(assignment, person)) {
      const own = this.submission(assignment, member);
      own.attempts.push({ at: new Date(at).toISOString().replace(/\.\d+/, ''), files, group });
      own.lateStatus = null;
    }
  }

  /** `value` is points, `EX`, or empty. A partial score clears the grade of a pass/fail assignment. */
  grade(assignment: Assignment, person: Person, value: string, lateStatus?: string): void {
    const spreads = !assignment.grade_group_students_individually && value !== 'EX';
    const isPartial =
      assignment.grading_type === 'pass_fail' && ![0, assignment.points_possible].includes(Number(value));
    for (const member of spreads ? this.#membersWith(assignment, person) : [person]) {
      const own = this.submission(assignment, member);
      if (member !== person && own.excused) continue;
      const entered = value === 'EX' || value === '' || isPartial ? null : Number(value);
      Object.assign(own, {
        entered,
        excused: value === 'EX',
        grader: TEACHER,
        gradedAt: new Date().toISOString(),
      });
      own.lateStatus = lateStatus ?? own.lateStatus;
    }
  }

  dueAt({ overrides, due_at: usual }: Assignment, { id, section }: Person): string | null {
    return overrides[id] ?? overrides[section] ?? usual;
  }

  daysLate(assignment: Assignment, person: Person, at: string | undefined): number {
    const due = this.dueAt(assignment, person);
    if (!at || !due || this.submission(assignment, person).lateStatus === 'none') return 0;
    return Math.max(0, Math.ceil((Date.parse(at) - Date.parse(due)) / DAY_MS));
  }

  /** What the student sees. The late policy judges her last attempt. */
  score(assignment: Assignment, person: Person): number | null {
    const { entered, attempts } = this.submission(assignment, person);
    const percent = this.daysLate(assignment, person, attempts.at(-1)?.at) * this.state.latePercent;
    return entered === null ? null : Math.max(0, entered - (percent * assignment.points_possible) / 100);
  }

  #membersWith({ group_category_id: set }: Assignment, person: Person): Person[] {
    return set && person.group ? this.state.people.filter(({ group }) => group === person.group) : [person];
  }
}
