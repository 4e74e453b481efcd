/** Commands that write output, with a few small files in place of their real ones: each file is copied before each write. */
import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { writeAll } from '../../src/authoring/course/create-course.ts';
import { DEFAULT_DATE, writeRepository } from '../../src/authoring/handout/repository.ts';
import { renewFiles } from '../../src/authoring/lab/generated-files.ts';
import { createLab } from '../../src/authoring/lab/new-lab.ts';
import { updateLearner } from '../../src/authoring/learn/update.ts';
import { requireSiteFolder, writeSite } from '../../src/authoring/site/site-folder.ts';
import { hashesOf, MANIFEST } from '../../src/course/assignment-manifest.ts';
import { outputFile } from '../../src/course/output-file.ts';
import { writeOutputs } from '../../src/files/outputs.ts';
import { finishFolder, isEmptyFolder, writeFolder } from '../../src/files/staging.ts';
import { Written } from '../../src/files/written.ts';
import { git, line } from '../../src/git.ts';
import { packetFolder } from '../../src/term/exam/packet-folder.ts';
import { writeReport } from '../../src/term/gradebook/folder/output.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { contentsOf, copyOf, restore, sweep, withFullDisk } from './sweep.ts';

beforeEach(() => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
});

const treeOf = (text: string, ...paths: string[]) => new Map(paths.map((path) => [path, Buffer.from(text)]));

/** The records that are appended to keep a line that was cut off. */
const withoutRecords = (root: string) =>
  Object.fromEntries(
    Object.entries(contentsOf(root)).filter(([path]) => !/(\.lab\/|\.csv\.)written$/.test(path)),
  );

/** Sweeps with kills and with a full disk. After either, each file outside scratch folders is old or new. */
async function sweepOutput(root: string, run: () => unknown): Promise<void> {
  const [start, before] = [copyOf(root), withoutRecords(root)];
  await run();
  const after = withoutRecords(root);
  const afterKill = (moment: string): void => {
    const now = withoutRecords(root);
    for (const path of Object.keys({ ...before, ...after }).filter(
      (one) => !/\.(written|gitignore)$/.test(one),
    ))
      expect([before[path], after[path]], `${path}, killed ${moment}`).toContain(now[path]);
  };
  restore(root, start);
  await sweep({ root, run, afterKill, observe: () => withoutRecords(root) });
  for (let count = 0, isFull = true; isFull; count++) {
    restore(root, start);
    isFull = await withFullDisk(root, count, async () => run()).catch((error) => {
      expect(error.code).toBe('ENOSPC');
      return true;
    });
    afterKill(`by a full disk (${count})`);
    await run();
    expect(withoutRecords(root)).toEqual(after);
  }
}

describe('report', () => {
  const pages = (text: string, ...paths: string[]): [string, string][] => [
    ['index.html', text],
    ...paths.map((path): [string, string] => [path, text]),
    ['report.json', `{"schema":"lab-report/1","text":"${text}"}`],
  ];

  it.each(['no', 'its own', 'an unrecorded'])('replaces %s report', async (which) => {
    const root = folderWith({});
    const [report, old] = [join(root, 'report'), pages('old', 'submissions/lab3/bo.html')];
    if (which === 'its own') writeReport(report, old);
    if (which === 'an unrecorded') writeInto(report, Object.fromEntries(old));
    await sweepOutput(root, () => writeReport(report, pages('new', 'students/ada.html')));
    expect(existsSync(join(report, 'submissions'))).toBe(false);
    expect(existsSync(join(report, 'moved-aside-1/index.html'))).toBe(which === 'an unrecorded');
  });
});

it('an export moves an unrecorded file aside', async () => {
  const root = folderWith({ 'moodle.csv': 'old' });
  await sweepOutput(root, () => outputFile(join(root, 'moodle.csv'), () => true).write('new'));
  expect(contentsOf(root)).toMatchObject({ 'moodle.csv': 'new', 'moved-aside-1/moodle.csv': 'old' });
});

it('a packet replaces an unrecorded one, whose PDF is moved aside', async () => {
  const root = folderWith({ 'lab4/ada.json': 'old', 'lab4/ada.pdf': 'notes' });
  const outputs = [{ path: 'lab4/ada.json', content: 'new' }, { path: 'lab4/ada.pdf' }];
  const observe = () => Object.entries(contentsOf(root)).filter(([path]) => path !== '.written');
  await sweep({ root, run: () => writeOutputs(packetFolder(root), outputs), observe });
  expect(contentsOf(root)).toMatchObject({ 'lab4/ada.json': 'new', 'moved-aside-1/lab4/ada.pdf': 'notes' });
  expect(existsSync(join(root, 'lab4/ada.pdf'))).toBe(false);
});

it('the site keeps .git and a README', async () => {
  const root = folderWith({ '.git/HEAD': 'main', 'README.md': 'ours' });
  writeSite(root, treeOf('old', 'index.html', 'lab3/a.html'));
  await sweepOutput(root, () => {
    requireSiteFolder(root, `${root}-private`);
    writeSite(root, treeOf('new', 'index.html', 'lab4/a.html'));
  });
  expect(contentsOf(root)).toMatchObject({ '.git/HEAD': 'main', 'README.md': 'ours', 'index.html': 'new' });
});

it('generate', async () => {
  const root = folderWith({ 'skeletons/a.ts': 'old', 'skeletons/gone.ts': 'old' });
  for (const name of ['a.ts', 'gone.ts']) Written.ofCourse(root).add(join(root, 'skeletons', name), 'old');
  const files = [
    { path: 'skeletons/a.ts', text: 'new' },
    { path: 'skeletons/b/c.ts', text: 'new' },
    { path: 'skeletons/gone.ts' },
  ];
  const textOf = (path: string) =>
    existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : undefined;
  await sweepOutput(root, () =>
    renewFiles(
      root,
      files.filter(({ path, text }) => textOf(path) !== text),
    ),
  );
  expect(files.map(({ path }) => textOf(path))).toEqual(['new', 'new', undefined]);
});

it('new-lab', async () => {
  const root = folderWith({ 'labs/course.json': readFileSync(join(toolRoot(), 'labs/course.json'), 'utf8') });
  await sweep({ root, run: () => createLab(root, 'lab12-broadcast') });
});

describe.each(['missing', 'empty'])('a folder that is %s', (state) => {
  function place() {
    const root = folderWith({});
    const folder = join(root, 'new/labs');
    if (state === 'empty') mkdirSync(folder, { recursive: true });
    return { root, folder, isDone: () => finishFolder(folder) || !isEmptyFolder(folder) };
  }

  it('is filled by init', async () => {
    const { root, folder, isDone } = place();
    await sweepOutput(root, () => isDone() || writeAll(folder, treeOf('text', 'package.json', 'labs/a.ts')));
    expect(contentsOf(folder)).toEqual({ 'labs/': '', 'labs/a.ts': 'text', 'package.json': 'text' });
  });

  it('gets the repository of handout --out or learn', async () => {
    const { root, folder, isDone } = place();
    const write = (created: string) => writeRepository(created, treeOf('text', 'labs/a.ts'), 'Add');
    await sweep({ root, run: () => isDone() || writeFolder(folder, write, 'ordinary') });
    expect(line(git(folder, ['status', '--porcelain']))).toBe('');
  });
});

it('an empty folder stays the same folder', () => {
  const folder = folderWith({});
  const { ino, mode } = statSync(folder);
  writeAll(folder, treeOf('text', 'a'));
  expect(statSync(folder)).toMatchObject({ ino, mode });
});

it('learn updates a repository with one commit', async () => {
  const version = (text: string) => {
    const tree = treeOf(text, 'README.md', 'skeletons/a.ts');
    const manifest = {
      schema: 'lab-handout/1',
      tool: { name: 'labs', version: '1.0.0' },
      isSelfStudy: true,
      labs: [],
      student: ['skeletons'],
      given: [],
      files: hashesOf(tree),
    };
    return tree.set(MANIFEST, Buffer.from(JSON.stringify(manifest)));
  };
  const root = folderWith({});
  writeRepository(root, version('old'), 'Add');
  await sweep({
    root,
    run: () => updateLearner(root, version('new'), DEFAULT_DATE),
    observe: () => [
      line(git(root, ['log', '--format=%T'])),
      line(git(root, ['status', '--porcelain', '--ignored'])),
    ],
  });
  for (const path of ['README.md', 'skeletons/a.ts'])
    expect(readFileSync(join(root, path), 'utf8')).toBe('new');
});
