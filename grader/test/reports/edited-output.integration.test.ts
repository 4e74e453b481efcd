import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { createTerm } from '../../demo-term/term.ts';
import { WouldLoseWork, writeOutputs } from '../../src/files/outputs.ts';
import { git } from '../../src/git.ts';
import { packetFolder, requireUneditedPackets } from '../../src/term/exam/packet-folder.ts';
import { mergePseudonyms } from '../../src/term/grading/pseudonyms.ts';
import { folderWith } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { DownloadTerm } from '../platforms/download-term.ts';

afterEach(() => vi.useRealTimers());

const EXPORT = 'Student,ID,Section,Lab 3 (503)\n    Points Possible,,,100.00\nAda,11,A,\n';

async function published() {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80' });
  await term.publish();
  return term;
}

describe.each([
  ['student', ['student', 'ada']],
  ['moodle', ['moodle']],
  ['canvas', ['canvas', 'EXPORT', '--only', 'lab3']],
])('%s --out', (_, words) => {
  it('replaces its own output, moves it aside without a record, and keeps edits and other files', async () => {
    const term = await published();
    const folder = folderWith({ 'export.csv': EXPORT, 'notes.csv': 'my,notes\n' });
    const args = words.map((word) => word.replace('EXPORT', join(folder, 'export.csv')));
    const run = async (name) => (await term.run(...args, '--out', join(folder, name))).exitCode;
    const read = (name) => readFileSync(join(folder, name), 'utf8');
    expect(await run('out.csv')).toBe(0);
    const changed = read('out.csv').replace('80', '81');
    for (const name of ['out.csv', 'earlier.csv']) writeFileSync(join(folder, name), changed);
    expect(await run('earlier.csv')).toBe(0);
    expect(read('moved-aside-1/earlier.csv')).toBe(changed);
    // The record is beside the file, so that all clones of the course share it.
    expect(read('.earlier.csv.written')).not.toBe('');
    for (const name of ['out.csv', 'notes.csv', 'export.csv']) {
      const before = read(name);
      expect([name, await run(name), read(name)]).toEqual([name, 2, before]);
    }
  });
});

it("moodle doesn't delete a person's file with the name of an outdated one", async () => {
  const term = await published();
  const folder = folderWith({ 'm.rest-lab4.csv': 'my,notes\n' });
  expect((await term.run('moodle', '--out', join(folder, 'm.csv'))).exitCode).toBe(2);
});

it('publish keeps added files, and refuses to replace an edited page', async () => {
  const term = await published();
  term.write('feedback/lab3/students/ada/comments.md', 'Well done');
  expect((await term.run('publish', '--lab', '3')).exitCode).toBe(0);
  term.write('feedback/lab3/students/ada/lab3.html', 'edited');
  expect((await term.run('publish', '--lab', '3')).exitCode).toBe(2);
  expect(term.files('feedback/lab3/students/ada')).toEqual({
    'comments.md': 'Well done',
    'lab3.html': 'edited',
  });
});

it("an assistant's edit of a page stays, also if another assistant has published that page", async () => {
  const term = await published();
  const run = (...args) => git(term.folder, ['-c', 'user.name=a', '-c', 'user.email=a', ...args]).toString();
  run('init', '-q');
  run('add', '.');
  run('commit', '-qm', 'Publish');
  // What is left is what a clone has.
  run('clean', '-qfdx');
  term.write('feedback/lab3/students/ada/lab3.html', 'edited');
  expect((await term.run('publish', '--lab', '3')).exitCode).toBe(2);
  expect(run('check-attr', 'merge', 'feedback/lab3/.written')).toContain('union');
});

it("oral keeps someone's own index, and notes in a packet", () => {
  const folder = folderWith({ 'index.html': 'mine', 'lab4/north/ada.pdf': 'printed' });
  const check = () => requireUneditedPackets(folder, [{ lab: 'lab4', group: 'north', login: 'ada' }]);
  expect(check).toThrow(/index\.html/);
  rmSync(join(folder, 'index.html'));
  writeOutputs(packetFolder(folder), [{ path: 'lab4/north/ada.pdf', content: 'printed again' }]);
  check();
  writeFileSync(join(folder, 'lab4/north/ada.pdf'), 'with notes');
  expect(check).toThrow(/ada\.pdf/);
});

it("grade keeps someone's own list of pseudonyms", () => {
  const out = folderWith({ 'pseudonyms.csv': 'pseudonym,owner,note\ns-1,ada,ill\n' });
  expect(() => mergePseudonyms([], out)).toThrow(WouldLoseWork);
});

it('grade keeps the rows that someone added to the list of pseudonyms', () => {
  const out = folderWith({ 'pseudonyms.csv': 'pseudonym,owner\ns-2,bo,ill' });
  mergePseudonyms([folderWith({ 'pseudonyms.csv': 'pseudonym,owner\ns-1,ada\n' })], out);
  expect(readFileSync(join(out, 'pseudonyms.csv'), 'utf8')).toMatch(
    /^pseudonym,owner\ns-1,ada\ns-2,bo,ill\n$/,
  );
});

it('demo term keeps added files when it starts over', () => {
  const folder = folderWith({ '.synthetic-term': '', 'notes.txt': 'mine', 'report/index.html': '' });
  createTerm(folder, course2020, [], { students: 2, groups: 1, seed: 0 });
  expect(readFileSync(join(folder, 'notes.txt'), 'utf8')).toBe('mine');
  expect(() => readFileSync(join(folder, 'report/index.html'))).toThrow('ENOENT');
});
