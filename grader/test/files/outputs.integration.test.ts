import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { WouldLoseWork, writeOutputs } from '../../src/files/outputs.ts';
import { Written } from '../../src/files/written.ts';
import { git } from '../../src/git.ts';
import { amendReport, RUNS_FILE, writeReport } from '../../src/term/gradebook/folder/output.ts';
import { scratchFolder } from '../scratch-folder.ts';

function place() {
  const folder = scratchFolder();
  return {
    folder,
    read: (path) => (existsSync(join(folder, path)) ? readFileSync(join(folder, path), 'utf8') : undefined),
    put(path, text) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    },
    git: (...args) => git(folder, ['-c', 'user.name=a', '-c', 'user.email=a', ...args]),
    write: (outputs, canMoveAside = undefined) =>
      writeOutputs({ folder, written: Written.ofCourse(folder), canMoveAside }, outputs),
  };
}

describe('a file', () => {
  it('is replaced and deleted while it is our unedited output, also without git', () => {
    const { write, read } = place();
    for (const content of ['first', 'second', undefined]) {
      write([{ path: 'a', content }]);
      expect(read('a')).toBe(content);
    }
  });

  it('stays after an edit, even if it still looks like output, and no other file is written', () => {
    const { write, put, read } = place();
    write([{ path: 'b', content: 'ours' }]);
    put('b', 'edited');
    for (const content of ['new', undefined])
      expect(() =>
        write(
          [
            { path: 'a', content: 'new' },
            { path: 'b', content },
          ],
          () => true,
        ),
      ).toThrow(/[\\/]b\n/);
    expect([read('a'), read('b')]).toEqual([undefined, 'edited']);
  });

  it.each([
    ['empty', ''],
    ['as it should be', 'new'],
  ])('is replaced if it is %s', (_, old) => {
    const { write, put, read } = place();
    put('a', old);
    write([{ path: 'a', content: 'new' }]);
    expect(read('a')).toBe('new');
  });

  it('without a record is moved aside once, out of sight of git, and never onto an earlier copy', () => {
    const { folder, write, put, read, git } = place();
    git('init', '-q');
    for (const old of ['first', 'second']) {
      rmSync(join(folder, '.lab'), { recursive: true, force: true });
      put('a', old);
      for (const content of ['new', 'newer']) write([{ path: 'a', content }], () => true);
    }
    expect(['a', 'moved-aside-1/a', 'moved-aside-2/a', 'moved-aside-3/a'].map(read)).toEqual([
      'newer',
      'first',
      'second',
      undefined,
    ]);
    expect(git('status', '--porcelain').toString()).toBe('?? .lab/\n?? a\n');
  });

  it('is replaced in a repository only if it is committed', () => {
    const { write, put, git } = place();
    git('init', '-q');
    for (const path of ['committed', 'edited', 'staged', 'unwatched']) put(`sub/${path}`, 'old');
    put('.gitignore', 'ignored');
    git('add', '.');
    git('commit', '-qm', 'Add');
    git('update-index', '--assume-unchanged', 'sub/unwatched');
    const paths = ['edited', 'staged', 'unwatched', 'added', 'new', 'ignored'].map((name) => `sub/${name}`);
    for (const path of paths) put(path, 'work');
    git('add', 'sub/staged', 'sub/added');
    for (const path of paths) expect(() => write([{ path, content: 'x' }]), path).toThrow(WouldLoseWork);
    write([{ path: 'sub/committed', content: 'x' }]);
  });
});

describe('a report', () => {
  const JSON_FILE = ['report.json', '{"schema":"lab-report/1"}'];
  const FIRST = [JSON_FILE, ['index.html', 'a'], ['students/ada.html', 'a'], ['csv/grades.csv', 'a']];
  const SECOND = [JSON_FILE, ['index.html', 'b'], ['csv/grades.csv', 'b']];

  it.each(['this', 'an earlier'])(
    'of %s release loses its old pages, and keeps the files of people',
    (which) => {
      const { folder, put, read } = place();
      if (which === 'this') writeReport(folder, FIRST);
      else for (const [path, text] of FIRST) put(path, text);
      const kept = ['notes.txt', 'csv/mine.csv', 'mine/page.html', RUNS_FILE];
      for (const path of kept) put(path, 'mine');
      symlinkSync(join(folder, 'mine'), join(folder, 'link'), 'junction');
      for (const _ of [1, 2]) writeReport(folder, SECOND);
      expect(['index.html', 'students/ada.html'].map(read)).toEqual(['b', undefined]);
      expect(read('moved-aside-1/students/ada.html')).toBe(which === 'this' ? undefined : 'a');
      for (const path of [...kept, 'link/page.html']) expect(read(path)).toBe('mine');
    },
  );

  it.each(['csv/grades.csv', 'students/ada.html'])('stays whole after an edit to %s', (path) => {
    const { folder, put, read } = place();
    writeReport(folder, FIRST);
    put(path, 'edited');
    expect(() => writeReport(folder, SECOND)).toThrow(WouldLoseWork);
    expect([read(path), read('index.html')]).toEqual(['edited', 'a']);
  });

  it('keeps a repository in its folder, which needs its empty folders', () => {
    const { folder, git } = place();
    writeReport(folder, FIRST);
    git('init', '-q');
    writeReport(folder, SECOND);
    expect(git('rev-parse', '--git-dir').toString().trim()).toBe('.git');
  });

  it("doesn't replace a folder with someone's own report.json", () => {
    const { folder, put } = place();
    put('report.json', '{}');
    expect(() => writeReport(folder, FIRST)).toThrow('is not a report');
  });

  it('is still ours after we amend it, unless it was edited before', () => {
    const { folder, put } = place();
    const amend = () => amendReport(folder, 'index.html', (html) => `${html} failed`);
    writeReport(folder, FIRST);
    amend();
    writeReport(folder, SECOND);
    put('index.html', 'edited');
    amend();
    expect(() => writeReport(folder, SECOND)).toThrow(WouldLoseWork);
  });
});
