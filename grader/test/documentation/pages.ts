import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '..', '..', '..');

export interface Page {
  /** Relative to the repository. */
  readonly path: string;
  readonly text: string;
}

/** The Markdown files at `paths`, and in the folders there. */
export function readPages(...paths: readonly string[]): Page[] {
  const files = paths.flatMap((path) =>
    path.endsWith('.md')
      ? [path]
      : readdirSync(join(root, path), { recursive: true, encoding: 'utf8' })
          .filter((name) => name.endsWith('.md'))
          .sort()
          .map((name) => join(path, name)),
  );
  return files.map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
}

/** Commands are in blocks without a language, or follow `$ ` in a `console` block. */
const BLOCK = /^```(\w*)[^\n]*\n(.*?)^```$/gms;
const COMMAND = /^(npm|npx|git|node \S+\.m?js)( |$)/;

/** The code in a page that may be a command: lines of code blocks, and inline code. */
export function codeIn({ text }: Page): string[] {
  const lines = [...text.matchAll(BLOCK)].flatMap(([, language, code = '']) =>
    language === '' ? code.split('\n') : (code.match(/(?<=^\$ ).*/gm) ?? []),
  );
  const inline = [...text.replace(BLOCK, '').matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => code);
  return [...lines, ...inline];
}

export function commandsIn(page: Page): string[] {
  return codeIn(page)
    .flatMap((line) => line.split(' && '))
    .filter((line) => COMMAND.test(line));
}

/** Commands that the tests don't run, and why. */
const NOT_RUN: readonly (readonly [RegExp, string])[] = [
  [/^npm ci$/, 'installs packages from a registry'],
  [/^npm (test|run test:)/, 'runs this test'],
  [/\blab12\b/, 'adds a lab, and new-lab.guard-isolated.test.ts runs it'],
  [/^npm (install|pack)\b|^npx ds-labs init /, 'install.guard.test.ts runs it'],
  [/ --from |--dismiss | resit | approve /, 'needs a term of its own, and the tests of that command run it'],
  [/ --impl tutorial\b/, 'needs the edits between the commands, and tutorial.guard.test.ts runs it'],
  [/^npm (start$|run learn )/, 'is for a learner’s folder, and learning-alone.guard.test.ts runs it'],
  [/^git config | \.\.\/exchange\//, 'is for the container, and .ci/container runs it'],
  [/ --site .* --serve$/, 'runs until Ctrl+C, and own-course.guard.test.ts runs it'],
  [/^npm run demo$/, 'demo.guard.test.ts runs it'],
  [/--cluster --load$/, 'takes up to a minute, and load.audit.test.ts and costs.guard.test.ts run it'],
  [/ bench -- (all|check) --against /, 'needs a second checkout'],
];

/** Real values for placeholders, and changes to commands that take long, wait for an answer, or use a fixed port. */
const REPLACEMENTS: readonly (readonly [string | RegExp, string])[] = [
  ['npx ds-labs', 'node grader/bin/ds-labs.mjs'],
  ['@FIRST@', 'lab1'],
  ['ORG', 'course'],
  ['http 8080', 'http 0'],
  [' >> ~/distributed-systems-labs-private/deadline.log', ''],
  [/ deadline -- .*/, '$& --yes'],
  [/ deadline$/, '$& -- --yes'],
  [/ audit -- lab3( --quick)?$/, '$& --only restore'],
  [/ bench -- check --lab [\d,]+$/, ' bench -- check --lab 1'],
  [/ bench -- all$/, '$& --only slip --students 10'],
  [/ bench -- page$/, '$& --lab 3'],
  [/ bench -- lines$/, '$& --lab 3 --only ids-sorted'],
  [/lab4 -- --quiz$/, '$& --impl solutions-private/lab4-paxos/solution'],
  ['--vary 5', '--vary 1 --only ignores-reported-values'],
  [/--mutate 300( --effort 1)?/, '--mutate 2 --effort 0 --only reference'],
  ['--soak 1000', '--soak 1 --only restore'],
  ['4,5,6,7 --soak 100', 'lab4 --soak 1 --only reference'],
  [/ --blind$/, '$& --only accept-counts'],
  [/ demo -- term.*/, ' demo -- term --students 2 --groups 1'],
];

/** The different commands in `pages`, as tests run them. Those in `console` blocks are left to `followPage`. */
export function runnableCommands(pages: readonly Page[]): string[] {
  const commands = pages
    .flatMap((page) => commandsIn({ ...page, text: page.text.replace(/^\$ .*/gm, '') }))
    .filter((command) => !NOT_RUN.some(([pattern]) => pattern.test(command)))
    .map((command) => REPLACEMENTS.reduce((text, [from, to]) => text.replace(from, to), command));
  return [...new Set(commands)];
}
