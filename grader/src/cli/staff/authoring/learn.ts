import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { enterCourse, toolRoot } from 'harness/runtime';
import { findLeaks } from '../../../authoring/handout/leak-scan.ts';
import { writeRepository } from '../../../authoring/handout/repository.ts';
import { rejectLeaks } from '../../../authoring/handout/safe-tree.ts';
import { readSecrets } from '../../../authoring/handout/secrets.ts';
import { entryFiles, learnerTree } from '../../../authoring/learn/contents.ts';
import { noteLearner } from '../../../authoring/learn/learners.ts';
import { updateLearner } from '../../../authoring/learn/update.ts';
import { MANIFEST } from '../../../course/assignment-manifest.ts';
import { isSelfStudy, SELF_STUDY_LABS } from '../../../course/self-study.ts';
import { quote } from '../../../course/shell-text.ts';
import { isInside, realPath } from '../../../files/real-path.ts';
import { finishFolder, isEmptyFolder, writeFolder } from '../../../files/staging.ts';
import { formatCount } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';

/** `npm run learn`: creates a learner's repository, or updates it. Returns the exit code. */
export function learnCommand(named: string): number {
  // The labs are those of the tool, whichever course the working directory is part of.
  const root = toolRoot();
  enterCourse(root);
  const folder = realPath(named);
  finishFolder(folder);
  const isUpdate = isSelfStudy(folder);
  if (!isUpdate) requireNewFolder(folder, root);

  // Her README names the folder, and may get published. Any path but that of a neighbor would tell about her machine.
  const hasHiddenChecks = existsSync(join(root, 'solutions-private'));
  const isDistant = hasHiddenChecks && dirname(folder) !== dirname(realPath(root));
  const tree = learnerTree(root, `${isDistant ? 'PATH/TO' : '..'}/${basename(folder)}`);
  rejectLeaks(findLeaks(tree, readSecrets(root, undefined)));

  const now = new Date().toISOString();
  const printNext = (...commands: readonly string[]): void => {
    if (isDistant) console.log(`Where its README says PATH/TO, write ${quote(dirname(folder))}`);
    console.log(['\nNext:', `cd ${quote(named)}`, ...commands].join('\n  '));
  };
  const update = isUpdate ? updateLearner(folder, tree, now, entryFiles()) : undefined;
  if (!isUpdate)
    writeFolder(folder, (created) => writeRepository(created, tree, 'Add the labs', now), 'ordinary');
  if (hasHiddenChecks) noteLearner(root, folder);
  if (update === undefined) {
    console.log(`Created ${named}, a git repository with ${SELF_STUDY_LABS.length} labs.`);
    printNext('npm ci', 'npm start');
    return 0;
  }
  const { changed, kept, restored } = update;
  for (const path of restored)
    console.log(`Restored your version from git, because the lab needs it: ${path}`);
  for (const path of kept) console.log(`Not updated, because it is yours: ${path}`);
  console.log(
    changed.length === 0
      ? `${named} is up to date.`
      : `Updated ${formatCount(changed.length, 'file')} in ${named}.`,
  );
  const needsPackages = changed.includes('package-lock.json') || !existsSync(join(folder, 'node_modules'));
  printNext(...(needsPackages ? ['npm ci'] : []), 'npm start');
  return 0;
}

function requireNewFolder(folder: string, root: string): void {
  if (isInside(folder, root))
    throw new UsageError(`${folder} is inside this repository. Choose a folder outside, such as ../my-labs.`);
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw new UsageError(`${folder} is a file. Choose a folder.`);
  if (existsSync(join(folder, MANIFEST)))
    throw new UsageError(
      existsSync(join(folder, 'labs', 'course.json'))
        ? `${folder} is the repository of a course, which \`handout --update\` updates. Choose a new folder.`
        : `${join(folder, MANIFEST)} is damaged, or not from \`learn\`. Restore it with git, or choose a new folder.`,
    );
  if (!isEmptyFolder(folder))
    throw new UsageError(`${folder} has files that \`learn\` didn't make. Choose a new or empty folder.`);
}
