import { join, relative } from 'node:path';
import { plainText } from '../plain-text.ts';

/** A file of the submission in `folder`, as a path that a terminal opens with one click. Several labs have files of the same name. */
export function shownPath(folder: string, path: string): string {
  const short = relative(process.cwd(), folder);
  return join(short.startsWith('..') ? folder : short, plainText(path));
}
