/** A class with code to compare. The code can be parsed, but not run. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { formatJson } from '../../src/files/json.ts';
import { folderKey } from '../../src/term/gradebook/tables/submissions.ts';
import { type Draw, drawsFrom } from './draws.ts';
import { syntheticResult } from './results.ts';
import { COURSE, rosterOf, table } from './term.ts';

const SUBMITTED_AT = '2020-03-18T12:00:00Z';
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
 * The paths and texts of a private folder in which each student has handed in Lab 4 as a plain folder. Each starts from one of our
 * solutions and has own habits. One in 50 has copied from the student before, and changed a name.
 */
export function* similarTerm(studentCount: number): Generator<readonly [string, string]> {
  const styles = readStyles();
  const logins = Array.from({ length: studentCount }, (_, index) => `student${index}`);
  const labs = COURSE.labs.filter(({ id }) => id === 'lab4').map((lab) => ({ ...lab, work: 'individual' }));
  yield ['course.json', formatJson({ ...COURSE, labs })];
  yield rosterOf(logins);
  yield table(
    'submissions.csv',
    'lab,owner,repository,commit,submittedAt,timeSource,sequence',
    logins.map((login) => ['lab4', login, `code/${login}`, '', SUBMITTED_AT, 'staff', 0]),
  );
  for (const [index, owner] of logins.entries()) {
    const isCopy = index % 50 === 7;
    const draw = drawsFrom(`author ${isCopy ? index - 1 : index}`);
    const folder = `code/${owner}`;
    for (const { path, text } of styles[draw(styles.length)] ?? []) {
      const own = withOwnHabits(text, draw);
      yield [`${folder}/${path}`, isCopy ? own.replaceAll('round', 'ballot') : own];
    }
    const submission = { lab: 'lab4', owner, commit: owner, folder, submittedAt: SUBMITTED_AT };
    const result = syntheticResult({ ...submission, failed: [], stepCount: 0 });
    yield [`results/lab4/${owner}/${folderKey(folder)}.json`, formatJson(result)];
  }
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
function withOwnHabits(text: string, draw: Draw): string {
  const pick = (options: readonly string[]): string => options[draw(options.length)] ?? '';
  const expression = (depth: number): string =>
    depth === 0 ? pick(LEAVES) : pick(EXPRESSIONS).replaceAll('#', () => expression(draw(depth)));
  const fields = [...new Set(text.match(/this\.\w+/g))];
  const renamed = new Map(
    fields.map((one) => [one, one.replace('this', pick(['this', 'this.state', 'self']))]),
  );
  return text
    .replace(STATEMENT, (indent) =>
      draw(2) === 0 ? indent : `${indent}${pick(STATEMENTS).replace('#', expression(2))}\n${indent}`,
    )
    .replace(/this\.\w+/g, (field) => renamed.get(field) ?? field);
}
