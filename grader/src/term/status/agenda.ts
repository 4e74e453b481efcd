/**
 * The steps of one run of `deadline`. Each task changes the facts of the next one, so the run asks for its steps task by task.
 * Grades can't be computed before the work is graded, so the steps up to there come from the book alone.
 */

import type { DatedCourse } from '../../course/policy/course.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { dueAt } from '../gradebook/age/moments.ts';
import type { Book } from '../gradebook/book/book.ts';
import type { Term } from '../gradebook/term.ts';
import { rowsToGrade } from '../grading/outdated.ts';
import { factsOf } from './facts.ts';
import { isEarlyIn, labSteps } from './lab-plan.ts';
import type { Withdrawal } from './roster-gaps.ts';
import { toWithdraw } from './roster-gaps.ts';
import type { Step } from './step.ts';
import { isForDeadline, stepOf, withTask } from './step.ts';

export interface Grading extends Step {
  /** Of submissions.csv, by their source. Without any, the longer search may still be left. */
  readonly rows: readonly string[];
}

export class Agenda {
  /** The named labs, or else all that were due when the run began. Final ones too, because requests and pushes can still come. */
  labs: readonly string[];
  readonly #named: readonly string[] | undefined;
  readonly #begun: number;
  readonly #leftOut: string[] = [];

  constructor(course: DatedCourse, named: readonly string[] | undefined, begun: number) {
    this.#named = named;
    this.#begun = begun;
    this.labs = named ?? course.labs.map(({ id }) => id).filter((id) => dueAt(course, id) < begun);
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

  toCollect(): Step[] {
    return this.labs.map((lab) => stepOf('collect', lab));
  }

  toWithdraw(book: Book): Withdrawal[] {
    return toWithdraw(book).filter((step) => this.#includes(step));
  }

  toGrade(book: Book, sandbox: Sandbox['kind']): Grading[] {
    const needed = rowsToGrade(book, this.labs, sandbox);
    return this.labs.flatMap((lab) => {
      const pushes = book.work.flatMap((work) => (work.lab === lab ? work.pushes : []));
      const rows = pushes.filter(({ source }) => needed.has(source));
      const owners = [...new Set(rows.map(({ owner }) => owner))];
      return pushes.length === 0
        ? []
        : { ...stepOf('grade', lab), owners, rows: rows.map(({ source }) => source) };
    });
  }

  /** What is left for this run once there are grades. */
  stepsIn(term: Term): Step[] {
    const facts = factsOf(term);
    return facts.labs.flatMap((lab) => {
      const isNamed = this.#named?.includes(lab.lab);
      // If the free slip days ended during this run, it hasn't collected their last pushes.
      const canRelease = isNamed || !isEarlyIn({ now: this.#begun }, lab);
      return labSteps(facts, lab, isNamed)
        .filter((step) => isForDeadline(step) && this.#includes(step))
        .filter(({ task }) => canRelease || task !== 'release');
    });
  }

  #includes({ task, lab = '' }: Step): boolean {
    // A personal page has the verdicts of all labs, so no lab can be published without them.
    if (task === 'tell' || this.labs.includes(lab)) return true;
    // Pages and access can be out of date before a lab is due.
    return this.#named === undefined && (task === 'publish' || task === 'withdraw');
  }
}
