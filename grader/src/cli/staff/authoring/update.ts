/** The command `update`: shows the plan, asks, and writes it. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { toolRoot } from 'harness/runtime';
import { courseFiles, sourceOfLabs } from '../../../authoring/course/course-files.ts';
import { LOCK_FILE, renewedPackages } from '../../../authoring/course/course-packages.ts';
import { isNewerThanRunning, namedTool, requireNamedTool } from '../../../authoring/course/installed-tool.ts';
import { packTool } from '../../../authoring/course/pack-tool.ts';
import { finishUpdate } from '../../../authoring/course/pending-update.ts';
import { recordOf } from '../../../authoring/course/received.ts';
import { currentCommit } from '../../../authoring/course/source-clone.ts';
import {
  affectedLabs,
  applyUpdate,
  backUp,
  conflictsOf,
  type FileUpdate,
  labsToSkip,
  planUpdate,
  requireCommitted,
  tarballsIn,
  uncommitted,
  withoutLabs,
} from '../../../authoring/course/update.ts';
import { baseOf } from '../../../authoring/course/update-base.ts';
import { requireOnlyStarterCode } from '../../../authoring/lab/starter-code.ts';
import { numberOfFolder } from '../../../course/lab-folders.ts';
import { OPTIONAL_LABS } from '../../../course/optional-labs.ts';
import { TOOL } from '../../../course/tool.ts';
import { COMPOSE_FILE, SECOND_COMPOSE_FILE } from '../../../course-container.ts';
import { ifInGit } from '../../../git.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { askInTerminal } from '../ask.ts';

interface UpdateOptions {
  readonly staff?: string | undefined;
  readonly yes: boolean;
}

const WITHOUT_BASE = `Some files have no known base, so each difference in them is a conflict.
If the course came from a clone or a fork, name that one with --staff, with its whole history (git fetch --unshallow).`;

/** `ds-labs update`: moves the course `root` to the running tool. The exit code is 1 if something is left to do by hand. */
export async function updateCommand(
  root: string,
  { staff: named, yes }: UpdateOptions,
  pack = packTool,
): Promise<number> {
  if (realpathSync(root) === realpathSync(toolRoot()))
    throw new UsageError('This course is a checkout of the tool. Update it with `git pull`.');
  const finished = finishUpdate(root);
  if (finished !== undefined) {
    console.log(`Finished the interrupted update to version ${plainText(finished.version)}.`);
    for (const path of finished.conflicts) console.log(plainText(`conflict: ${path}`));
    return printNextSteps(finished.conflicts.length);
  }
  // An update never goes back.
  if (isNewerThanRunning(namedTool(root)?.version ?? '')) requireNamedTool(root);
  const hasSolutions = hasOurSolutions(root);
  const staff =
    named ?? (hasSolutions && existsSync(join(toolRoot(), 'solutions-private')) ? toolRoot() : undefined);
  if (hasSolutions && staff === undefined)
    throw new UsageError(
      'This course has hidden checks, which must match the public ones. Add --staff with a staff checkout of the new version.',
    );
  const next = courseFiles(staff);
  const about = join(staff ?? toolRoot(), 'package.json');
  const { version } = existsSync(about) ? JSON.parse(readFileSync(about, 'utf8')) : TOOL;
  if (version !== TOOL.version)
    throw new UsageError(
      `${staff} has version ${version} of the tool, but version ${TOOL.version} is running. Install the tarball of the newer one, or run \`git pull\` in the checkout.`,
    );
  if (ifInGit(root, '--version') === undefined)
    throw new UsageError(
      'Nothing was written, because git merges the files, and it is missing. Install it first.',
    );
  requireOnlyStarterCode(toolRoot(), sourceOfLabs(staff));
  const record = recordOf(next, currentCommit(staff));
  const base = baseOf(root, staff, next);
  const updates = planUpdate(root, base.files, next);
  const isInGit = requireCommitted(root, updates);
  for (const line of describe(updates)) console.log(plainText(line));
  const skipped = labsToSkip(root, base.files, next);
  for (const folder of skipped)
    console.log(`skipped: our ${folder}, because the course has its own lab${numberOfFolder(folder)}`);
  const withoutBase = updates
    .flatMap(({ how, path, from }) => (how === 'conflict' ? (from ?? path) : []))
    .filter((path) => base.unknown.includes(path));
  const kept = base.edited.filter((path) => !withoutBase.includes(path));
  if (kept.length > 0) {
    console.log("These files and edits aren't from our release, so they are kept:");
    for (const line of describeKept(kept, [...withoutLabs(next, skipped).keys()]))
      console.log(`  ${plainText(line)}`);
  }
  if (withoutBase.length > 0) console.log(WITHOUT_BASE);
  for (const line of describeContainer(updates)) console.log(line);
  if (!hasSolutions && staff !== undefined)
    console.log('--staff adds our solutions, so keep the course private.');
  console.log(
    `Labs whose checks change, and so may their scores: ${affectedLabs(root, updates).join(', ') || 'none'}.`,
  );
  console.log('A new tool can change any score. To add submissions to a graded lab, grade all of it again.');
  if (!yes && !(await askInTerminal(`Update the course to version ${TOOL.version}?`))) {
    console.log('Nothing was written.');
    return 1;
  }
  const tarball = await pack();
  if (!isDeepStrictEqual(planUpdate(root, base.files, next), updates))
    throw new UsageError('Nothing was written, because files changed in the meantime. Run it again.');
  const packages = renewedPackages(root, String(next.get('package.json')), tarball);
  // The earlier tarball can have the staff's changes to the tool itself.
  const replaced = tarballsIn(root).map((path): FileUpdate => ({ path, how: 'deleted' }));
  const renewed = ['package.json', LOCK_FILE].map((path): FileUpdate => ({ path, how: 'changed' }));
  if (!isInGit)
    console.log(
      `The course isn't in git, so the files as they were are in ${backUp(root, [...updates, ...replaced, ...renewed])}.`,
    );
  else if (uncommitted(root, replaced)?.length)
    console.log(`The earlier tarball isn't committed, so it is saved in ${backUp(root, replaced)}.`);
  applyUpdate(root, updates, { packages, tarball, record, skipped });
  return printNextSteps(conflictsOf(updates).length);
}

/** Returns the exit code. */
function printNextSteps(open: number): number {
  const todo = ` Settle the ${formatCount(open, 'conflict')} above: choose between <<<<<<< and >>>>>>>, or move the file out of the course. A picture has no markers: keep the one that you want.`;
  console.log(`Updated.${open === 0 ? '' : todo} Then run this, and commit the result:\n  npm install`);
  return open === 0 ? 0 : 1;
}

function hasOurSolutions(root: string): boolean {
  const files = courseFiles(undefined);
  const solved = [...files.keys()]
    .flatMap((path) => /^labs\/([^/]+)\/lab\.ts$/.exec(path)?.[1] ?? [])
    .filter((folder) => existsSync(join(root, 'solutions-private', folder)));
  // An own lab can have the name of an optional one.
  return solved.some(
    (folder) =>
      !OPTIONAL_LABS.includes(folder) ||
      !labsToSkip(root, baseOf(root, undefined, files).files, files).includes(folder),
  );
}

/** Counts the files that are only ours, and lists the others. */
function describe(updates: readonly FileUpdate[]): string[] {
  const having = (how: FileUpdate['how']): FileUpdate[] => updates.filter((one) => one.how === how);
  const counts = (['added', 'changed', 'moved'] as const).flatMap((how) => {
    const tops = new Set(having(how).map(({ path }) => path.split('/')[0]));
    return tops.size === 0
      ? []
      : `${how}: ${formatCount(having(how).length, 'file')} in ${[...tops].join(', ')}`;
  });
  const listed = (['deleted', 'merged', 'conflict'] as const).flatMap((how) =>
    having(how).map(({ path, from }) => `${how}: ${path}${from === undefined ? '' : ` (was ${from})`}`),
  );
  return [...counts, ...listed];
}

function describeContainer(updates: readonly FileUpdate[]): string[] {
  const isAdded = (name: string): boolean =>
    updates.some(({ how, path }) => how === 'added' && path === name);
  if (![COMPOSE_FILE, SECOND_COMPOSE_FILE].some(isAdded)) return [];
  return [
    'The course gets a container for macOS and Windows.',
    ...(isAdded(SECOND_COMPOSE_FILE)
      ? [`Your own Docker files stay. Start ours with:  docker compose -f ${SECOND_COMPOSE_FILE} up -d`]
      : []),
  ];
}

/** A lab that the tool lacks gets one line for each of its folders. */
function describeKept(paths: readonly string[], ofTool: readonly string[]): string[] {
  const folderOf = (path: string): string => /^[^/]+\/[^/]+\//.exec(path)?.[0] ?? path;
  const folders = new Set(ofTool.map(folderOf));
  return [...new Set(paths.map((path) => (folders.has(folderOf(path)) ? path : folderOf(path))))].sort();
}
