/** The private folders that rows are measured with. Each checkout prepares them with its own commands, and each turn gets a copy. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { formatJson } from '../../src/files/json.ts';
import { writeTree } from '../../src/files/write.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { resultFilesIn } from '../../src/term/gradebook/gradebook.ts';
import { pathOf } from '../../src/term/grading/result-path.ts';
import { similarTerm } from '../gradebook/similar-term.ts';
import { loginsOf, longTraceTerm, syntheticTerm, uploadTerm } from '../gradebook/term.ts';
import { run } from '../program.ts';
import { ownFiles } from './code.ts';
import type { Turn } from './row.ts';

/** Returns the private folder. */
export type Term = (turn: Turn) => Promise<string>;

type Files = (size: number) => Iterable<readonly [string, string]>;
/** A command, or a function that changes the folder. */
type Step = string | ((folder: string, turn: Turn) => Promise<void>);

export const OLD_TERM = term('old', syntheticTerm);
/** Only Lab 5 is not released yet. */
export const WHOLE_TERM = term('whole', syntheticTerm, 'upgrade', 'release --lab 1,2,3,4 --by TA');
export const SIMILAR_TERM = term('similar', similarTerm, 'upgrade', 'release --lab 4 --by TA');
export const UNGRADED_TERM = term('ungraded', referenceTerm(4), 'grade seeds');
export const GRADED_TERM = term('graded', referenceTerm(3), copyFirstResult, 'grade batch');
export const LINKED_TRACE = term('linked', (steps) => longTraceTerm(steps, true), 'upgrade');
export const UNLINKED_TRACE = term('unlinked', (steps) => longTraceTerm(steps, false), 'upgrade');

function term(name: string, files: Files, ...steps: readonly Step[]): Term {
  return async (turn) => {
    const original = await turn.shared(`${name} ${turn.size}`, async (folder) => {
      writeTree(folder, files(turn.size));
      for (const step of steps)
        if (typeof step === 'string') await run(turn.checkout, [...step.split(' '), '--private', folder]);
        else await step(folder, turn);
    });
    const copy = join(turn.scratch, 'private');
    cpSync(original, copy, { recursive: true, preserveTimestamps: true });
    return copy;
  };
}

/** Each student has uploaded the reference, with an own comment. */
export function referenceTerm(number: number): Files {
  return (count) => {
    const files = ownFiles(readLab(number), readReference, 1);
    return uploadTerm(`lab${number}`, count, (index) =>
      files.map(({ path, text }) => ({ path, text: `${text}// ${index}\n` })),
    );
  };
}

/** Grades Lab 3 of one student, and gives all others that result. Grading them all would take too long. */
export async function copyFirstResult(folder: string, { checkout, scratch, size }: Turn): Promise<void> {
  const out = join(scratch, 'first');
  await run(checkout, ['grade', 'batch', '--student', 'student0', '--out', out, '--private', folder]);
  const result = JSON.parse(readFileSync(resultFilesIn(out)[0] ?? out, 'utf8'));
  for (const owner of loginsOf(size)) {
    const upload = `uploads/lab3/${owner}/${readdirSync(join(folder, 'uploads', 'lab3', owner))[0]}`;
    const { hash } = readFolder(join(folder, upload), [readLab(3)]).labs.get('lab3') as Overlay;
    const hashes = { ...result.grading.hashes, files: hash, code: hash, syntax: hash };
    const own = { ...result, grading: { ...result.grading, owner, folder: upload, hashes } };
    writeTree(folder, [[join('results', pathOf(own)), formatJson(own)]]);
  }
}
