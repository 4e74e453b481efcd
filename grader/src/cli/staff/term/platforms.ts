import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../../../course/catalogue.ts';
import { readLab } from '../../../course/catalogue.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { collectDownload } from '../../../platforms/downloads/collect.ts';
import { publishToFolder } from '../../../platforms/downloads/publish.ts';
import type { Repositories } from '../../../platforms/github/client.ts';
import { collectLabs } from '../../../platforms/github/collect.ts';
import { locate } from '../../../platforms/github/locate.ts';
import type { Access, Organization, OrganizationOptions } from '../../../platforms/github/organization.ts';
import { connect, findOrganization, targetsOf } from '../../../platforms/github/organization.ts';
import { publishLabs } from '../../../platforms/github/publish.ts';
import { reviewAccess } from '../../../platforms/github/roster/access.ts';
import { ofThisTerm } from '../../../platforms/github/tenure.ts';
import { isUnderway, sourcesOf } from '../../../term/gradebook/age/sources.ts';
import type { Book } from '../../../term/gradebook/book/book.ts';
import { recordSeen } from '../../../term/gradebook/tables/seen.ts';
import type { OwnerEntry, Term } from '../../../term/gradebook/term.ts';
import { once } from '../../../term/lookup.ts';
import { isOnGitHub, isUnpublished } from '../../../term/status/published.ts';

export interface PlatformOptions extends OrganizationOptions {
  readonly from?: string | undefined;
  readonly times?: string | undefined;
}

/** Brings each lab's work from its source, and takes its pages there. GitHub and its token are used only if a lab needs them. */
export class Platforms {
  readonly #folder: string;
  readonly #options: PlatformOptions;
  readonly #gitHub: () => Promise<readonly [Access, Organization, Repositories]>;

  constructor(
    folder: string,
    options: PlatformOptions,
    variables?: Readonly<Record<string, string | undefined>>,
  ) {
    this.#folder = folder;
    this.#options = options;
    this.#gitHub = once(async () => {
      const access = connect(variables, 'Without GitHub, pass a download of Canvas or Moodle with --from.');
      const organization = findOrganization(folder, options);
      return [access, organization, await access.github.repositories(organization.organization)] as const;
    });
  }

  /** `areNamed`: staff asked for these labs. Returns whether something was printed that needs review. */
  async collect(book: Book, labs: readonly string[], areNamed: boolean): Promise<boolean> {
    const { from, times } = this.#options;
    if (from !== undefined) {
      await collectDownload(this.#folder, book.course, labs.map(labNumber), { from, times });
      return false;
    }
    const pushed: Lab[] = [];
    for (const lab of labs)
      if (await this.#isPushed(book, lab, areNamed)) pushed.push(readLab(labNumber(lab)));
    return (
      pushed.length > 0 &&
      collectLabs(...(await this.#gitHub()), this.#folder, book.course, pushed, { isQuiet: !areNamed })
    );
  }

  /** Notes which later labs are handed out, and compares access with the roster. Returns the number of problems. */
  async review(
    book: Book,
    labs: readonly string[],
    agree: (question: string) => Promise<boolean>,
  ): Promise<number> {
    const { from, org } = this.#options;
    if (from !== undefined || (org === undefined && !labs.some((lab) => isOnGitHub(book, lab)))) return 0;
    const [access, organization, repositories] = await this.#gitHub();
    const current = ofThisTerm(repositories, book);
    const found = book.course.labs
      .filter(({ id }) => sourcesOf(book, id).length === 0)
      .filter(({ id }) => targetsOf(book, [id], organization.names).some(({ name }) => current.has(name)));
    if (found.length > 0)
      recordSeen(
        this.#folder,
        found.map(({ id }) => ({ lab: id, what: 'handout' })),
      );
    return reviewAccess(access, organization, repositories, this.#folder, book.course, agree);
  }

  /** Unless the labs `areNamed`, only pages that are out of date are written. Returns the number of problems. */
  async publish(term: Term, labs: readonly string[], areNamed: boolean): Promise<number> {
    const { book } = term;
    const isWanted = (owner: OwnerEntry): boolean => areNamed || isUnpublished(term, owner);
    const pushed: string[] = [];
    const written: string[] = [];
    for (const { id, owners } of term.labs) {
      if (!labs.includes(id) || !owners.some(isWanted)) continue;
      if (this.#options.from === undefined && (await this.#isPushed(book, id, areNamed))) pushed.push(id);
      if (!pushed.includes(id) || sourcesOf(book, id).includes('download')) written.push(id);
    }
    const problemCount =
      pushed.length === 0 ? 0 : await publishLabs(...(await this.#gitHub()), term, pushed, isWanted);
    publishToFolder(term, written);
    return problemCount;
  }

  /** A lab without a source is on GitHub if the term's organization has a repository for it. */
  async #isPushed(book: Book, lab: string, isNamed: boolean): Promise<boolean> {
    const { org } = this.#options;
    if (isNamed && org !== undefined) return true;
    if (sourcesOf(book, lab).length > 0) return isOnGitHub(book, lab);
    if (isNamed && !isUnderway(book, lab)) return true;
    if (org === undefined && !existsSync(join(this.#folder, 'github.json'))) return false;
    const [{ github }, organization, repositories] = await this.#gitHub();
    return (await locate(github, organization, repositories, book, lab)).some(
      ({ repository }) => repository !== undefined,
    );
  }
}
