import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Result } from '../../src/judging/result/schema.ts';
import { type Book, PrivateFolderError, readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { requireValid } from '../../src/term/gradebook/folder/folder-errors.ts';
import { resultId } from '../../src/term/grading/result-path.ts';
import { scratchFolder } from '../scratch-folder.ts';
import '../platform-rules.ts';
import { course2020 } from './records.ts';

export type FileContents = Readonly<Record<string, string | Uint8Array>>;

/** A private folder with these files, deleted after the test. */
export function folderWith(files: FileContents): string {
  const folder = scratchFolder();
  writeInto(folder, files);
  return folder;
}

export function writeInto(folder: string, files: FileContents): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

export const bookOf = (files: FileContents): Book => readBook(folderWith(files), course2020);

/** The error message for a private folder with these files, or '' if it is valid. */
export function errorsOf(files: FileContents): string {
  try {
    const { folder, marksErrors } = bookOf(files);
    requireValid(folder, marksErrors);
  } catch (error) {
    if (error instanceof PrivateFolderError) return error.message;
    throw error;
  }
  return '';
}

export interface Given {
  readonly lab?: string;
  readonly owner?: string;
  readonly commit?: string;
  /** The folder of a submission without a repository, as in `submissions.csv`. */
  readonly folder?: string;
  readonly points?: number;
  readonly at?: string | undefined;
  readonly files?: string;
  readonly more?: Partial<Result>;
  readonly grading?: Partial<NonNullable<Result['grading']>>;
}

/** An official result with a passed visible check and a failed hidden check. */
export function resultOf({
  lab = 'lab3',
  owner = 'ada',
  commit = 'a'.repeat(40),
  folder,
  points = 80,
  at,
  files,
  more,
  grading,
}: Given): Result {
  const check = { part: 'p', runs: 1, ms: 5, output: '', hint: 'Look at the timer.' };
  return Result.parse({
    schema: 'lab-result/1',
    tool: { name: 'distributed-systems-labs', version: '0.1.0', node: 'v20.20.2' },
    lab: { id: lab, title: `The ${lab}`, hash: 'c'.repeat(64) },
    submission: { folder: 'x', files: [{ path: 'a.ts', sha256: files ?? commit }], outside: [] },
    seed: 3,
    scope: 'all',
    unofficial: [],
    problems: [],
    points,
    of: 100,
    hiddenNotRun: 0,
    passAbove: 60,
    outlook: points > 60 ? 'passed' : 'failed',
    provisional: false,
    parts: [{ id: 'p', title: 'The part', points, of: 100 }],
    checks: [
      { ...check, id: 'right', title: 'It is right', hidden: false, points, earned: points, verdict: 'pass' },
      {
        ...check,
        id: 'wrong',
        title: 'No correct node is suspected forever',
        hidden: true,
        points: 100 - points,
        earned: 0,
        verdict: points === 100 ? 'pass' : 'fail',
        ...(points === 100
          ? {}
          : {
              failure: {
                kind: 'property',
                message: 'node 1 is <b>suspected</b>',
                counterexample: ['0 ms  node 0 starts'],
                run: {
                  steps: 7,
                  firstViolation: {
                    step: 7,
                    node: 0,
                    rule: 'delay',
                    text: 'did not grow its delay',
                    places: [],
                  },
                },
              },
            }),
      },
    ],
    flags: [],
    grading: {
      owner,
      ...(folder === undefined ? { commit } : { folder }),
      ...(at === undefined ? {} : { submittedAt: at }),
      timeSource: at === undefined ? 'none' : 'push',
      sandbox: 'bubblewrap',
      seeds: [3, 17],
      hashes: { files: files ?? commit, checks: 'c'.repeat(64), tool: 't'.repeat(64) },
      ...grading,
    },
    judgeStarts: 1,
    ...more,
  });
}

/** Result files by path. */
export function resultFiles(...given: Given[]): Record<string, string> {
  return Object.fromEntries(
    given.map(resultOf).flatMap((result) => {
      const { grading, lab } = result;
      if (grading === undefined) return [];
      const name = `${resultId(grading).slice(0, 12)}.json`;
      return [[`results/${lab.id}/${grading.owner}/${name}`, JSON.stringify(result)]];
    }),
  );
}

export const ROSTER = `name,studentId,login,email,section
Ada Lovelace,1001,ada,ada@example.org,A
Bob Byzantine,1002,bob,bob@example.org,A
Cleo Crash,1003,Cleo,cleo@example.org,B
`;
