import { existsSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { handoutTree } from '../../../authoring/handout/contents.ts';
import { findLeaksInRepository } from '../../../authoring/handout/leak-scan.ts';
import { labsAfterUpdate, listedLabs, requireListed } from '../../../authoring/handout/listed-labs.ts';
import { requirePlainClone } from '../../../authoring/handout/plain-clone.ts';
import { writeRepository } from '../../../authoring/handout/repository.ts';
import { rejectLeaks, safeHandoutTree } from '../../../authoring/handout/safe-tree.ts';
import { readSecrets } from '../../../authoring/handout/secrets.ts';
import { readManifest, updateHandout } from '../../../authoring/handout/update.ts';
import { zipOfUpdate } from '../../../authoring/handout/update-zip.ts';
import { MANIFEST, type Tree } from '../../../course/assignment-manifest.ts';
import { type Lab, readLabOf } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import { FILE, readCourseHere } from '../../../course/course-here.ts';
import { parseLabs } from '../../../course/parse-labs.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { quote, separator } from '../../../course/shell-text.ts';
import { sha256 } from '../../../files/hash.ts';
import { isInside, realPath } from '../../../files/real-path.ts';
import { finishFolder, isEmptyFolder, writeFolder } from '../../../files/staging.ts';
import { writeFile } from '../../../files/write.ts';
import { git, line } from '../../../git.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  announceTermRules,
  platformsIn,
  platformsOf,
  privateFolderPath,
  type TermRules,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { type GradescopeOptions, gradescopeCommand } from './gradescope.ts';
import { type SiteOptions, siteCommand } from './site.ts';

interface HandoutOptions extends GradescopeOptions, SiteOptions {
  readonly gradescope?: boolean | undefined;
  /** Where to write a new assignment repository: a missing or empty folder. */
  readonly out?: string | undefined;
  /** The clone of a student's repository to update. */
  readonly update?: string | undefined;
  /** Where to write the course's site. */
  readonly site?: string | undefined;
  readonly message?: string | undefined;
  /** Lab numbers such as `1,2`. Default: all that the course lists. */
  readonly labs?: string | undefined;
  /** The private folder. The assignment repository must not contain any data from it. */
  readonly private?: string | undefined;
}

/** `npm run handout`: writes the assignment repository or the site, or updates a student's clone. Returns the exit code. */
export async function handoutCommand(root: string, options: HandoutOptions): Promise<number> {
  const other = (['out', 'update', 'gradescope'] as const).find((name) => options[name]);
  if (options.site !== undefined && other !== undefined)
    throw new UsageError(`--site and --${other} exclude each other. Use only one.`);
  if (options.gradescope === true) return gradescopeCommand(root, options);
  const term = announceTermRules(privateFolderPath(options.private));
  if (options.update !== undefined) return updateCommand(root, options.update, options, term);
  if (options.site !== undefined) {
    requireFolderOutside(resolve(options.site), root);
    return siteCommand(root, resolve(options.site), options, term);
  }
  const { numbers, notes } =
    options.labs === undefined
      ? listedLabs(term?.course)
      : { numbers: requireListed(parseLabs(options.labs), term?.course), notes: [] };
  const labs = labsOf(numbers, term);
  if (options.out === undefined) {
    throw new UsageError(
      [
        'Choose one:',
        `  ${commandLine('handout', '--out DIR')}     write a new assignment repository`,
        `  ${commandLine('handout', '--update DIR')}  update one, or the clone of a student`,
        `  ${commandLine('handout', '--site DIR')}    write a web site for reading and solving the labs`,
      ].join('\n'),
    );
  }
  const out = resolve(options.out);
  if (finishFolder(realPath(out))) {
    console.log(`Finished ${out}, which an interrupted command had begun.`);
    return 0;
  }
  requireFolderOutside(out, root);
  requireEmpty(options.out, options);
  const tree = await handoutTree(root, labs, term, platformsIn(privateFolderPath(options.private)));
  const secrets = readSecrets(root, options.private);
  const write = (folder: string) => {
    writeRepository(folder, tree, commitMessage(tree, labs));
    rejectLeaks(findLeaksInRepository(folder, secrets));
  };
  writeFolder(realPath(out), write, 'ordinary');
  for (const note of notes) console.log(note);
  const size = [...tree.values()].reduce((sum, content) => sum + content.length, 0);
  console.log(
    `${relative(process.cwd(), out) || '.'}: ${labs.map(({ manifest }) => manifest.id).join(', ')}, ${formatCount(tree.size, 'file')}, ${(size / 1e6).toFixed(1)} MB, commit ${line(git(out, ['rev-parse', '--short=12', 'HEAD']))}`,
  );
  printWhatFollows(options.out, numbers, options, term);
  return 0;
}

function labsOf(numbers: readonly number[], term: TermRules | undefined): Lab[] {
  const course = term?.course ?? readCourseHere();
  return numbers.map((number) => readLabOf(course, number));
}

/** `npm run handout -- --update DIR`: updates the labs that the clone has, and adds those in `--lab`. */
async function updateCommand(
  root: string,
  typed: string,
  options: HandoutOptions,
  term: TermRules | undefined,
): Promise<number> {
  if (options.out !== undefined) throw new UsageError('--out and --update exclude each other. Use only one.');
  const folder = resolve(typed);
  requirePlainClone(folder);
  const { labs: present, isSelfStudy } = readManifest(folder);
  if (isSelfStudy)
    throw new UsageError(
      `${folder} belongs to no course, because \`learn\` made it. Run \`learn\` on it to update it.`,
    );
  const requested = options.labs === undefined ? [] : requireListed(parseLabs(options.labs), term?.course);
  const { labs, added, removed } = labsAfterUpdate(
    present,
    requested.map((number) => `lab${number}`),
    term?.course,
  );
  const tree = await safeHandoutTree(root, labsOf(labs.map(labNumber), term), options.private);
  const update = updateHandout(folder, tree, undefined, options.message);
  for (const id of added) console.log(`Added ${labName(id)}.`);
  for (const id of removed)
    console.log(
      `Removed ${labName(id)}, because ${term?.path ?? FILE} no longer lists it. The students' own files stay.`,
    );
  for (const path of update.skippedStarterCode) {
    console.log(`Not updated, because it belongs to the student: ${path}`);
  }
  for (const path of update.changedByStudent) {
    console.log(`Merged with changes of the student, which were overwritten in conflicts: ${path}`);
  }
  if (update.commit === undefined) console.log(`${folder} is up to date.`);
  else
    console.log(
      `${folder}: updated ${formatCount(update.changed.length, 'file')}, commit ${update.commit.slice(0, 12)}`,
    );
  if (update.commit !== undefined)
    writeUpdateZip(
      `${folder}-${update.commit.slice(0, 7)}.zip`,
      zipOfUpdate(tree, added, update.changed),
      added,
    );
  if (added.length > 0) printWhatFollows(typed, labs.map(labNumber), options, term);
  return 0;
}

function writeUpdateZip(path: string, zip: Uint8Array, added: readonly string[]): void {
  writeFile(path, zip);
  console.log(`Students without git unpack this over their folder, which keeps their work: ${path}`);
  if (added.length > 0)
    console.log(
      `Only this zip has the starter code of ${added.map(labName).join(', ')}, so each of them needs it, and unpacks it once.`,
    );
}

/** `folder` is as the user typed it, and has the labs `numbers`. */
function printWhatFollows(
  folder: string,
  numbers: readonly number[],
  options: HandoutOptions,
  term: TermRules | undefined,
): void {
  const course = term?.course ?? readCourseHere();
  if (platformsOf(course, privateFolderPath(options.private)).length === 0)
    console.log('Its RULES.md tells students to submit a zip file, because course.json names no platform.');
  const next = listedLabs(term?.course).numbers.find((number) => number > Math.max(...numbers));
  console.log(
    `\nNext: give it to your students.${next === undefined ? '' : ` Later, add Lab ${next} to it:`}`,
  );
  if (next !== undefined) console.log(`  ${updateLine(folder, { ...options, labs: String(next) })}`);
}

function updateLine(folder: string, options: HandoutOptions): string {
  const given = { update: folder, lab: options.labs, private: options.private };
  const args = Object.entries(given).flatMap(([name, value]) =>
    value === undefined ? [] : `--${name} ${quote(value)}`,
  );
  return commandLine('handout', args.join(' '), separator());
}

function commitMessage(tree: Tree, labs: readonly Lab[]): string {
  const content = sha256([...tree].map(([path, bytes]) => `${path} ${sha256(bytes)}\n`).join(''));
  return `Add ${labs.map(({ manifest: { id } }) => labName(id)).join(', ')}\n\nContent ${content}`;
}

function requireFolderOutside(out: string, root: string): void {
  if (isInside(out, root)) {
    throw new UsageError(`${out} is inside this repository. Choose a folder outside.`);
  }
  if (existsSync(out) && !statSync(out).isDirectory())
    throw new UsageError(`${out} is a file. Choose a folder.`);
}

function requireEmpty(folder: string, options: HandoutOptions): void {
  if (isEmptyFolder(resolve(folder))) return;
  const advice = existsSync(resolve(folder, MANIFEST))
    ? `It is an assignment repository, so update it:\n  ${updateLine(folder, options)}`
    : 'Choose a new folder.';
  throw new UsageError(`${resolve(folder)} is not empty. ${advice}`);
}
