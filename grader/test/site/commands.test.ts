import { describe, expect, it } from 'vitest';
import { withCounterparts, withLocalNote } from '../../src/authoring/site/commands.ts';
import { withNewTabs } from '../../src/authoring/site/links.ts';
import { markdownHtml } from '../../src/authoring/site/markdown-html.ts';

const LAB = { id: 'lab4', folder: 'lab4-a', hasEditor: true, examples: ['correct', '4.7'] };
const LOCAL = '/index.html#on-your-computer';
const block = (...lines: string[]): string => ['```', ...lines, '```'].join('\n');
const shown = (markdown: string, isBesideEditor: boolean, lab = LAB): string =>
  withCounterparts(markdownHtml(markdown), lab, isBesideEditor);
/** Where the links lead, and what the buttons check. */
const targets = (html: string): string[] =>
  [...html.matchAll(/href="([^"]*)"|(data-check="[^"]*")/g)].map(([, link, button]) => link ?? button);

describe.each([
  ['a block', block],
  ['a sentence', (command: string) => `Run \`${command}\`.`],
])('a command in %s', (_, written) => {
  it.each([
    ['lab4 -- --check', '/solve/lab4.html', 'data-check=""'],
    ['lab4 -- --check --only stage2', '/solve/lab4.html?only=stage2', 'data-check="stage2"'],
    ['lab4 -- --check --only rp-a', '/solve/lab4.html?only=rp-a', 'data-check="rp-a"'],
    ['lab4 -- --example', '/examples/lab4.html?example=correct', '/examples/lab4.html?example=correct'],
    ['lab4 -- --example 4.7', '/examples/lab4.html?example=4.7', '/examples/lab4.html?example=4.7'],
    ['lab4 -- --example 4.8', LOCAL, LOCAL],
    ['lab4 -- --cluster', LOCAL, LOCAL],
    ['lab4 -- --check --deep', LOCAL, LOCAL],
    ['lab4 -- --check stage2', LOCAL, LOCAL],
    ['lab4 -- --check --only', LOCAL, LOCAL],
    ['lab4 -- --check --only a"onclick="b', LOCAL, LOCAL],
    ['lab5 -- --check', LOCAL, LOCAL],
  ])('npm run %s leads to %s, and beside the editor to %s', (command, reading, solving) => {
    const markdown = written(`npm run ${command}`);
    expect([targets(shown(markdown, false)), targets(shown(markdown, true))]).toEqual([[reading], [solving]]);
  });

  it('stays visible for a reader with a terminal', () => {
    expect(shown(written('npm run lab4 -- --check'), false)).toContain(
      '<code>npm run lab4 -- --check</code>',
    );
  });

  it('checks on your computer if the lab has no editor', () => {
    const markdown = written('npm run lab4 -- --check');
    expect(targets(shown(markdown, false, { ...LAB, hasEditor: false }))).toEqual([LOCAL]);
  });
});

it('loses no line of a block', () => {
  const [example, check] = ['npm run lab4 -- --example', 'npm run lab4 -- --check'];
  expect(targets(shown(block(example, check), true))).toHaveLength(2);
  expect(shown(block('cd a', check), true)).toContain(`cd a\n${check}`);
});

it.each(['[`--check`](a.md)', '## Using `--check`', '`onStart`', block('const labs = 1;')])(
  'leaves %j as it is',
  (markdown) => expect(shown(markdown, true)).toBe(markdownHtml(markdown)),
);

it.each([
  ['skeletons/lab4-a/', '<a href="/solve/lab4.html">the editor</a>'],
  ['skeletons/lab4-a', '<a href="/solve/lab4.html">the editor</a>'],
  ['skeletons/lab4-a/b/c.ts', '<a href="/solve/lab4.html"><code>b/c.ts</code></a>'],
  ['skeletons/lab4-ab/', `<a href="${LOCAL}"><code>skeletons/lab4-ab/</code></a>`],
  ['RULES.md', '<a href="/RULES.md"><code>RULES.md</code></a>'],
])('turns a mention of %s into %s', (path, expected) => {
  expect(shown(`\`${path}\``, false)).toBe(`<p>${expected}</p>`);
});

it('says below its heading where the commands and paths of a page of the manual work', () => {
  const noted = (text: string): string => withLocalNote(markdownHtml(`# A\n\n${text}`));
  for (const text of ['`npm ci`', block('cd a', 'npm ci'), block('// skeletons/lab4-a/b.test.ts'), '`.lab/`'])
    expect(noted(text), text).toMatch(/<\/h1>\n<p class="note">/);
  expect(noted('`env.send`')).toBe(markdownHtml('# A\n\n`env.send`'));
});

it('opens other pages in a new tab, and stays on this one for an anchor', () => {
  expect(withNewTabs('<a href="a.html">a</a><a href="#b">b</a>')).toBe(
    '<a href="a.html" target="_blank">a</a><a href="#b">b</a>',
  );
});
