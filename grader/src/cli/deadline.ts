import { join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { Temporal } from 'temporal-polyfill';
import { withLock } from '../files/lock.ts';
import { collectLab } from '../github/collect.ts';
import {
  type Access,
  connect,
  findOrganization,
  type Organization,
  type OrganizationOptions,
} from '../github/organization.ts';
import { publishLabs } from '../github/publish.ts';
import { readBook } from '../gradebook/book.ts';
import { changeFolder } from '../gradebook/change.ts';
import { privateFolderAt } from '../gradebook/location.ts';
import type { Policy } from '../gradebook/policy.ts';
import { needsRelease, readiness, release, wasRevealed } from '../gradebook/release.ts';
import { rememberResults } from '../gradebook/results.ts';
import type { Term } from '../gradebook/term.ts';
import { batch } from '../grading/batch.ts';
import { readLab } from '../labs/catalogue.ts';
import { counted, plainText } from '../plain-text.ts';
import { writeTermReport } from '../reports/report.ts';
import type { Sandbox } from '../sandbox/sandbox.ts';
import { canvasForDeadline } from './canvas.ts';
import { nameOf } from './options.ts';

interface DeadlineOptions extends OrganizationOptions {
  readonly labs: readonly number[];
  readonly canvas?: string | undefined;
  readonly column?: readonly string[] | undefined;
  readonly yes: boolean;
  readonly by?: string | undefined;
  readonly sandbox: Sandbox['kind'];
  readonly private?: string | undefined;
}

const MAX_SHOWN = 12;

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
  const access = connect(variables);
  const folder = privateFolderAt(options.private);
  const organization = findOrganization(folder, options);
  const by = nameOf(options.by);
  return withLock(join(folder, 'deadline.lock'), () =>
    run(policy, { ...options, by }, access, folder, organization, ask),
  );
}

async function run(
  { course, text }: Policy,
  options: DeadlineOptions & { readonly by: string },
  access: Access,
  folder: string,
  organization: Organization,
  ask: (question: string) => Promise<boolean>,
): Promise<number> {
  const labs = options.labs.map((number) => `lab${number}`);
  const results = rememberResults();
  const canvas = canvasForDeadline(options, course, labs);
  heading('Collecting submissions');
  const repositories = await access.github.repositories(organization.organization);
  const book = readBook(folder, course, { withChoices: false });
  let needsReview = false;
  for (const lab of options.labs.map(readLab))
    needsReview = (await collectLab(access, organization, repositories, book, lab)) || needsReview;

  heading('Grading');
  const { sandbox } = options;
  await batch(course, {
    ...{ private: folder, labs: options.labs.join(), sandbox, pseudonyms: false, counted: true },
  });

  const { folder: report, term } = writeTermReport(readBook(folder, course, { results }), text, undefined);
  const attention = attentionIn(term, labs);
  if (attention.length > 0) {
    heading('Needs attention');
    for (const line of attention.slice(0, MAX_SHOWN)) console.log(plainText(line));
    if (attention.length > MAX_SHOWN) console.log(`… and ${attention.length - MAX_SHOWN} more`);
    console.log(`All details: ${join(report, 'index.html')}`);
  }

  heading('Releasing');
  const toRelease = labs.filter((lab) => needsRelease(term, lab));
  if (toRelease.length === 0) console.log('Nothing has changed since the last release.');
  for (const lab of toRelease) {
    const { ready, heldBack } = readiness(term, lab);
    const held = heldBack === 0 ? '' : ` ${counted(heldBack, 'student')} will be held back.`;
    if (!options.yes && !(await ask(`Release ${lab} to ${counted(ready, 'student')}?${held}`))) {
      console.log('Not released. Repeat the command when you are ready.');
      return 1;
    }
    const at = Temporal.Now.instant().round('second').toString();
    const row = { lab, by: options.by, at, reveal: wasRevealed(term, lab) };
    changeFolder(folder, () => release(readBook(folder, course, { results }), row));
    console.log(`${lab} is released to ${counted(ready, 'student')}.`);
  }

  // The feedback shows the steps of failing runs, so this reads the complete results.
  const { term: released } = writeTermReport(readBook(folder, course), text, undefined);
  if (canvas !== undefined) {
    heading('Filling in Canvas scores');
    canvas.write(released);
  }

  heading('Publishing to students');
  const problems = await publishLabs(access, organization, repositories, released, labs);
  return needsReview || attentionIn(released, labs).length + problems > 0 ? 1 : 0;
}

/** Everything that staff should look at, one line for each reason. Identical submissions are reported when they are graded. */
function attentionIn({ labs }: Term, ids: readonly string[]): readonly string[] {
  const owners = new Map<string, Set<string>>();
  for (const { id, owners: all } of labs.filter((lab) => ids.includes(lab.id))) {
    for (const { work, members } of all) {
      const own = members.flatMap((one) => one.labs.filter(({ standing }) => standing.lab === id));
      const reasons = own.flatMap(({ blockers, flags }) => [
        ...blockers,
        ...flags.filter(({ kind }) => kind !== 'identical').map(({ text }) => text),
      ]);
      for (const reason of reasons) {
        const line = `${id}: ${reason}`;
        owners.set(line, (owners.get(line) ?? new Set()).add(work.owner));
      }
    }
  }
  return [...owners].map(([line, names]) => `${[...names].join(', ')}, ${line}`);
}

function heading(text: string): void {
  console.log(`\n— ${text}`);
}

async function askInTerminal(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) {
    console.log(`${question} Add --yes to release without a terminal.`);
    return false;
  }
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return /^y(es)?$/i.test((await terminal.question(`${question} [y/N] `)).trim());
  } finally {
    terminal.close();
  }
}
