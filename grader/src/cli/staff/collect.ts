import { requireListed } from '../../authoring/handout/listed-labs.ts';
import { readLab } from '../../course/catalogue.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { collectLabs } from '../../platforms/github/collect.ts';
import { connect, findOrganization, type OrganizationOptions } from '../../platforms/github/organization.ts';
import { listFindings } from '../../term/gradebook/attention/list.ts';
import { findingsOf } from '../../term/gradebook/attention/rules.ts';
import { openBook } from '../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../term/gradebook/folder/location.ts';
import { studentLab } from '../../term/gradebook/scores/student-lab.ts';
import { printAttention } from './attention.ts';

/** The options of `npm run collect`. */
interface CollectOptions extends OrganizationOptions {
  readonly labs: readonly number[];
  readonly private?: string | undefined;
}

/** `npm run collect`. Returns the exit code: 1 if something needs attention. */
export async function collectCommand(
  course: DatedCourse,
  options: CollectOptions,
  variables?: Readonly<Record<string, string | undefined>>,
): Promise<number> {
  const labs = options.labs.map(readLab);
  requireListed(options.labs, course);
  const access = connect(variables);
  const folder = privateFolderAt(options.private);
  const organization = findOrganization(folder, options);
  const repositories = await access.github.repositories(organization.organization);
  const needsReview = await collectLabs(access, organization, repositories, folder, course, labs);
  const book = openBook(folder, course, { withChoices: false });
  // The other findings depend on results, and the new submissions aren't graded yet.
  const anomalies = book.students
    .flatMap(({ login }) => labs.map(({ manifest }) => studentLab(book, login, manifest.id)))
    .map((one) => ({ ...one, findings: findingsOf(book, one, ['anomaly']) }));
  return printAttention(book, listFindings(anomalies)) || needsReview ? 1 : 0;
}
