import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { folderZip } from '../../../src/playground/work/downloads.ts';
import { openFiles } from '../../../src/playground/work/open-files.ts';
import { labZip } from '../../../src/submissions/lab-zip.ts';
import { UsageError } from '../../../src/usage-error.ts';

const listOf = (texts) => Object.entries(texts).map(([path, text]) => ({ path, text }));
const STARTER = { 'proposer.ts': 'p\n', 'roles/learner.ts': 'l\n', 'messages.ts': 'm\n' };
const LAB = {
  id: 'lab4',
  folder: 'lab4-paxos',
  starter: listOf(STARTER),
  given: ['messages.ts'],
  patterns: ['**/*.ts'],
};
const CURRENT = { ...STARTER, 'helper.ts': 'h\n' };
const SOLVED = { 'proposer.ts': '// Größe\nP\n', 'roles/learner.ts': 'L\n', 'messages.ts': 'm\n' };

const bytesOf = (content) => (typeof content === 'string' ? strToU8(content) : content);
const file = (name, content = 'x') => new File([bytesOf(content)], name);
const packed = (texts, options) =>
  zipSync(Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, bytesOf(text)])), options);
const zip = (texts, name = 'work.zip') => file(name, packed(texts));
const under = (prefix, texts) =>
  Object.fromEntries(Object.entries(texts).map(([path, text]) => [prefix + path, text]));

async function open(...picked) {
  const { files, notes } = await openFiles(picked, LAB, listOf(CURRENT));
  return { texts: Object.fromEntries(files.map(({ path, text }) => [path, text])), notes };
}

describe('opening a zip file', () => {
  it.each([
    ['a download', file('lab4-paxos (1).zip', labZip(listOf(SOLVED)))],
    ['a folder with any name', zip(under('my work/', SOLVED), 'WORK.ZIP')],
    ['names with ./', zip(under('./', SOLVED))],
    ['names with backslashes', zip(under('top\\', SOLVED))],
    [
      'a folder from macOS',
      zip({
        ...under('a/', SOLVED),
        ...under('__MACOSX/a/', SOLVED),
        'a/._proposer.ts': '\0',
        'a/.DS_Store': '\0',
      }),
    ],
    [
      'a repository',
      zip(
        {
          ...under('repo/skeletons/lab4-paxos/', SOLVED),
          ...under('repo/skeletons/lab5-multipaxos/', STARTER),
          ...under('repo/node_modules/x/', STARTER),
          'repo/dist/lab.cjs': new Uint8Array(2 ** 21),
        },
        'lab3-repo.zip',
      ),
    ],
  ])('replaces all files with those of %s', async (_, picked) => {
    const { texts, notes } = await open(picked);
    expect(texts).toEqual(SOLVED);
    expect(notes).toHaveLength(1);
  });

  it('keeps the other files if it has only a part of the lab', async () => {
    expect((await open(zip({ 'proposer.ts': 'P' }))).texts).toEqual({ ...CURRENT, 'proposer.ts': 'P' });
  });

  it('finds no difference in a given file that the site has with CRLF', async () => {
    const starter = listOf({ ...STARTER, 'messages.ts': 'm\r\n' });
    const picked = file('lab4-paxos.zip', labZip(starter));
    const { notes } = await openFiles([picked], { ...LAB, starter }, starter);
    expect(notes).toEqual(['Opened proposer.ts, roles/learner.ts.']);
  });

  it('names what it does not take', async () => {
    const { texts, notes } = await open(zip({ ...SOLVED, 'messages.ts': 'M', 'a.test.ts': '', 'a?.ts': '' }));
    expect(texts).toEqual(SOLVED);
    expect(notes).toEqual([
      'Opened proposer.ts, roles/learner.ts.',
      'Kept the given messages.ts, although your copy differs.',
      'Left out a.test.ts, a?.ts (invalid characters in its name).',
    ]);
  });
});

describe('opening loose files', () => {
  const text = SOLVED['proposer.ts'];
  it.each([
    ['a clean file', file('proposer.ts', text)],
    ['a byte order mark and CRLF', file('proposer.ts', `\uFEFF${text.replaceAll('\n', '\r\n')}`)],
    ['UTF-16', file('proposer.ts', Buffer.from(`\uFEFF${text}`, 'utf16le'))],
    ['a name in another case', file('Proposer.TS', text)],
    ['a second download', file('proposer (1).ts', text)],
  ])('reads %s', async (_, picked) => {
    expect((await open(picked)).texts).toEqual({ ...CURRENT, 'proposer.ts': text });
  });

  it('puts a file back into its subfolder, and adds new ones', async () => {
    const { texts } = await open(file('learner.ts', 'L'), file('new.ts', 'N'));
    expect(texts).toEqual({ ...CURRENT, 'roles/learner.ts': 'L', 'new.ts': 'N' });
  });
});

describe('opening', () => {
  const damaged = Buffer.from(packed({ 'proposer.ts': 'intact' }, { level: 0 }));
  damaged.write('broken', damaged.indexOf('intact'));
  const understated = Buffer.from(packed({ 'proposer.ts': new Uint8Array(2 ** 21) }));
  understated.writeUInt32LE(10, 22);
  understated.writeUInt32LE(10, understated.lastIndexOf('PK\x01\x02') + 24);
  const many = Array.from({ length: 58 }, (_, index) => file(`${index}.ts`));

  it.each([
    [/Found no file of this lab in notes\.pdf\. Open proposer\.ts, roles\/learner\.ts/, [file('notes.pdf')]],
    [/Found no file of this lab in work\.zip/, [zip(under('lab5-multipaxos/', SOLVED))]],
    [/lab5-multipaxos\.zip is named after another lab/, [zip(SOLVED, 'lab5-multipaxos.zip')]],
    [/different work in a\/ and b\//, [zip({ ...under('a/', SOLVED), ...under('b/', STARTER) })]],
    [/a zip file by itself/, [zip(SOLVED), file('proposer.ts')]],
    [/Two of these files are proposer\.ts/, [file('proposer.ts'), file('proposer (1).ts')]],
    [/helper\.ts and Helper\.ts are the same file/, [zip({ 'proposer.ts': '', 'Helper.ts': '' })]],
    [/Given files can't be replaced: messages\.ts/, [file('messages.ts')]],
    [/proposer\.ts is not UTF-8/, [file('proposer.ts', Buffer.from('ö', 'latin1'))]],
    [/proposer\.ts is a binary file/, [file('proposer.ts', '\0')]],
    [/Your selection has more than 60 files or 1 MiB/, [file('proposer.ts', new Uint8Array(2 ** 21))]],
    [/With these files, the lab has more than 60 files/, [file('proposer.ts'), ...many]],
    [
      /work\.zip: The folder has more than 60 files or 1 MiB/,
      [zip({ 'proposer.ts': new Uint8Array(2 ** 21) })],
    ],
    [/text\.zip can't be unpacked/, [file('text.zip')]],
    [/damaged\.zip can't be unpacked/, [file('damaged.zip', damaged)]],
    [/understated\.zip can't be unpacked/, [file('understated.zip', understated)]],
  ])('refuses with %s', async (message, picked) => {
    const error = await open(...picked).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(UsageError);
    expect(error.message).toMatch(message);
  });
});

it("puts her changes of each lab into the site's folder", () => {
  const site = zipSync({
    'labs/run': strToU8('r'),
    'labs/skeletons/one/a.ts': strToU8('a'),
    'labs/skeletons/one/b.ts': strToU8('b'),
    'labs/skeletons/two/a.ts': strToU8('a'),
  });
  const changes = { one: listOf({ 'a.ts': 'A', 'b.ts': null }), two: listOf({ 'new/c.ts': 'C' }) };
  const { name, bytes } = folderZip(site, (folder) => changes[folder]);
  expect(name).toBe('labs.zip');
  expect(Object.entries(unzipSync(bytes)).map(([path, content]) => `${path} ${strFromU8(content)}`)).toEqual([
    'labs/run r',
    'labs/skeletons/one/a.ts A',
    'labs/skeletons/two/a.ts a',
    'labs/skeletons/two/new/c.ts C',
  ]);
});
