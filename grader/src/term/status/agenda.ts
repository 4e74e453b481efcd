/**
 * Selects the steps of one run of `deadline`.
 *
 * A run collects, grades and releases its own labs: those named with `--lab`, or else all that were due when it began. In the other
 * labs, it only keeps students up to date. Each task changes the facts of the next one, so the run asks for its steps task by task.
 */

import type { DatedCourse } from '../../course/policy/course.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { type Book, firstDueAt, type Term } from '../gradebook/gradebook.ts';
import { rowsToGrade } from '../grading/outdated.ts';
import { factsOf } from './facts.ts';
import { type Given, isEarlyIn, labSteps } from './lab-plan.ts';
import type { Withdrawal } from './roster-gaps.ts';
import { toWithdraw } from './roster-gaps.ts';
import type { Step, Task } from './step.ts';
import { isForDeadline, stepOf, withTask } from './step.ts';

export interface Grading extends Step {
  /** Of submissions.csv, by their source. Without any, the longer search may still be left. */
  readonly rows: readonly string[];
}

/** The tasks that a run also does in labs that aren't its own. */
const IN_ALL_LABS = {
  // A personal page has the verdicts of all labs, so no lab can be published without them.
  named: ['tell'],
  // Pages and access can be out of date before a lab is due.
  term: ['tell', 'publish', 'withdraw'],
} satisfies Record<string, Task[]>;

export class Agenda {
  /** The run's own labs. Final ones are among them, because requests and pushes can still come. */
  labs: readonly string[];
  readonly #named: readonly string[];
  readonly #inAllLabs: readonly Task[];
  readonly #begun: number;
  readonly #early: boolean;
  readonly #leftOut: string[] = [];

  constructor(course: DatedCourse, named: readonly string[] | undefined, begun: number, early = false) {
    this.labs = named ?? course.labs.map(({ id }) => id).filter((id) => firstDueAt(course, id) < begun);
    this.#named = named ?? [];
    this.#inAllLabs = named ? IN_ALL_LABS.named : IN_ALL_LABS.term;
    this.#begun = begun;
    this.#early = early;
  }

  /** The lab isn't collected, graded or released in this run. */
  leaveOut(lab: string): void {
    this.labs = this.labs.filter((other) => other !== lab);
    this.#leftOut.push(lab);
  }

  /** The steps that fail because their lab is left out. */
  skipped(steps: readonly Step[]): Step[] {
    return withTask(steps, 'collect', 'fetch-again', 'grade', 'release').filter(({ lab = '' }) =>
      this.#leftOut.includes(lab),
    );
  }

  toWithdraw(book: Book): Withdrawal[] {
    return toWithdraw(book).filter((step) => this.#includes(step));
  }

  /** There are no grades before this step, so it comes from the book alone. */
  toGrade(book: Book, sandbox: Sandbox['kind']): Grading[] {
    const needed = rowsToGrade(book, this.labs, sandbox);
    return this.labs.flatMap((lab) => {
      const pushes = book.work.flatMap((work) => (work.lab === lab ? work.pushes : []));
      if (pushes.length === 0) return [];
      const rows = pushes.filter(({ source }) => needed.has(source));
      const owners = [...new Set(rows.map(({ owner }) => owner))];
      return { ...stepOf('grade', lab), owners, rows: rows.map(({ source }) => source) };
    });
  }

  /** What is left for this run once there are grades. */
  stepsIn(term: Term): Step[] {
    const facts = factsOf(term);
    return facts.labs.flatMap((lab) => {
      const given: Given = this.#named.includes(lab.lab) ? { isNamed: true, early: this.#early } : {};
      // If the free slip days ended during this run, it hasn't collected their last pushes.
      const canRelease = given.early || !isEarlyIn({ now: this.#begun }, lab);
      return labSteps(facts, lab, given)
        .filter((step) => isForDeadline(step) && this.#includes(step))
        .filter(({ task }) => canRelease || task !== 'release');
    });
  }

  #includes({ task, lab = '' }: Step): boolean {
    return this.labs.includes(lab) || this.#inAllLabs.includes(task);
  }
}
