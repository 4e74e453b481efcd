import { join } from 'node:path';
import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import { readLab } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import { plainTime } from '../../../course/policy/dates.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { withLock } from '../../../files/lock.ts';
import { now } from '../../../files/times.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { counted } from '../../../plain-text.ts';
import {
  hasResults,
  readiness,
  release,
  unreleased,
  wasRevealed,
} from '../../../term/gradebook/actions/release.ts';
import { dueAt } from '../../../term/gradebook/age/moments.ts';
import { isPastTerm } from '../../../term/gradebook/age/results.ts';
import { awaitedBy, seenIn } from '../../../term/gradebook/age/sources.ts';
import { canBeSettled } from '../../../term/gradebook/attention/finding.ts';
import type { Book } from '../../../term/gradebook/book/book.ts';
import { openBook, readBook } from '../../../term/gradebook/book/book.ts';
import { PrivateFolderError } from '../../../term/gradebook/folder/folder-errors.ts';
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import type { GivenOptions } from '../../../term/gradebook/remedies/command.ts';
import { rememberResults } from '../../../term/gradebook/results/results.ts';
import { studentLab } from '../../../term/gradebook/scores/student-lab.ts';
import { changeFolder } from '../../../term/gradebook/tables/change.ts';
import type { Policy } from '../../../term/gradebook/tables/policy.ts';
import type { Term } from '../../../term/gradebook/term.ts';
import { labsOf, termOf } from '../../../term/gradebook/term.ts';
import { batch } from '../../../term/grading/batch.ts';
import { recordChecks, rowsToGrade } from '../../../term/grading/outdated.ts';
import { isOnGitHub } from '../../../term/status/published.ts';
import { savedStatus } from '../../../term/status/saved.ts';
import type { TermStatus } from '../../../term/status/status.ts';
import { statusOf } from '../../../term/status/status.ts';
import { UsageError } from '../../../usage-error.ts';
import { nameOf } from '../../parsing/options.ts';
import { askInTerminal } from '../ask.ts';
import { attentionLines, ignoredUploadLines } from './attention.ts';
import { canvasForDeadline } from './canvas.ts';
import type { Changes } from './changes.ts';
import { changesIn } from './changes.ts';
import type { PlatformOptions } from './platforms.ts';
import { Platforms } from './platforms.ts';
import {
  findingsAbout,
  optionsKey,
  printColumns,
  printNext,
  printStatus,
  printTable,
  printWhoCanSubmit,
  updateReport,
} from './status.ts';

interface DeadlineOptions extends PlatformOptions, GivenOptions {
  /** By default, all labs that are due. */
  readonly labs?: readonly number[] | undefined;
  readonly canvas?: string | undefined;
  readonly column?: readonly string[] | undefined;
  readonly yes: boolean;
  readonly early?: boolean;
  readonly sandbox: Sandbox['kind'];
}

type Ask = typeof askInTerminal;

/**
 * `npm run deadline`: collects, grades, releases and publishes. Each step does only what is left, so the command can be run on any day.
 * Returns the exit code: 1 if something needs attention.
 */
export async function deadlineCommand(
  policy: Policy,
  options: DeadlineOptions,
  variables?: Readonly<Record<string, string | undefined>>,
  ask: Ask = askInTerminal,
): Promise<number> {
  requireListed(options.labs ?? [], policy.course);
  const folder = privateFolderAt(options.private);
  const run = new DeadlineRun(folder, policy, options, new Platforms(folder, options, variables), ask);
  return withLock(join(folder, 'deadline.lock'), () => run.run());
}

class DeadlineRun {
  readonly #folder: string;
  readonly #policy: Policy;
  readonly #options: DeadlineOptions;
  readonly #platforms: Platforms;
  readonly #ask: Ask;
  readonly #by: string;
  readonly #named: readonly string[] | undefined;
  readonly #begun = Date.now();
  readonly #results = rememberResults();

  constructor(folder: string, policy: Policy, options: DeadlineOptions, platforms: Platforms, ask: Ask) {
    this.#folder = folder;
    this.#policy = policy;
    this.#options = options;
    this.#platforms = platforms;
    this.#ask = ask;
    this.#by = nameOf(options.by);
    this.#named = options.labs?.map((number) => `lab${number}`);
  }

  async run(): Promise<number> {
    const [folder, options, named, { course }] = [this.#folder, this.#options, this.#named, this.#policy];
    const labs = named ?? course.labs.map(({ id }) => id).filter((id) => this.#isDue(id));
    const canvas = canvasForDeadline(options, course, labs);
    const before = this.#open();
    const needsReview = await this.#platforms.collect(
      before,
      named ?? this.#unfinished(before, labs),
      named !== undefined,
    );

    const saved =
      named || canvas
        ? undefined
        : savedStatus(
            folder,
            course,
            ({ next, labs: all }) => next.kind !== 'update' && !all.some(({ canGrade }) => canGrade),
          );
    if (saved?.attention.options === optionsKey(options)) {
      this.#show(saved.status, saved.attention.lines);
      console.log(NO_CHANGES);
      printNext(saved.status.next, course, options, join(folder, 'report'));
      return Number(needsReview || saved.status.next.kind === 'decide');
    }

    await this.#grade(labs);
    const term = this.#term();
    const listed = findingsAbout(term, named);
    this.#show(statusOf(term), [
      ...(options.from === undefined ? [] : ignoredUploadLines(listed)),
      ...attentionLines(term.book, listed, options),
    ]);
    const ready =
      named ??
      statusOf(term).labs.flatMap(({ lab, isEarly, lacksWork }) => (isEarly || lacksWork ? [] : lab));
    const empty = (named ?? []).filter((lab) => !hasResults(term.book, labsOf(term.students, [lab])));
    for (const lab of empty) console.log(`${lab} has no results to release.`);
    const released = await this.#release(term, ready);
    const problemCount =
      released === undefined
        ? 1
        : (canvas?.write(released) ?? 0) +
          (await this.#platforms.publish(released, labs, named !== undefined));
    if (
      released &&
      released !== term &&
      canvas === undefined &&
      !ready.every((lab) => isOnGitHub(term.book, lab))
    )
      console.log(`Hand out the scores with \`${commandLine('canvas')}\` or \`${commandLine('moodle')}\`.`);

    const after = updateReport(folder, this.#policy, options, this.#results);
    const { next } = statusOf(after);
    if (canvas === undefined) printNext(next, course, options, join(folder, 'report'));
    else printStatus(after, options, join(folder, 'report'));
    const isOpen =
      after.book.warnings().length > 0 ||
      findingsAbout(after, named).some(canBeSettled) ||
      (!named && next.kind === 'decide');
    return Number(needsReview || isOpen || problemCount + empty.length > 0);
  }

  #isDue(lab: string): boolean {
    return dueAt(this.#policy.course, lab) < this.#begun;
  }

  /** Before grading, a choice may name work that has no result yet. */
  #open(): Book {
    return openBook(this.#folder, this.#policy.course, { withChoices: false, results: this.#results });
  }

  #term(): Term {
    return termOf(readBook(this.#folder, this.#policy.course, { results: this.#results }));
  }

  /** One student who can still submit shows that a lab isn't final. Only the other labs take all grades. */
  #unfinished(book: Book, labs: readonly string[]): readonly string[] {
    const isRunning = (lab: string): boolean =>
      book.students.slice(0, 1).some(({ login }) => awaitedBy(book, studentLab(book, login, lab)));
    if (labs.every(isRunning)) return labs;
    try {
      const status = savedStatus(this.#folder, book.course, () => true)?.status ?? statusOf(this.#term());
      return status.labs.flatMap(({ lab, isFinished }) => (labs.includes(lab) && !isFinished ? lab : []));
    } catch (error) {
      // Collecting may bring the work that a choice names. Any other error comes again.
      if (error instanceof PrivateFolderError) return labs;
      throw error;
    }
  }

  async #grade(due: readonly string[]): Promise<void> {
    const book = this.#open();
    const labs = due.filter((lab) => book.work.some((one) => one.lab === lab && one.pushes.length > 0));
    if (labs.length === 0) return;
    if (isPastTerm(book.course))
      console.log(
        'Note: labs/course.json has the dates of a later term, so changed checks outdate no result of this one.',
      );
    // From now on, results of earlier releases are compared with today's checks too.
    const unnoted = labs.filter((lab) =>
      seenIn(book)
        .of(lab, '')
        .every(({ what }) => what !== 'checks'),
    );
    recordChecks(
      this.#folder,
      book.course,
      unnoted.map((lab) => readLab(labNumber(lab))),
    );
    await batch(book.course, {
      private: this.#folder,
      labs: labs.map(labNumber).join(),
      sandbox: this.#options.sandbox,
      pseudonyms: false,
      only: rowsToGrade(this.#open(), labs, this.#options.sandbox),
    });
  }

  #show(status: TermStatus, attention: readonly string[]): void {
    printTable(this.#folder, this.#policy.course, status, this.#begun);
    for (const line of attention) console.log(line);
  }

  /** Returns the term afterwards, or undefined if staff didn't agree. */
  async #release(term: Term, labs: readonly string[]): Promise<Term | undefined> {
    const changes = changesIn(term, labs);
    if (changes.count === 0) {
      console.log(NO_CHANGES);
      return term;
    }
    console.log('\n— Changes');
    printColumns(changes.rows);
    console.log('');
    for (const lab of this.#named ?? []) printWhoCanSubmit(term.book, lab);
    if (!(await this.#isAgreed(changes))) {
      console.log('Not released.');
      return undefined;
    }
    return changeFolder(this.#folder, () => {
      if (changesIn(this.#term(), labs).key !== changes.key)
        throw new UsageError(
          'Nothing was released, because scores have changed since they were shown. Repeat the command.',
        );
      for (const lab of changes.labs) {
        release(this.#term().book, { lab, by: this.#by, at: now(), reveal: wasRevealed(term, lab) });
        const { ready, heldBack } = readiness(term, lab);
        const newCount = unreleased(term, lab).length;
        console.log(
          `${lab} is released to ${counted(ready, 'student')}.${heldBack === 0 ? '' : ` Held back: ${heldBack}.`}${newCount < ready ? ` New scores: ${newCount}.` : ''}`,
        );
      }
      return this.#term();
    });
  }

  async #isAgreed({ labs, count }: Changes): Promise<boolean> {
    const { yes, early } = this.#options;
    for (const { id, deadline } of this.#policy.course.labs) {
      if (early || !labs.includes(id) || this.#isDue(id)) continue;
      const question = `${labName(id)} is not due until ${plainTime(deadline)}, and a release can't be undone. Release it early?`;
      if (!(await this.#ask(question, '--early'))) return false;
    }
    return yes || this.#ask(`Release and publish ${counted(count, 'score')}?`);
  }
}

const NO_CHANGES = '\nNothing new to release.';
