import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { execute } from '../../src/cli/cli.ts';
import type { Command } from '../../src/cli/parsing/command.ts';
import { commandsIn, type Page, readPages, root } from './pages.ts';
import { blocksIn } from './shown-output.ts';

const { scripts, overrides } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  scripts: Record<string, string>;
  overrides: Record<string, string>;
};
const documentation = readPages('README.md', 'CHANGELOG.md', 'docs');
const handouts = readPages('labs', 'grader/handout/tree');

/** The arguments of `npm run` in a command, split like a shell does. */
function argumentsOf(command: string): string[] {
  const words = command.replace(/ [<>]+ .*/, '').match(/(?:[^\s"']|"[^"]*"|'[^']*')+/g) ?? [];
  return words
    .slice(2)
    .filter((word) => !['--silent', '-s', '--', '"--"'].includes(word))
    .map((word) => word.replace(/["']/g, '').replace('@FIRST@', 'lab1'));
}

const withoutEffect = (one: Command): Command => ({ ...one, run: () => 0 });

it.each([...documentation, ...handouts])('$path contains only valid commands', async (page) => {
  // `--help` prints.
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  for (const command of commandsIn(page).filter((one) => one.startsWith('npm run '))) {
    const [script = '', ...args] = argumentsOf(command);
    expect(scripts, command).toHaveProperty(script);
    const [, name] = /^node grader\/bin\/run\.mjs (\S+)$/.exec(scripts[script] ?? '') ?? [];
    if (name !== undefined) await expect(execute([name, ...args], withoutEffect), command).resolves.toBe(0);
  }
});

it('the start page leads from the clone to final grades in at most 15 commands', () => {
  const blocks = blocksIn(readPages('docs/for-teachers/running-a-term.md')[0].text);
  const commands = blocks.flatMap(({ code }) => code.match(/^(\$|npm) /gm) ?? []);
  expect(commands.length).toBeGreaterThan(0);
  expect(commands.length).toBeLessThanOrEqual(15);
});

describe('the page for contributors', () => {
  const [{ text }] = readPages('docs/contributing.md');

  it('gives a reason for each override', () => {
    const [table] = /^\| override .*?\n\n/ms.exec(text);
    expect(table.match(/(?<=^\| `)[^`]+/gm)).toEqual(Object.keys(overrides));
  });

  it('names existing places and tests for the internals of libraries', () => {
    const [table] = /^\| place .*?\n\n/ms.exec(text);
    for (const path of table.match(/[\w/.-]+\.ts\b/g))
      expect(existsSync(join(root, 'harness', path.endsWith('.test.ts') ? 'test' : 'src', path)), path).toBe(
        true,
      );
  });
});

it('the design names only files and folders that exist', () => {
  const [page] = readPages('docs/design.md');
  const starts = ['', 'grader/src', 'grader/src/term/gradebook', 'grader/src/course/policy'];
  const paths = page.text.match(/(?<=[`\s])[\w/-]+(\.tsx?\b|\/(?=[`\s]))/g);
  expect(paths.filter((path) => !starts.some((start) => existsSync(join(root, start, path))))).toEqual([]);
});

/** The files and headings of this repository that a page links to, such as `docs/x.md#heading`. */
function linksIn({ path, text }: Page): string[] {
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^https?:/.test(target))
    .map((target) => (target.startsWith('#') ? path + target : normalize(join(dirname(path), target))));
}

/** The anchors of a page's headings, as GitHub makes them. */
function anchorsIn(text: string): string[] {
  return [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

describe('links', () => {
  it.each([...documentation, ...readPages('labs')])('of $path lead to files and headings', (page) => {
    for (const link of linksIn(page)) {
      const [path = '', anchor] = link.split('#');
      expect(existsSync(join(root, path)), link).toBe(true);
      if (anchor !== undefined) expect(anchorsIn(readFileSync(join(root, path), 'utf8'))).toContain(anchor);
    }
  });

  // The editor's preview opens another page at its top.
  it.each(readPages('labs'))('of $path name the section of another page', ({ text }) => {
    for (const [link, label, anchor] of text.matchAll(/\[([^\]]+)\]\([^):#]+\.md#([^)]+)\)/g))
      expect(anchorsIn(`# ${label}`)[0], link).toContain(anchor);
  });

  it('lead from the README to all pages and pictures', () => {
    const found = new Set(['README.md']);
    for (const path of found) {
      const page = documentation.find((one) => one.path === path);
      for (const link of page === undefined ? [] : linksIn(page)) found.add(link.replace(/#.*/, ''));
    }
    const files = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' });
    const all = files.filter((name) => /\.(md|png)$/.test(name)).map((name) => join('docs', name));
    expect(all.filter((path) => !found.has(path))).toEqual([]);
  });

  it('of students stay in the files that students get', () => {
    const links = readPages('docs/for-students').flatMap(linksIn);
    expect(links.filter((link) => !/^(docs\/for-students|labs)\//.test(link))).toEqual([]);
  });
});
