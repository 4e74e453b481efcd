import { join } from 'node:path';
import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import { readLab } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import { withLock } from '../../../files/lock.ts';
import { now } from '../../../files/times.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { counted } from '../../../plain-text.ts';
import { collectDownload } from '../../../platforms/downloads/collect.ts';
import { publishToFolder } from '../../../platforms/downloads/publish.ts';
import { collectLabs } from '../../../platforms/github/collect.ts';
import {
  type Access,
  connect,
  findOrganization,
  type OrganizationOptions,
} from '../../../platforms/github/organization.ts';
import { publishLabs } from '../../../platforms/github/publish.ts';
import { needsRelease, readiness, release, wasRevealed } from '../../../term/gradebook/actions/release.ts';
import { canBeSettled } from '../../../term/gradebook/attention/finding.ts';
import { type ListedFinding, listFindings } from '../../../term/gradebook/attention/list.ts';
import { readBook } from '../../../term/gradebook/book/book.ts';
import { privateFolderAt } from '../../../term/gradebook/folder/location.ts';
import { rememberResults } from '../../../term/gradebook/results/results.ts';
import { changeFolder } from '../../../term/gradebook/tables/change.ts';
import type { Policy } from '../../../term/gradebook/tables/policy.ts';
import type { Term } from '../../../term/gradebook/term.ts';
import { batch } from '../../../term/grading/batch.ts';
import { writeTermReport } from '../../../term/report/report.ts';
import { nameOf } from '../../parsing/options.ts';
import { askInTerminal } from '../ask.ts';
import { ignoredUploadLines, printAttention } from './attention.ts';
import { canvasForDeadline } from './canvas.ts';

interface DeadlineOptions extends OrganizationOptions {
  readonly labs: readonly number[];
  readonly from?: string | undefined;
  readonly times?: string | undefined;
  readonly canvas?: string | undefined;
  readonly column?: readonly string[] | undefined;
  readonly yes: boolean;
  readonly by?: string | undefined;
  readonly sandbox: Sandbox['kind'];
  readonly private?: string | undefined;
}

/**
 * `npm run deadline`: collects, grades, releases and publishes. Each step does only what is left, so the command can be repeated at any
 * time. Returns the exit code: 1 if something needs attention.
 */
export async function deadlineCommand(
  policy: Policy,
  options: DeadlineOptions,
  variables?: Readonly<Record<string, string | undefined>>,
  ask: (question: string) => Promise<boolean> = askInTerminal,
): Promise<number> {
  requireListed(options.labs, policy.course);
  const access =
    options.from === undefined
      ? connect(variables, 'Without GitHub, pass a download of Canvas or Moodle with --from.')
      : undefined;
  const folder = privateFolderAt(options.private);
  const platform =
    access === undefined ? download(folder, policy, options) : gitHub(access, folder, policy, options);
  const by = nameOf(options.by);
  return withLock(join(folder, 'deadline.lock'), () =>
    run(policy, { ...options, by }, platform, folder, ask),
  );
}

/** Where work comes from, and where results go. `publish` returns the number of problems. */
type Platform = () => Promise<{
  readonly needsReview: boolean;
  readonly publish: (term: Term, labs: readonly string[]) => Promise<number>;
}>;

function gitHub(access: Access, folder: string, { course }: Policy, options: DeadlineOptions): Platform {
  const organization = findOrganization(folder, options);
  return async () => {
    const repositories = await access.github.repositories(organization.organization);
    return {
      needsReview: await collectLabs(
        access,
        organization,
        repositories,
        folder,
        course,
        options.labs.map(readLab),
      ),
      publish: (term, labs) => publishLabs(access, organization, repositories, term, labs),
    };
  };
}

function download(
  folder: string,
  { course }: Policy,
  { labs, from = '', times, canvas }: DeadlineOptions,
): Platform {
  return async () => {
    collectDownload(folder, course, labs, { from, times });
    const publish = async (term: Term, ids: readonly string[]): Promise<number> => {
      publishToFolder(term, ids);
      if (canvas === undefined)
        console.log(`Hand out the scores with \`${commandLine('canvas')}\` or \`${commandLine('moodle')}\`.`);
      return 0;
    };
    return { needsReview: false, publish };
  };
}

async function run(
  { course, text }: Policy,
  options: DeadlineOptions & { readonly by: string },
  collect: Platform,
  folder: string,
  ask: (question: string) => Promise<boolean>,
): Promise<number> {
  const labs = options.labs.map((number) => `lab${number}`);
  const results = rememberResults();
  const canvas = canvasForDeadline(options, course, labs);
  heading('Collecting submissions');
  const { needsReview, publish } = await collect();

  heading('Grading');
  const { sandbox } = options;
  await batch(course, {
    ...{ private: folder, labs: options.labs.join(), sandbox, pseudonyms: false, counted: true },
  });

  const { folder: report, term } = writeTermReport(readBook(folder, course, { results }), text, undefined);
  const listed = findingsAbout(term, labs);
  if (options.from !== undefined) for (const line of ignoredUploadLines(listed)) console.log(line);
  if (printAttention(term.book, listed, options)) console.log(`All details: ${join(report, 'index.html')}`);

  heading('Releasing');
  const toRelease = labs.filter((lab) => needsRelease(term, lab));
  if (toRelease.length === 0) {
    const isHeld = labs.some((lab) => readiness(term, lab).heldBack > 0);
    console.log(
      isHeld
        ? 'Nothing new can be released until this is settled.'
        : 'Nothing has changed since the last release.',
    );
  }
  const empty = term.labs
    .filter(({ id, owners }) => toRelease.includes(id) && owners.every((one) => one.counted.length === 0))
    .map(({ id }) => id);
  for (const lab of empty) console.log(`${lab} has no results to release.`);
  for (const lab of toRelease.filter((one) => !empty.includes(one))) {
    const { ready, heldBack } = readiness(term, lab);
    const held = heldBack === 0 ? '' : ` ${counted(heldBack, 'student')} will be held back.`;
    if (!options.yes && !(await ask(`Release ${lab} to ${counted(ready, 'student')}?${held}`))) {
      console.log('Not released. Repeat the command when you are ready.');
      return 1;
    }
    const row = { lab, by: options.by, at: now(), reveal: wasRevealed(term, lab) };
    changeFolder(folder, () => release(readBook(folder, course, { results }), row));
    console.log(
      `${lab} is released to ${counted(ready, 'student')}.${heldBack === 0 ? '' : ` Held back: ${heldBack}.`}`,
    );
  }

  // The feedback shows the steps of failing runs, so this reads the complete results.
  const { term: released } = writeTermReport(readBook(folder, course), text, undefined);
  if (canvas !== undefined) heading('Filling in Canvas scores');
  const undelivered = canvas?.write(released) ?? 0;

  heading('Publishing to students');
  const problems = await publish(released, labs);
  const findings = findingsAbout(released, labs).filter(canBeSettled);
  const open = released.book.warnings().length + findings.length;
  return needsReview || open + empty.length + undelivered + problems > 0 ? 1 : 0;
}

/** The late days of one lab can change the released score of another, so such changes are listed too. */
function findingsAbout({ students }: Term, labs: readonly string[]): ListedFinding[] {
  return listFindings(
    students
      .flatMap((entry) => entry.labs)
      .map((one) => ({
        ...one,
        findings: one.findings.filter(
          ({ category }) => labs.includes(one.work.lab) || category === 'changed',
        ),
      })),
  );
}

function heading(text: string): void {
  console.log(`\n— ${text}`);
}
