/** The code that the page and the command line are compared on. */
import { type SourceFile, withOriginals } from 'harness/runtime';
import { mutated, readMutants, readReference } from '../../../src/authoring/lab/mutants.ts';
import { readStarterCode } from '../../../src/authoring/lab/sources.ts';
import { type Lab, readLab } from '../../../src/course/catalogue.ts';

export interface Submission {
  readonly name: string;
  readonly lab: Lab;
  readonly files: readonly SourceFile[];
  readonly only?: string;
  readonly isCorrect: boolean;
}

const WRONG_COUNT = 3;

export function reference(number: number): Submission {
  const lab = readLab(number);
  const files = withOriginals(readReference(lab), lab.manifest);
  return { name: `the reference of Lab ${number}`, lab, files, isCorrect: true };
}

/** The first mutant of each class, and then of further files. */
export function wrongSolutions(number: number): Submission[] {
  const { lab, files } = reference(number);
  const mutants = readMutants(lab).filter(({ isMissed }) => !isMissed);
  const firstOfEach = (field) =>
    mutants.filter((mutant) => mutant === mutants.find((other) => other[field] === mutant[field]));
  return [...new Set([...firstOfEach('class'), ...firstOfEach('source')])]
    .slice(0, WRONG_COUNT)
    .map((mutant) => ({
      name: `${mutant.name} in Lab ${number}`,
      lab,
      files: mutated(files, mutant),
      isCorrect: false,
    }));
}

function inLab1(name: string, only: string, path: string, text: string): Submission {
  const lab = readLab(1);
  const files = readStarterCode(lab).map((file) => (file.path === path ? { path, text } : file));
  return { name, lab, files, only, isCorrect: false };
}

const fibonacci = (name: string, body: string) =>
  inLab1(name, 'fib-values', 'fibonacci.ts', `export function fibonacci(n: number): any {\n  ${body}\n}\n`);

const mutex = (name: string, body: string) =>
  inLab1(
    name,
    'mutex-run-exclusive',
    'concurrency/mutex.ts',
    `export class Mutex {\n  async runExclusive(body: () => unknown) {\n    ${body}\n  }\n}\n`,
  );

/** Mistakes that each host finds or locates in its own way. */
export const MISTAKES = {
  loop: fibonacci('an endless loop', 'for (;;) n++;'),
  slowLoop: fibonacci(
    'an endless loop with slow iterations',
    'for (const all = Array(50_000).fill(0); ; ) all.indexOf(1);',
  ),
  error: fibonacci(
    'an error in a callback',
    "console.log(new Map([[n, 'é']]));\n  [n].map(() => { throw new Error('no'); });",
  ),
  syntax: fibonacci('a syntax error', "return 'éé😀' + ;"),
  undeclared: fibonacci('a global of browsers', 'return postMessage(n);'),
  unavailable: fibonacci('the clock', 'return Date.now();'),
  privateField: fibonacci('a private field', 'return new (class { #n = n; })();'),
  values: fibonacci(
    'values of many kinds',
    `class Votes extends Map { get count() { return this.size; } }
  const all = [new Votes([[n, Uint8Array.of(1)]]), { get x() { return 1; } }, new Set(['é😀']), new RangeError('no').message];
  console.log(...all);
  return [all, structuredClone(all)];`,
  ),
  rejection: mutex('an unhandled rejection', "void Promise.reject(new Error('lost'));\n    return body();"),
  deadlock: mutex('a deadlock', 'await new Promise(() => {});'),
};

/** No counter sees it. A page stops it by the clock, and can't find its line. */
export const HANG = fibonacci(
  'a built-in function that does not end',
  'return [].indexOf.call({ length: 2 ** 53 }, 1);',
);
