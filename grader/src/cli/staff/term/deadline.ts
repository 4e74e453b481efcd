import { join } from 'node:path';
import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import { readLab } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import { plainTime } from '../../../course/policy/dates.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { isLostToDays } from '../../../course/policy/what-if/repairs.ts';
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
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import type { GivenOptions } from '../../../term/gradebook/remedies/command.ts';
import { recordCompletion } from '../../../term/gradebook/remedies/completion.ts';
import { rememberResults } from '../../../term/gradebook/results/results.ts';
import { studentLab } from '../../../term/gradebook/scores/student-lab.ts';
import { changeFolder } from '../../../term/gradebook/tables/change.ts';
import type { Policy } from '../../../term/gradebook/tables/policy.ts';
import type { Term } from '../../../term/gradebook/term.ts';
import { labsOf, termOf } from '../../../term/gradebook/term.ts';
import { batch } from '../../../term/grading/batch.ts';
import { recordChecks, rowsToGrade } from '../../../term/grading/outdated.ts';
import { formatMoment, someNames } from '../../../term/status/next-step.ts';
import { knownTo } from '../../../term/status/notices.ts';
import type { Plan } from '../../../term/status/plan.ts';
import { labsWith } from '../../../term/status/plan.ts';
import { isOnGitHub, untold } from '../../../term/status/published.ts';
import type { SavedStatus } from '../../../term/status/saved.ts';
import { savedStatus } from '../../../term/status/saved.ts';
import { statusOf } from '../../../term/status/status.ts';
import { UsageError } from '../../../usage-error.ts';
import { nameOf } from '../../parsing/options.ts';
import { askInTerminal } from '../ask.ts';
import { ignoredUploadLines } from './attention.ts';
import type { CanvasFile } from './canvas.ts';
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
  problemLines,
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
 * `npm run deadline`: carries out the plan of `term/status/plan.ts`. Each step does only what is left, so it can be run on any day.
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
  /** The named labs, or else all that are due. Final ones too, because requests and pushes can still come. */
  readonly #labs: readonly string[];
  readonly #canvas: CanvasFile | undefined;
  readonly #begun = Date.now();
  readonly #results = rememberResults();
  readonly #released: string[] = [];
  #problemCount = 0;

  constructor(folder: string, policy: Policy, options: DeadlineOptions, platforms: Platforms, ask: Ask) {
    this.#folder = folder;
    this.#policy = policy;
    this.#options = options;
    this.#platforms = platforms;
    this.#ask = ask;
    this.#by = nameOf(options.by, options.yes ? 'deadline --yes' : undefined);
    this.#named = options.labs?.map((number) => `lab${number}`);
    this.#labs = this.#named ?? policy.course.labs.map(({ id }) => id).filter((id) => this.#isDue(id));
    this.#canvas = canvasForDeadline(options, policy.course, this.#labs);
  }

  async run(): Promise<number> {
    await this.#collect();
    const unchanged = this.#unchangedStatus();
    if (unchanged !== undefined) return this.#repeatReport(unchanged);
    await this.#grade();
    const term = await this.#release();
    if (term !== undefined) await this.#publish(term);
    return this.#report();
  }

  async #collect(): Promise<void> {
    const { from, yes } = this.#options;
    if (await this.#platforms.collect(this.#open(), this.#labs, this.#named !== undefined))
      this.#problemCount++;
    this.#problemCount += await this.#platforms.review(
      this.#open(),
      this.#named ?? this.#policy.course.labs.map(({ id }) => id),
      (question) => this.#agrees(question),
    );
    if (from !== undefined && !yes) for (const lab of this.#labs) await this.#confirmDownload(lab);
  }

  /** Copying changes the date of a file, so only a person knows when it was downloaded. */
  async #confirmDownload(lab: string): Promise<void> {
    const book = this.#open();
    const closed = book.students.flatMap(({ login }) => {
      const one = studentLab(book, login, lab);
      const awaited = awaitedBy(book, one);
      return awaited?.source === 'download' && awaited.until < this.#begun
        ? { one, until: awaited.until }
        : [];
    });
    if (closed.length === 0) return;
    const end = formatMoment(Math.max(...closed.map(({ until }) => until)), book.course.timeZone);
    if (!(await this.#ask(`Did you download all of ${labName(lab)} after ${end}?`, null))) return;
    const own = closed.map(({ one }) => one);
    changeFolder(this.#folder, () => recordCompletion(this.#open(), own, { by: this.#by, at: now() }, false));
  }

  async #grade(): Promise<void> {
    const book = this.#open();
    const labs = this.#labs.filter((lab) =>
      book.work.some((one) => one.lab === lab && one.pushes.length > 0),
    );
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

  /** Shows the plan, and asks before students learn anything new. Returns the term afterwards, or undefined if staff didn't agree. */
  async #release(): Promise<Term | undefined> {
    const term = this.#term();
    const plan = statusOf(term);
    const listed = findingsAbout(term, this.#named);
    this.#show(plan, [
      ...(this.#options.from === undefined ? [] : ignoredUploadLines(listed)),
      ...problemLines(term.book, listed, this.#options),
    ]);
    const empty = (this.#named ?? []).filter((lab) => !hasResults(term.book, labsOf(term.students, [lab])));
    for (const lab of empty) console.log(`${lab} has no results to release.`);
    this.#problemCount += empty.length;

    const labs = this.#named ?? labsWith(plan, 'release').filter((lab) => this.#labs.includes(lab));
    const changes = changesIn(term, labs);
    // A release tells its students anyway. A personal page has the verdicts of all labs, named or not.
    const verdicts = labsWith(plan, 'tell').flatMap((lab) =>
      changes.labs.includes(lab) ? [] : untold(term, lab),
    );
    const toTell = term.students.filter(({ labs: own }) => own.some((one) => verdicts.includes(one)));
    const verdictCount = toTell.length;
    const lost = toTell.filter((one) => isLostToDays(term.book.course, knownTo(term.book, one).grade));
    if (lost.length > 0)
      console.log(`\nLate days make ${someNames(lost.map(({ student }) => student.login))} fail the labs.`);
    if (changes.count + verdictCount === 0) {
      console.log(NO_CHANGES);
      return term;
    }
    if (!(await this.#propose(term, changes, verdictCount))) {
      console.log(changes.count > 0 ? 'Not released.' : 'Nothing was published.');
      this.#problemCount++;
      return undefined;
    }
    if (verdictCount > 0)
      console.log(`Telling ${counted(verdictCount, 'student')} whether they pass so far.`);
    return changes.count === 0 ? term : this.#record(term, labs, changes);
  }

  async #propose({ book }: Term, { labs, count, rows }: Changes, verdictCount: number): Promise<boolean> {
    const verdicts = `${counted(verdictCount, 'student')} whether they pass so far`;
    console.log('');
    if (count === 0) return this.#agrees(`Tell ${verdicts}?`);
    console.log('— Changes');
    printColumns(rows);
    console.log('');
    for (const lab of this.#named ?? []) printWhoCanSubmit(book, lab);
    for (const { id, deadline } of book.course.labs) {
      if (this.#options.early || !labs.includes(id) || this.#isDue(id)) continue;
      const question = `${labName(id)} is not due until ${plainTime(deadline)}, and a release can't be undone. Release it early?`;
      if (!(await this.#ask(question, '--early'))) return false;
    }
    const scores = counted(count, 'score');
    return this.#agrees(
      verdictCount === 0 ? `Release and publish ${scores}?` : `Release ${scores}, and tell ${verdicts}?`,
    );
  }

  #record(term: Term, labs: readonly string[], changes: Changes): Term {
    return changeFolder(this.#folder, () => {
      if (changesIn(this.#term(), labs).key !== changes.key)
        throw new UsageError(
          'Nothing was released, because scores have changed since they were shown. Repeat the command.',
        );
      for (const lab of changes.labs) {
        release(this.#term().book, { lab, by: this.#by, at: now(), reveal: wasRevealed(term, lab) });
        this.#released.push(lab);
        const { ready, heldBack } = readiness(term, lab);
        const newCount = unreleased(term, lab).length;
        console.log(
          `${lab} is released to ${counted(ready, 'student')}.${heldBack === 0 ? '' : ` Held back: ${heldBack}.`}${newCount < ready ? ` New scores: ${newCount}.` : ''}`,
        );
      }
      return this.#term();
    });
  }

  async #publish(term: Term): Promise<void> {
    this.#problemCount += this.#canvas?.write(term) ?? 0;
    this.#problemCount += await this.#platforms.publish(term, this.#labs, this.#named !== undefined);
    if (this.#canvas === undefined && !this.#released.every((lab) => isOnGitHub(term.book, lab)))
      console.log(`Hand out the scores with \`${commandLine('canvas')}\` or \`${commandLine('moodle')}\`.`);
  }

  #report(): number {
    const term = updateReport(this.#folder, this.#policy, this.#options, this.#results);
    const plan = statusOf(term);
    const report = join(this.#folder, 'report');
    if (this.#canvas === undefined) printNext(plan, this.#policy.course, this.#options, report);
    else printStatus(term, this.#options, report);
    const isOpen =
      term.book.warnings().length > 0 ||
      findingsAbout(term, this.#named).some(canBeSettled) ||
      (!this.#named && plan.next.kind === 'decide');
    return Number(isOpen || this.#problemCount > 0);
  }

  /** The last run's status, if collecting changed no fact, and its plan leaves nothing for this command. */
  #unchangedStatus(): SavedStatus | undefined {
    if (this.#named || this.#canvas) return undefined;
    const saved = savedStatus(
      this.#folder,
      this.#policy.course,
      ({ next, labs }) => next.kind !== 'update' && !labs.some(({ canGrade }) => canGrade),
    );
    return saved?.attention.options === optionsKey(this.#options) ? saved : undefined;
  }

  #repeatReport({ status, attention }: SavedStatus): number {
    this.#show(status, attention.lines);
    console.log(NO_CHANGES);
    printNext(status, this.#policy.course, this.#options, join(this.#folder, 'report'));
    return Number(status.next.kind === 'decide' || this.#problemCount > 0);
  }

  #show(plan: Plan, problems: readonly string[]): void {
    printTable(this.#folder, this.#policy.course, plan, this.#begun);
    for (const line of problems) console.log(line);
  }

  async #agrees(question: string): Promise<boolean> {
    return this.#options.yes || this.#ask(question);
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
}

const NO_CHANGES = '\nNothing new to release.';
