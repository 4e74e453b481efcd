/** In a private folder that its group can write, and only there, new files and folders are open to that group. */
import { chmodSync, chownSync, statSync } from 'node:fs';
import { isInside, realPath } from './real-path.ts';

const GROUP_WRITE = 0o020;
/** Whatever is created in a folder with this bit gets the folder's group. */
const SET_GROUP_ID = 0o2000;

/** The group of each private folder that is shared. */
const groups = new Map<string, number>();

/** Call it before writing to a private folder. A group that can write any other folder gains nothing by that. */
export function notePrivateFolder(folder: string): void {
  const stats = statSync(folder, { throwIfNoEntry: false });
  // Windows has no groups in its modes, and reports each folder as writable by all.
  if (stats !== undefined && stats.mode & GROUP_WRITE && process.platform !== 'win32')
    groups.set(realPath(folder), stats.gid);
  else groups.delete(realPath(folder));
}

/** Call it for each new file or folder. In a shared private folder, the group gets the owner's permissions, whatever the umask is. */
export function shareWithGroup(path: string): void {
  const group = groupAround(path);
  if (group === undefined) return;
  const stats = statSync(path);
  const mode = (stats.mode & 0o7777) | ((stats.mode & 0o700) >> 3) | (stats.isDirectory() ? SET_GROUP_ID : 0);
  try {
    if (stats.gid !== group) chownSync(path, -1, group);
    if (mode !== (stats.mode & 0o7777)) chmodSync(path, mode);
  } catch (error) {
    // Only a member can give a file to a group, and the file must not be opened to another group instead.
    if (!['EPERM', 'EINVAL'].includes(Reflect.get(Object(error), 'code'))) throw error;
  }
}

/** Whether `path` is in a shared private folder, and belongs to its group. */
export function isShared(path: string): boolean {
  const group = groupAround(path);
  return group !== undefined && statSync(path).gid === group;
}

function groupAround(path: string): number | undefined {
  return [...groups].find(([folder]) => isInside(path, folder))?.[1];
}
