/** A class with code to compare. The code can be parsed, but not run. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { SeededRandom } from '../../src/term/exam/seeded-random.ts';
import { loginsOf, uploadedResult, uploadTerm } from './term.ts';

const STATEMENT = /(?<=[;{]\n) {4,}(?=const |let |this\.|if \(|for \(|return)/g;
/** Each `#` stands for another expression. */
const EXPRESSIONS = [
  '# + #',
  '# === #',
  '# && #',
  'max(#, #)',
  'seen[#]',
  'seen.has(#)',
  '(# ? # : #)',
  '[#, #]',
];
const LEAVES = ['round', 'this.round', 'message.from', '1', "'x'", 'this.votes.size'];
const STATEMENTS = ['log(#);', 'const old = #;', 'this.last = #;', 'if (#) count++;'];

/**
 * The paths and texts of a private folder in which each student has uploaded Lab 4. Each starts from one of our
 * solutions and has own habits. One in 50 has copied from the student before, and changed a name.
 */
export function* similarTerm(studentCount: number): Generator<readonly [string, string]> {
  const styles = readStyles();
  yield* uploadTerm('lab4', studentCount, (index) => {
    const isCopy = index % 50 === 7;
    // Seeds that are close begin with similar numbers.
    const random = new SeededRandom(Math.imul(isCopy ? index : index + 1, 0x9e3779b1));
    return (random.pick(styles) ?? []).map(({ path, text }) => {
      const own = withOwnHabits(text, random);
      return { path, text: isCopy ? own.replaceAll('round', 'ballot') : own };
    });
  });
  for (const login of loginsOf(studentCount))
    yield uploadedResult('lab4', login, { failed: [], stepCount: 0 });
}

function readStyles(): (readonly SourceFile[])[] {
  const lab = readLab(4);
  const root = privateFolder(lab);
  const others = ['variants', 'alternatives'].flatMap((kind) =>
    readdirSync(join(root, kind))
      .sort()
      .map((name) => join(kind, name)),
  );
  return ['solution', ...others].map((path) => readSubmission(join(root, path), lab.manifest.files).files);
}

/** Keeps some fields in an object, and adds a statement before every second one. */
function withOwnHabits(text: string, random: SeededRandom): string {
  const pick = (options: readonly string[]): string => random.pick(options) ?? '';
  const expression = (depth: number): string =>
    depth === 0 ? pick(LEAVES) : pick(EXPRESSIONS).replaceAll('#', () => expression(random.below(depth)));
  const fields = [...new Set(text.match(/this\.\w+/g))];
  const renamed = new Map(
    fields.map((one) => [one, one.replace('this', pick(['this', 'this.state', 'self']))]),
  );
  return text
    .replace(STATEMENT, (indent) =>
      random.below(2) === 0 ? indent : `${indent}${pick(STATEMENTS).replace('#', expression(2))}\n${indent}`,
    )
    .replace(/this\.\w+/g, (field) => renamed.get(field) ?? field);
}
