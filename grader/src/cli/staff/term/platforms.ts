import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../../../course/catalogue.ts';
import { readLabOf } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { now } from '../../../files/times.ts';
import { isAddress } from '../../../platforms/canvas/api/address.ts';
import type { CanvasCourse } from '../../../platforms/canvas/course/course.ts';
import { collectDownload } from '../../../platforms/downloads/collect.ts';
import { publishToFolder } from '../../../platforms/downloads/publish.ts';
import type { Repositories } from '../../../platforms/github/client.ts';
import { collectLabs } from '../../../platforms/github/collect.ts';
import { locate } from '../../../platforms/github/locate.ts';
import type { Access, Organization, OrganizationOptions } from '../../../platforms/github/organization.ts';
import { connect, findOrganization, targetsOf } from '../../../platforms/github/organization.ts';
import { publishLabs } from '../../../platforms/github/publish.ts';
import { reviewAccess, withdrawAccess } from '../../../platforms/github/roster/access.ts';
import { ofThisTerm } from '../../../platforms/github/tenure.ts';
import { reportPublic } from '../../../platforms/github/visibility.ts';
import type { Variables } from '../../../platforms/transport/network.ts';
import {
  type Book,
  hasCanvasCourse,
  hasRepository,
  isUnderway,
  type OwnerEntry,
  type OwnerWork,
  recordSeen,
  sourcesOf,
  type Term,
  waitsForRules,
} from '../../../term/gradebook/gradebook.ts';
import type { Ask } from '../../../term/grading/replaced-checks.ts';
import { once } from '../../../term/lookup.ts';
import { startRecords } from '../../../term/status/heard.ts';
import { homeOf, isOnGitHub } from '../../../term/status/personal/home.ts';
import type { Withdrawal } from '../../../term/status/roster-gaps.ts';
import type { Step } from '../../../term/status/step.ts';
import { nameOf } from '../../parsing/options.ts';
import { askLine } from '../ask.ts';
import { parseColumns } from './canvas.ts';

export interface PlatformOptions extends OrganizationOptions {
  /** The labs that staff have named. */
  readonly labs?: readonly number[] | undefined;
  readonly from?: string | undefined;
  readonly times?: string | undefined;
  readonly downloaded?: string | undefined;
  readonly early?: boolean;
  /** The address of a course, or an export. */
  readonly canvas?: string | undefined;
  readonly column?: readonly string[] | undefined;
  readonly yes?: boolean;
  readonly by?: string | undefined;
}

export type Service = 'github' | 'canvas';

/** Brings each lab's work from its source, and takes its pages there. GitHub and its token are used only if a lab needs them. */
export class Platforms {
  readonly #folder: string;
  readonly #options: PlatformOptions;
  readonly #gitHub: () => Promise<readonly [Access, Organization, Repositories]>;
  /** The repositories whose access GitHub didn't show. Undefined until it is asked. */
  #unread: readonly string[] | undefined;
  /** A run with a download leaves GitHub alone, and so does one in which it has failed. */
  #usesGitHub: boolean;
  /** The same goes for Canvas, unless staff name the course. */
  #usesCanvas: boolean;
  #canvas: CanvasCourse | undefined;
  readonly #variables: Variables;

  constructor(
    folder: string,
    options: PlatformOptions,
    variables?: Readonly<Record<string, string | undefined>>,
  ) {
    this.#folder = folder;
    this.#options = options;
    this.#usesGitHub = options.from === undefined;
    this.#usesCanvas = isAddress(options.canvas) || (options.from === undefined && hasCanvasCourse(folder));
    this.#variables = variables ?? process.env;
    this.#gitHub = once(async () => {
      const alternative =
        'Without GitHub, pass the address of a course with --canvas, or a folder or a download with --from.';
      const access = connect(variables, { folder, alternative });
      const organization = findOrganization(folder, options);
      return [access, organization, await access.github.repositories(organization.organization)] as const;
    });
  }

  get hasOrganization(): boolean {
    return this.#options.org !== undefined || existsSync(join(this.#folder, 'github.json'));
  }

  get usesCanvas(): boolean {
    return this.#usesCanvas;
  }

  /** The rest of the run does without this service. */
  goOffline(service: Service): void {
    if (service === 'github') this.#usesGitHub = false;
    else this.#usesCanvas = false;
  }

  reaches(book: Book, work: OwnerWork): boolean {
    if (hasRepository(book, work)) return this.#usesGitHub;
    return this.#usesCanvas || !sourcesOf(book, work.lab).includes('canvas');
  }

  /** Brings the roster and the groups from Canvas. It comes first, because there may be no roster yet. Returns whether something needs review. */
  async syncPeople(course: DatedCourse, ask: Ask): Promise<boolean> {
    if (!this.#usesCanvas) return false;
    const { yes = false, by } = this.#options;
    const answers = { yes, ask: (question: string) => ask(question, null) };
    const author = { by: nameOf(by, 'staff'), at: now() };
    return (await this.#canvasCourse(course)).syncPeople(this.#folder, course, answers, author);
  }

  async #canvasCourse(course: DatedCourse): Promise<CanvasCourse> {
    const { canvas, column } = this.#options;
    const address = isAddress(canvas) ? canvas : undefined;
    const columns = parseColumns(address === canvas ? column : undefined);
    const { CanvasCourse } = await import('../../../platforms/canvas/course/course.ts');
    this.#canvas ??= await CanvasCourse.open(
      this.#folder,
      course,
      { address, columns, usesGitHub: this.hasOrganization },
      this.#variables,
    );
    return this.#canvas;
  }

  async collectFromCanvas(book: Book, labs: readonly string[]): Promise<void> {
    await (await this.#canvasCourse(book.course)).collect(book, labs, { isQuiet: !this.#options.labs });
  }

  /** From GitHub or a download. Returns whether something was printed that needs review. */
  async collect(book: Book, labs: readonly string[], ask: Ask): Promise<boolean> {
    const { from, labs: named } = this.#options;
    if (from !== undefined)
      return collectDownload(
        this.#folder,
        book.course,
        labs.map(labNumber),
        { ...this.#options, from },
        { ask, askLine },
      );
    const pushed: Lab[] = [];
    for (const lab of labs)
      if (await this.#isPushed(book, lab)) pushed.push(readLabOf(book.course, labNumber(lab)));
    return (
      pushed.length > 0 &&
      collectLabs(...(await this.#gitHub()), this.#folder, book.course, pushed, { isQuiet: !named })
    );
  }

  /** Notes which later labs are handed out, and who has access to each repository. */
  async review(book: Book): Promise<void> {
    const { org, labs: named } = this.#options;
    const labs = book.course.labs.filter(({ id }) => !named || this.#isNamed(id));
    if (!this.#usesGitHub || (org === undefined && !labs.some(({ id }) => isOnGitHub(book, id)))) return;
    const [access, organization, repositories] = await this.#gitHub();
    const current = ofThisTerm(repositories, book);
    const withRepositories = book.course.labs.filter(
      ({ id }) =>
        !isOnGitHub(book, id) &&
        targetsOf(book, [id], organization.names).some(({ name }) => current.has(name)),
    );
    const found = withRepositories.filter(({ id }) => sourcesOf(book, id).length === 0);
    // A repository for all labs says nothing about where one of them is submitted.
    if (organization.names.includes('{lab}'))
      for (const { id } of withRepositories.filter((lab) => !found.includes(lab)))
        console.log(
          `Note: ${id} has repositories on GitHub, but only its ${this.#usesCanvas ? 'uploads' : 'downloads'} count. To add them, run \`${commandLine('collect', `--lab ${labNumber(id)}${this.#usesCanvas ? ` --org ${organization.organization}` : ''}`)}\`.`,
        );
    if (found.length > 0)
      recordSeen(
        this.#folder,
        found.map(({ id }) => ({ lab: id, what: 'handout' })),
      );
    reportPublic(book, repositories);
    this.#unread = await reviewAccess(access, organization, repositories, book);
  }

  /** Withdraws only access that `review` has just seen. Returns the number of problems. */
  async withdraw(
    book: Book,
    steps: readonly Withdrawal[],
    agree: (question: string) => Promise<boolean>,
  ): Promise<number> {
    const seen = steps.filter(({ repository }) => this.#unread?.includes(repository) === false);
    return seen.length === 0 ? 0 : withdrawAccess(...(await this.#gitHub()), book, seen, agree);
  }

  /** The pages of a named lab come with the personal ones, whichever lab has these. Returns the number of problems. */
  async publish(term: Term, steps: readonly Pick<Step, 'lab' | 'owners'>[]): Promise<number> {
    const { book } = term;
    startRecords(term);
    const isPlanned = ({ work }: OwnerEntry): boolean =>
      steps.some(({ lab, owners }) => lab === work.lab && owners.includes(work.owner));
    // A lab that waits has no steps, but its repository may have the personal page and news of other labs.
    const homes = new Set(
      term.students
        .flatMap((one) => homeOf(book, one) ?? [])
        .filter(({ lab }) => this.#options.labs !== undefined || waitsForRules(book, lab)),
    );
    const isWanted = (owner: OwnerEntry): boolean => isPlanned(owner) || homes.has(owner.work);
    const pushed: string[] = [];
    const written: string[] = [];
    for (const { id, owners } of term.labs) {
      const isReached = ({ work }: OwnerEntry): boolean => this.#isNamed(id) || this.reaches(book, work);
      if (!owners.filter(isPlanned).some(isReached)) continue;
      if (this.#usesGitHub && (await this.#isPushed(book, id))) pushed.push(id);
      const sources = sourcesOf(book, id);
      if (sources.includes('download') || !(pushed.includes(id) || sources.includes('canvas')))
        written.push(id);
    }
    const problemCount =
      pushed.length === 0
        ? 0
        : await publishLabs(...(await this.#gitHub()), term, pushed, isWanted, this.#unread);
    publishToFolder(term, written);
    return problemCount;
  }

  /** Writes the scores and comments of these labs, and the lab grade. Returns the number of problems. */
  async publishToCanvas(
    term: Term,
    labs: readonly string[],
    agree: (question: string) => Promise<boolean>,
  ): Promise<number> {
    return this.#usesCanvas ? (await this.#canvasCourse(term.book.course)).publish(term, labs, agree) : 0;
  }

  #isNamed(lab: string): boolean {
    return this.#options.labs?.includes(labNumber(lab)) ?? false;
  }

  /** A lab without a source is on GitHub if the term's organization has a repository for it. */
  async #isPushed(book: Book, lab: string): Promise<boolean> {
    const isNamed = this.#isNamed(lab);
    if (isNamed && this.#options.org !== undefined) return true;
    if (sourcesOf(book, lab).length > 0) return isOnGitHub(book, lab);
    if (isNamed && !isUnderway(book, lab) && !this.#usesCanvas) return true;
    if (!this.hasOrganization) return false;
    const [{ github }, organization, repositories] = await this.#gitHub();
    return (await locate(github, organization, repositories, book, lab)).some(
      ({ repository }) => repository !== undefined,
    );
  }
}
