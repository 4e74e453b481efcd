import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { toolRoot } from 'harness/runtime';
import { courseFiles, TARBALL } from '../../authoring/course/course-files.ts';
import { isNewerThanRunning, namedTool, requireNamedTool } from '../../authoring/course/installed-tool.ts';
import { packTool } from '../../authoring/course/pack-tool.ts';
import { affectedLabs, applyUpdate, planUpdate } from '../../authoring/course/update.ts';
import { baseOf } from '../../authoring/course/update-base.ts';
import { TOOL } from '../../course/tool.ts';
import { counted, plainText } from '../../plain-text.ts';
import { groupBy } from '../../term/lookup.ts';
import { UsageError } from '../../usage-error.ts';
import { askInTerminal } from './ask.ts';

interface UpdateOptions {
  readonly staff?: string | undefined;
  readonly yes: boolean;
}

const REMEDIES: Readonly<Record<string, string>> = {
  conflict: 'you and we changed the same lines; choose between the markers <<<<<<< and >>>>>>>',
  kept: "your version stays, because our change or deletion can't be merged",
};

/** `ds-labs update`: moves the course `root` to the running tool. The exit code is 1 if something is left to do by hand. */
export async function updateCommand(
  root: string,
  { staff: named, yes }: UpdateOptions,
  pack = packTool,
): Promise<number> {
  if (realpathSync(root) === realpathSync(toolRoot()))
    throw new UsageError('This course is a checkout of the tool. Update it with `git pull`.');
  // An update never goes back.
  if (isNewerThanRunning(namedTool(root)?.version ?? '')) requireNamedTool(root);
  const hasSolutions = [...courseFiles(undefined).keys()].some(
    (path) =>
      /^labs\/[^/]+\/lab\.ts$/.test(path) &&
      existsSync(join(root, 'solutions-private', path.split('/')[1] ?? '')),
  );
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
  const base = baseOf(root, staff);
  const updates = planUpdate(root, base, next);
  for (const [how, same] of groupBy(updates, (one) => one.how)) {
    if (how in REMEDIES || how === 'merged')
      for (const { path } of same)
        console.log(plainText(`${how}: ${path}${how in REMEDIES ? `: ${REMEDIES[how]}` : ''}`));
    else
      console.log(
        `${how}: ${counted(same.length, 'file')} in ${[...new Set(same.map(({ path }) => path.split('/')[0]))].join(', ')}`,
      );
  }
  console.log(
    `Labs whose checks change, and so may their scores: ${affectedLabs(root, updates).join(', ') || 'none'}.`,
  );
  console.log('A new tool can change any score. To add results to a graded lab, grade all of it again.');
  if (!yes && !(await askInTerminal(`Update the course to version ${TOOL.version}?`))) {
    console.log('Nothing was written.');
    return 1;
  }
  const tarball = await pack();
  if (!isDeepStrictEqual(planUpdate(root, base, next), updates))
    throw new UsageError('Nothing was written, because files changed in the meantime. Run it again.');
  applyUpdate(root, updates, next, tarball);
  const open = updates.filter(({ how }) => how in REMEDIES).length;
  console.log(
    `Updated.${open === 0 ? '' : ` Settle the ${counted(open, 'file')} above.`} Then run this, and commit the result:\n  npm install ./${TARBALL}`,
  );
  return open === 0 ? 0 : 1;
}
