import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '../files/list.ts';
import { OPTIONAL_LABS } from './optional-labs.ts';

export function numberOfFolder(folder: string): number {
  return Number(/^lab(\d+)/.exec(folder)?.[1]);
}

/** The folders of the labs that commands use. */
export function discoverLabs(course: string): string[] {
  const folders = allLabs(course);
  return folders.filter((folder) => !givesWay(folder, folders));
}

/** The folders of our optional labs that lie beside an own lab with the same number. */
export function displacedLabs(course: string): string[] {
  const folders = allLabs(course);
  return folders.filter((folder) => givesWay(folder, folders));
}

/** Whether a path of a course is in one of the three folders of one of these labs. */
export function isInLabs(path: string, folders: readonly string[]): boolean {
  return folders.includes(/^(?:labs|skeletons|solutions-private)\/([^/]+)\//.exec(path)?.[1] ?? '');
}

function givesWay(folder: string, folders: readonly string[]): boolean {
  return (
    OPTIONAL_LABS.includes(folder) &&
    folders.some((other) => other !== folder && numberOfFolder(other) === numberOfFolder(folder))
  );
}

/** The folders in labs/ that are meant to be labs. That includes those with an invalid name or no manifest, so that they get an error. */
function allLabs(course: string): string[] {
  const labs = join(course, 'labs');
  return (existsSync(labs) ? readdirSync(labs) : [])
    .filter((name) => numberOfFolder(name) > 0)
    .filter(
      (name) => existsSync(join(labs, name, 'lab.ts')) || listFiles(join(labs, name, 'checks')).length > 0,
    );
}
