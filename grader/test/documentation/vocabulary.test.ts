/** Screens and pages say "score", "grade", "not released" and "not final", and have no other words for these. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import { expect, it } from 'vitest';

const SOURCE = join(import.meta.dirname, '..', '..', 'src');

/** A word in a path, a file name or an option is a name, and stays. */
const RETIRED =
  /(?<![-./\w])(marks?|verdicts?|outcomes?|results?|final points|drafts?|pending|provisional|undecided)(?![-/\w]|\.\w)|^(open|waiting)( \(|, |$)/i;

/** Where the words mean something else: a pattern for `path: text`, and the meaning. */
const EXCEPTIONS: readonly (readonly [RegExp, string])[] = [
  [/result file|^term\/(gradebook\/facts\/results\/|grading\/(merge|result-path)\.ts)/, 'a file in results/'],
  [/^playground\/page\/.*result|See the result|authoring\/audit\b/i, 'all that a run of the checks shows'],
  [/^judging\/hints\/|the result of `|commit the result/, 'what a function or a command returns'],
  [/pending timers|byte order mark|Mark as left/, 'nothing about grades'],
  [/draft in Moodle|draft \(not submitted\)/, "Moodle's own word"],
  [/outcome must be/, 'a column of marking.csv'],
  [/unimported-marks\.ts: .*(have marks|has a mark)/, 'a key in confirmations.csv'],
];

function textOf(node: ts.Node): string | undefined {
  if (ts.isStringLiteralLike(node) || ts.isJsxText(node)) return node.text;
  if (!ts.isTemplateExpression(node)) return undefined;
  return [node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('x');
}

/** A single word in lower case is a value of the program, unless a page shows it or it is counted. */
function isForPeople(node: ts.Node, text: string): boolean {
  const { parent } = node;
  if (ts.isJsxText(node) || /^[A-Z]| /.test(text)) return true;
  return ts.isCallExpression(parent) && parent.expression.getText() === 'formatCount';
}

/** Class names, and the scripts of pages. */
function isCode(node: ts.Node): boolean {
  if (ts.isJsxAttribute(node)) return node.name.getText() === 'class';
  if (ts.isVariableDeclaration(node) && node.name.getText() === 'style') return true;
  return /document\.querySelector/.test(textOf(node) ?? '');
}

function retiredIn(path: string, code: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (isCode(node)) return;
    const text = textOf(node)?.replace(/\s+/g, ' ').trim();
    if (text !== undefined && RETIRED.test(text) && isForPeople(node, text)) found.push(`${path}: ${text}`);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, code, ts.ScriptTarget.Latest, true));
  return found;
}

it.each([
  ["const text = 'the exam mark is too low';", 1],
  [`const text = \`no verdict for \${name}\`;`, 1],
  ['const page = <b>draft</b>;', 1],
  ["const column = { title: 'Open' };", 1],
  ["formatCount(count, 'result');", 1],
  ["const text = 'Open marks.csv, or look in results/';", 0],
  ["const score = { status: 'draft' };", 0],
  ['const page = <b class="ok verdict">passed</b>;', 0],
])('finds in %s this many retired words: %i', (code, count) => {
  expect(retiredIn('a.tsx', code)).toHaveLength(count);
});

it('has no retired word in a text for people, and no unused exception', () => {
  const found = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path))
    .flatMap((path) => retiredIn(path.replaceAll('\\', '/'), readFileSync(join(SOURCE, path), 'utf8')));
  expect(found.filter((line) => !EXCEPTIONS.some(([pattern]) => pattern.test(line)))).toEqual([]);
  expect(EXCEPTIONS.filter(([pattern]) => !found.some((line) => pattern.test(line)))).toEqual([]);
});
