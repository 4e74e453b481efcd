/** What the site for learning alone contains. */
import { existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, posix } from 'node:path';
import { unzipSync } from 'fflate';
import { beforeAll, describe, expect, it } from 'vitest';
import { readLearnersLab } from '../../src/authoring/learn/contents.ts';
import { textOf } from '../../src/authoring/site/markdown-html.ts';
import { builtPart } from '../../src/course/built-labs.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { idsOf, readRuleExamples } from '../../src/course/rule-examples.ts';
import { SELF_STUDY } from '../../src/course/self-study.ts';
import { listFiles } from '../../src/files/list.ts';
import { writeFile } from '../../src/files/write.ts';
import { command, root } from '../handout/handout.ts';
import { sharedSite } from '../playground/site.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { checksOf, exerciseOf, missingFiles } from './read-site.ts';

let site = '';
const read = (path: string): string => readFileSync(join(site, path), 'utf8');
beforeAll(async () => {
  site = await sharedSite();
});

it('refers to no file that it lacks', () => {
  expect(missingFiles(site)).toEqual([]);
});

it('says nothing about a course', () => {
  expect(existsSync(join(site, 'RULES.html'))).toBe(false);
  for (const path of ['index.html', 'solve/lab1.html', 'labs/lab3-failure-detector/README.html'])
    expect(textOf(read(path).replace(/<style>.*?<\/style>/s, '')), path).not.toMatch(/your course|submit/i);
});

it.each([1, 3, 4, 5, 6, 7])('has the public checks of Lab %i, with the points of learn', (number) => {
  const lab = readLearnersLab(number);
  const exercise = exerciseOf(site, lab.manifest.id);
  const data = checksOf(site, exercise);
  expect(data.lab.expected).toEqual(lab.expected.filter(({ hidden }) => !hidden));
  expect(data.lab.checks).toEqual(JSON.parse(builtPart(exercise.folder, 'public')).checks);
  expect([data.course, exercise.site.isCourse]).toEqual([SELF_STUDY, false]);
  expect(exercise.stages.reduce((sum, { points }) => sum + points, 0)).toBe(100);
  expect(new Set(exercise.stages.map(({ anchor }) => anchor)).size).toBe(exercise.stages.length);
  const folder = join(root, 'skeletons', exercise.folder);
  const paths = listFiles(folder).filter((path) => !path.endsWith('.test.ts'));
  expect(Object.fromEntries(exercise.starter.map(({ path, text }) => [path, text]))).toEqual(
    Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')])),
  );
});

it('says that Lab 2 needs sockets', () => {
  expect(read('solve/lab2.html')).toContain('real sockets');
  expect(read('solve/lab2.html')).not.toContain('<script');
});

it('leaves no command for checking or watching in a handout beside the editor', () => {
  for (const id of ['lab1', 'lab3', 'lab4', 'lab5', 'lab6', 'lab7', 'tutorial']) {
    const handout = /<article.*<\/article>/s.exec(read(`solve/${id}.html`))[0];
    expect(handout, id).toContain('<button type="button" data-check=');
    expect(handout.match(/--(check|example|impl)\b|skeletons/g), id).toBeNull();
  }
});

it('links each requirement that has an example to it', () => {
  const handout = read('labs/lab4-paxos/README.html');
  const linked = [...handout.matchAll(/<strong>(4\.\d+)<\/strong>.*\?example=\1">\(example\)/g)];
  expect(linked.map(([, id]) => id).sort()).toEqual(readRuleExamples(readLab(4)).flatMap(idsOf).sort());
});

it('lists the manual in the order of its table of contents', () => {
  const pagesIn = (text: string): string[] => text.match(/for-students\/[\w-]+/g) ?? [];
  const isPage = (name: string): boolean => name.endsWith('.md');
  const listed = pagesIn(read('index.html').split('id="the-manual"')[1]);
  expect(listed).toHaveLength(readdirSync(join(root, 'docs/for-students')).filter(isPage).length);
  expect(listed).toEqual(pagesIn(readFileSync(join(root, 'docs/README.md'), 'utf8')));
});

it('has the compiler once, and the licenses of its packages', () => {
  const scripts = listFiles(join(site, 'solve/assets')).filter((name) => name.endsWith('.js'));
  const hasCompiler = (name: string) => read(`solve/assets/${name}`).includes('Unterminated_string_literal');
  expect(scripts.filter(hasCompiler)).toHaveLength(1);
  const notices = read('solve/assets/THIRD-PARTY-NOTICES.txt');
  for (const name of ['@codemirror/view', '@ts-morph/common', 'esbuild-wasm', 'preact', 'ses'])
    expect(notices).toContain(`\n${name} `);
});

describe('the folder for download', () => {
  const folder = join(scratchFolder(), 'my-labs');
  let paths: string[];
  beforeAll(() => {
    const entries = Object.entries(unzipSync(readFileSync(join(site, 'my-labs.zip'))));
    paths = entries.map(([path]) => posix.relative('my-labs', path));
    for (const [path, bytes] of entries) writeFile(join(folder, '..', path), Buffer.from(bytes));
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  });

  it('has no git repository, no course, and no word of a clone', () => {
    expect(paths.filter((path) => /^(\.\.|\.git\/|\.github|\.lab|labs\/course\.json)/.test(path))).toEqual(
      [],
    );
    const mentionsClone = (path: string) => /\bclone/i.test(readFileSync(join(folder, path), 'utf8'));
    expect(paths.filter((path) => path.endsWith('.md') && mentionsClone(path))).toEqual([]);
  });

  it('works with the points of the site', async () => {
    expect(await command(folder, 'start')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/Lab 7.*lab1 -- --check/s),
    });
    const { stdout } = await command(folder, 'lab3', '--check', '--json');
    const { lab } = checksOf(site, exerciseOf(site, 'lab3'));
    expect(JSON.parse(stdout).checks.map(({ id, points }) => [id, points])).toEqual(
      lab.expected.map(({ id, points }) => [id, points]),
    );
  });

  it('installs no package of the page', () => {
    expect(readFileSync(join(folder, 'package-lock.json'), 'utf8')).not.toMatch(/esbuild-wasm|codemirror/);
  });
});
