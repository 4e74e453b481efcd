import { resolve } from 'node:path';
import { commandLine } from '../../course/command-line.ts';

/** The command that repeats a question's run. `number` counts the questions of the packet, not those of an exam. */
export function replayCommandLine(privateFolder: string, packet: string, number: number): string {
  return commandLine(
    'oral',
    `replay ${quote(packet)} --question ${number} --private ${quote(resolve(privateFolder))}`,
  );
}

/** Quotes a word for the shell. */
function quote(word: string): string {
  return /^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
