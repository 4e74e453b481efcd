/** `npm run collect`: records the submissions of a platform, and lists what already needs attention. */

import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import { readLabOf } from '../../../course/catalogue.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { collectDownload } from '../../../platforms/downloads/collect.ts';
import { collectLabs } from '../../../platforms/github/collect.ts';
import {
  connect,
  findOrganization,
  type OrganizationOptions,
} from '../../../platforms/github/organization.ts';
import {
  BLOCKING,
  type Book,
  canBeSettled,
  drawSeeds,
  findingsOf,
  listFindings,
  openBook,
  privateFolderAt,
  requireCurrentTerm,
  studentLab,
  traitsOf,
} from '../../../term/gradebook/gradebook.ts';
import { unlessInvalid } from '../../../usage-error.ts';
import { askInTerminal, askLine } from '../ask.ts';
import { printAttention } from './attention.ts';
import { Platforms } from './platforms.ts';

/** The options of `npm run collect`. */
interface CollectOptions extends OrganizationOptions {
  readonly labs: readonly number[];
  readonly from?: string | undefined;
  readonly times?: string | undefined;
  readonly downloaded?: string | undefined;
  readonly canvas?: string | undefined;
  readonly private?: string | undefined;
}

/** `npm run collect`. Returns the exit code: 1 if something needs attention. */
export async function collectCommand(
  course: DatedCourse,
  options: CollectOptions,
  variables?: Readonly<Record<string, string | undefined>>,
): Promise<number> {
  const folder = privateFolderAt(options.private);
  requireCurrentTerm(folder);
  const labs = options.labs.map((number) => readLabOf(course, number));
  requireListed(options.labs, course);
  const { from } = options;
  let needsReview: boolean;
  const platforms = new Platforms(folder, options, variables);
  if (platforms.usesCanvas) {
    const hasDifferences = await platforms.syncPeople(course, askInTerminal);
    const open = (): Book => openBook(folder, course, { withChoices: false });
    const ids = labs.map(({ manifest }) => manifest.id);
    needsReview = (await platforms.collect(open(), ids, askInTerminal)) || hasDifferences;
    await platforms.collectFromCanvas(open(), ids);
  } else if (from === undefined) {
    const access = connect(variables, { folder });
    const organization = findOrganization(folder, options);
    const repositories = await access.github.repositories(organization.organization);
    needsReview = await collectLabs(access, organization, repositories, folder, course, labs);
  } else
    needsReview = await collectDownload(
      folder,
      course,
      options.labs,
      { ...options, from },
      { ask: askInTerminal, askLine },
    );
  const book = openBook(folder, course, { withChoices: false });
  // The work may be graded on other machines, which all need the same seeds.
  const ungraded = new Set(book.work.flatMap((work) => (work.ungraded.length > 0 ? work.lab : [])));
  if (ungraded.size > 0) drawSeeds(folder, [...ungraded], { withKey: false });
  // The other findings depend on results, and the new submissions aren't graded yet.
  const casesOf = (source: Book, login: string): Parameters<typeof listFindings>[0] =>
    labs
      .map(({ manifest }) => studentLab(source, login, manifest.id))
      .map((one) => ({
        ...one,
        findings: findingsOf(source, one, from === undefined ? ['anomaly', 'failure'] : BLOCKING).filter(
          ({ kind, category }) =>
            category === 'blocker'
              ? traitsOf(kind).known === 'before-grading'
              : traitsOf(kind).known !== 'after-grading',
        ),
      }));
  // A choice settles cases, but can't be applied until its submission is graded.
  const decided = openBook(folder, course);
  const anomalies = listFindings(
    book.students.flatMap(
      ({ login }) => unlessInvalid(() => casesOf(decided, login)) ?? casesOf(book, login),
    ),
  );
  printAttention(book, anomalies, options);
  const undated = labs
    .flatMap(({ manifest }) => book.work.filter(({ lab }) => lab === manifest.id))
    .flatMap(({ pushes }) =>
      pushes.filter(({ submittedAt }) => from !== undefined && submittedAt === undefined),
    );
  return needsReview || book.warnings().length + undated.length > 0 || anomalies.some(canBeSettled) ? 1 : 0;
}
