/** File operations for the grader. Programs in a jail use them too, and can't load the packages that `harness/runtime` needs. */

export { ignoreClosedOutput } from './system/closed-pipe.ts';
export { writeRecord } from './system/json-lines.ts';
export { deleteFolder, replaceFile } from './system/locked-files.ts';
