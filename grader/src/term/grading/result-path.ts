import { join } from 'node:path';
import { LAB_ID } from '../../course/policy/lab-id.ts';
import type { Result } from '../../judging/result/schema.ts';
import { UsageError } from '../../usage-error.ts';
import { folderKey } from '../gradebook/gradebook.ts';
import { OWNER } from '../names.ts';

/** The id of a result: its commit, otherwise the folder of its row, otherwise the hash of its files. */
export function resultId({ commit, folder, hashes }: NonNullable<Result['grading']>): string {
  return commit ?? (folder === undefined ? hashes.files : folderKey(folder));
}

/** The path of a result: `lab3/<owner>/<first 12 characters of the id>.json`. */
export function resultPath(lab: string, owner: string, id: string): string {
  if (!OWNER.test(owner))
    throw new UsageError(`"${owner}" is not a valid login or group name. Use letters, digits and dashes.`);
  if (!LAB_ID.test(lab) || !/^[\w-]*$/.test(id))
    throw new UsageError(`"${lab}" is not a lab, or "${id}" is not a commit.`);
  return join(lab, owner, `${id.slice(0, 12)}.json`);
}

/** The path of an official result in a folder of results. */
export function pathOf(result: Result): string {
  const grading = gradingOf(result);
  return resultPath(result.lab.id, grading.owner, resultId(grading));
}

export function gradingOf({ grading }: Result): NonNullable<Result['grading']> {
  if (grading === undefined) throw new Error('the result is not official');
  return grading;
}
