import { afterEach, expect, it, vi } from 'vitest';
import { openZip } from '../../../src/files/zip.ts';
import { DownloadTerm, zip } from '../download-term.ts';

afterEach(() => vi.useRealTimers());

it.each([
  ['UTF-8', 's\xc3\xa6therh\xc3\xa5kon'],
  ['code page 437, the default of the format,', 's\x91therh\x86kon'],
])('reads a name in %s without a flag', async (_, bytes) => {
  const placeholder = 'x'.repeat(bytes.length);
  const packed = Buffer.from(zip({ [placeholder]: '' })).toString('latin1');
  const { entries } = await openZip(Buffer.from(packed.replaceAll(placeholder, bytes), 'latin1'));
  expect(entries.map(({ path }) => path)).toEqual(['sætherhåkon']);
});

it.each(['alderada_11_1_my.zip', 'Ada Alder_7_assignsubmission_file/my.zip'])(
  'recognizes %s if its names were stored in the wrong encoding',
  async (name) => {
    const term = new DownloadTerm();
    await term.collect({ [name]: zip({ 'lÃ¸sning/a.ts': '80' }) });
    const before = term.read('submissions.csv');
    await term.collect({ [name]: zip({ 'løsning/a.ts': '80' }) });
    expect(term.read('submissions.csv')).toBe(before);
  },
);

it.each([
  ['lab.7z', { 'alderada_11_1_lab.7z': '7z' }],
  ['my.zip', { 'alderada_11_1_my.zip': 'damaged' }],
  ['my/inner.7z', { 'alderada_11_1_my.zip': zip({ 'a.ts': '10', 'inner.7z': '7z' }) }],
  ['rest.rar', { 'alderada_11_1_a.ts': '10', 'alderada_11_2_rest.rar': 'Rar!' }],
])('names %s, and counts an unpacked copy instead', async (name, files) => {
  const term = new DownloadTerm('', { 'copy/a.ts': '80' });
  await term.collect(files);
  const [{ text, remedies }] = term.lab('ada').blockers;
  expect(text).toContain(name);
  const { at } = remedies.find(({ type }) => type === 'submission');
  await term.run(...'enter submission --student ada --lab 3 --repository copy --by ta --at'.split(' '), at);
  term.gradeAll();
  expect(term.outcome()[0]).toBe(80);
  await term.collect(files);
  expect(term.outcome()[0]).toBe(80);
});

it('draws the seeds that shards need when it collects work', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80' });
  expect(Object.keys(JSON.parse(term.read('seeds.json')))).toEqual(['lab3']);
});

it('finds no new problem in an upload that an earlier version accepted with its archive', async () => {
  const term = new DownloadTerm();
  const files = { 'alderada_11_1_a.ts': '80', 'alderada_11_2_logs.gz': 'logs' };
  await term.collect(files);
  await term.collect(files);
  expect(term.outcome()[0]).toBe('overlooked-work');
  term.write('uploads.json', term.read('uploads.json').replace(/,\s*"problem": ?"[^"]*"/, ''));
  await term.collect(files);
  expect(term.outcome()[0]).toBe(80);
});
