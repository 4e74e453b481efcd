import { appendFileSync, chmodSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { writeFile } from '../../src/files/write.ts';
import {
  deletePath,
  movePath,
  undoInterruptedChange,
  withJournal,
} from '../../src/term/gradebook/folder/journal.ts';
import { UsageError } from '../../src/usage-error.ts';
import { folderWith } from '../gradebook/folders.ts';
import { contentsOf, killsOf, restore, withFullDisk } from './sweep.ts';

const MARKS = 'login,exam\nann,95\nbob,20\ncyd,50\n';
const FILES = { 'marks.csv': MARKS, 'log.jsonl': '1\n', 'mark.csv': 'm', 'results/ann/a.json': '{}' };

/** Has each kind of step, and writes one file twice. */
function change(folder: string) {
  const at = (path: string) => join(folder, path);
  withJournal(folder, () => {
    writeFile(at('marks.csv'), MARKS.replace('ann,95\nbob', 'bob,95\nann'));
    writeFile(at('log.jsonl'), '1\n2\n');
    writeFile(at('left.csv'), 'login\ndee\n');
    deletePath(at('results'));
    writeFile(at('results/bob/b.json'), '{}');
    movePath(at('mark.csv'), at('mark.csv.bak'));
    writeFile(at('log.jsonl'), '1\n2\n3\n');
  });
}

function dataIn(folder: string) {
  return Object.fromEntries(Object.entries(contentsOf(folder)).filter(([path]) => !path.includes('.lock')));
}

const BEFORE = dataIn(folderWith(FILES));

/** A folder whose change was killed after all its steps. */
async function killedFolder() {
  const folder = folderWith(FILES);
  const kills = await killsOf(folder, () => change(folder));
  restore(folder, kills.findLast(({ left }) => left.has('.journal/steps.jsonl')).left);
  return folder;
}

beforeEach(() => {
  const notices = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => notices.mockRestore());
});

it('leaves all of a change or nothing, wherever it is killed', async () => {
  const folder = folderWith(FILES);
  const kills = await killsOf(folder, () => change(folder));
  const after = dataIn(folder);
  const outcomes = kills.map(({ left, moment }) => {
    restore(folder, left);
    undoInterruptedChange(folder);
    expect([BEFORE, after], moment).toContainEqual(dataIn(folder));
    return 'left.csv' in dataIn(folder) ? 'a' : 'b';
  });
  expect(outcomes.join('')).toMatch(/^b+a+$/);
});

it('undoes a change although undoing is killed too', async () => {
  const folder = await killedFolder();
  appendFileSync(join(folder, 'marks.csv'), 'dee,70\n');
  for (const { left, moment } of await killsOf(folder, () => undoInterruptedChange(folder))) {
    restore(folder, left);
    undoInterruptedChange(folder);
    expect(dataIn(folder), moment).toEqual({ ...BEFORE, 'marks.csv': `${MARKS}dee,70\n` });
  }
});

it('changes nothing if the disk becomes full at any point', async () => {
  const errors: string[] = [];
  for (let count = 0; ; count++) {
    const folder = folderWith(FILES);
    const isFull = await withFullDisk(folder, count, () => {
      try {
        change(folder);
      } catch (error) {
        errors.push(error.code);
      }
    });
    if (!isFull) break;
    expect(dataIn(folder), `after ${count} writes`).toEqual(BEFORE);
  }
  expect(errors.length).toBeGreaterThan(10);
  expect(new Set(errors)).toEqual(new Set(['ENOSPC']));
});

it('undoes only the part that throws, with the dates and permissions of its files', {
  tags: ['unix'],
}, () => {
  const folder = folderWith(FILES);
  const marks = join(folder, 'marks.csv');
  chmodSync(marks, 0o664);
  const { mode, mtime } = statSync(marks);
  withJournal(folder, () => {
    writeFile(join(folder, 'first'), '1');
    const fail = () => {
      change(folder);
      throw new UsageError('no');
    };
    expect(() => withJournal(folder, fail)).toThrow('no');
    writeFile(join(folder, 'last'), '2');
  });
  expect(dataIn(folder)).toEqual({ ...BEFORE, first: '1', last: '2' });
  expect(statSync(marks)).toMatchObject({ mode, mtime });
});

it('keeps rows that were added after a kill, at any point', async () => {
  const folder = folderWith(FILES);
  for (const { left, moment } of await killsOf(folder, () => change(folder))) {
    if (!left.has('.journal/steps.jsonl')) continue;
    restore(folder, left);
    appendFileSync(join(folder, 'marks.csv'), 'dee,70\n');
    appendFileSync(join(folder, 'log.jsonl'), 'pulled\n');
    undoInterruptedChange(folder);
    expect(dataIn(folder), moment).toEqual({
      ...BEFORE,
      'marks.csv': `${MARKS}dee,70\n`,
      'log.jsonl': '1\npulled\n',
    });
  }
});

it('keeps a row that was added to a new table', async () => {
  const folder = await killedFolder();
  appendFileSync(join(folder, 'left.csv'), 'eve\n');
  undoInterruptedChange(folder);
  expect(dataIn(folder)).toEqual({ ...BEFORE, 'left.csv': 'login\neve\n' });
});

it.each([
  ['marks.csv', 'login,exam\nbob,96\nann,20\ncyd,50\n'],
  ['marks.csv', 'login,project\nbob,95\nann,20\ncyd,50\n'],
  ['mark.csv', 'new'],
  ['results/bob/b.json', '{"pulled":1}'],
])(
  'refuses to undo an edit of %s that overlaps the change, until the file is moved away',
  async (name, text) => {
    const folder = await killedFolder();
    const file = join(folder, name);
    writeFileSync(file, text);
    for (const _ of [1, 2]) expect(() => undoInterruptedChange(folder)).toThrow(/Move the file out/);
    expect(readFileSync(file, 'utf8')).toBe(text);
    rmSync(file);
    undoInterruptedChange(folder);
    expect(dataIn(folder)).toEqual(BEFORE);
  },
);

it('never loses a line that was inserted after a kill', async () => {
  const folder = await killedFolder();
  const [{ left }] = await killsOf(folder, () => undoInterruptedChange(folder));
  fc.assert(
    fc.property(fc.constantFrom('marks.csv', 'log.jsonl', 'left.csv'), fc.nat(4), (name, position) => {
      restore(folder, left);
      const read = () => readFileSync(join(folder, name), 'utf8').split('\n');
      writeFileSync(join(folder, name), read().toSpliced(position, 0, 'typed').join('\n'));
      try {
        undoInterruptedChange(folder);
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError);
      }
      expect(read()).toContain('typed');
    }),
    { numRuns: 20 },
  );
});

it('refuses a log that names a file outside the folder', () => {
  const step = { kind: 'move', path: 'taken', to: '../other' };
  const root = folderWith({ 'private/.journal/steps.jsonl': `${JSON.stringify(step)}\n`, other: 'x' });
  expect(() => undoInterruptedChange(join(root, 'private'))).toThrow(/is damaged/);
  expect(contentsOf(root).other).toBe('x');
});
