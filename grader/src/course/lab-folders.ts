import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '../files/list.ts';

export function numberOfFolder(folder: string): number {
  return Number(/^lab(\d+)/.exec(folder)?.[1]);
}

/** The folders in labs/ that are meant to be labs. That includes those with an invalid name or no manifest, so that they get an error. */
export function discoverLabs(course: string): string[] {
  const labs = join(course, 'labs');
  return readdirSync(labs)
    .filter((name) => numberOfFolder(name) > 0)
    .filter(
      (name) => existsSync(join(labs, name, 'lab.ts')) || listFiles(join(labs, name, 'checks')).length > 0,
    );
}
