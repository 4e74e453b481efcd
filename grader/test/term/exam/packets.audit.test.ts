import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { formatStep } from 'harness/trace';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import yargs from 'yargs';
import { addCommands } from '../../../src/cli/parsing/command.ts';
import { oralCommand, replayCommand } from '../../../src/cli/staff/term/oral.ts';
import { TERM_COMMANDS } from '../../../src/cli/staff/term/report.ts';
import type { Packet } from '../../../src/term/exam/packet.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { personJson } from '../../../src/term/report/person.ts';
import { launch } from '../../feedback/viewer/chromium.ts';
import { course2020 } from '../../gradebook/records.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { HOSTILE, makeTerm, passing } from './term.ts';

const term = makeTerm([passing('north')]);
const prepared = scratchFolder();
const log = vi.spyOn(console, 'log').mockReturnValue();
afterAll(() => log.mockRestore());

const book = () => readBook(term, course2020);
const pathOf = (file: string) => join(term, 'oral', file);
const read = (file: string) => readFileSync(pathOf(file), 'utf8');
const packet = (name: string): Packet => JSON.parse(read(`lab4/${name}.json`));

beforeAll(async () => {
  expect(await oralCommand({ book: book(), lab: 'lab4', pdf: true, sandbox: 'bubblewrap' })).toBe(0);
  cpSync(term, prepared, { recursive: true });
});
// Packets contain the path of their folder, so each test gets a fresh copy at the same path.
beforeEach(() => {
  rmSync(term, { recursive: true });
  cpSync(prepared, term, { recursive: true });
});

describe('a packet', () => {
  it('contains the commits and lines of each student', () => {
    const { written } = packet('north/bob');
    expect(written).toMatchObject({
      share: { commits: 2, days: ['2020-03-12', '2020-03-14'] },
      flags: [],
    });
    const share = written?.share.files.map(({ path, own, ofGroup }) => [path, own / ofGroup]) ?? [];
    expect(Object.fromEntries(share)).toEqual({
      'acceptor.ts': 0,
      'learner.ts': 0,
      'paxos-node.ts': 1,
      'proposer.ts': 1,
    });
    expect(packet('south/eve').written?.flags).toEqual([
      expect.stringMatching(/^One commit added /),
      expect.stringContaining('nobody@nowhere.example'),
    ]);
  });

  it("has other questions than the partner's, about several files", () => {
    const questions = ['ada', 'bob'].flatMap((login) => packet(`north/${login}`).questions);
    const subjects = questions.map(({ subject }) => subject);
    expect(subjects).toEqual([...new Set(subjects)]);
    for (const kind of ['planted-bug', 'needed-line', 'predict', 'theory'])
      for (const login of ['ada', 'bob'])
        expect(packet(`north/${login}`).questions.map((one) => one.kind)).toContain(kind);
    expect(new Set(questions.flatMap(({ change }) => change?.path ?? [])).size).toBeGreaterThan(2);
  });

  it('has keys that its runs repeat', async () => {
    for (const [i, { run }] of packet('north/ada').questions.entries()) {
      if (run === undefined) continue;
      log.mockClear();
      await replayCommand(book(), 'lab4/north/ada', i + 1, 'none');
      const printed = log.mock.calls.flat().join('\n');
      for (const step of run.trace.steps) expect(printed).toContain(formatStep(step));
    }
  });

  it('is listed in the data that a student can request', () => {
    const { seed, questions, written } = packet('north/ada');
    expect(JSON.parse(personJson(book(), 'ada')).oral).toContainEqual({
      packet: 'lab4/north/ada',
      file: 'oral/lab4/north/ada.json',
      seed,
      questions: questions.length,
      written: written?.share,
    });
  });
});

describe("the student's copy", () => {
  it.each(['html', 'json'])('contains no questions, answers or data about others (%s)', (extension) => {
    const copy = ['north/ada', 'copy/fred'].map((name) => read(`lab4/${name}.student.${extension}`)).join();
    for (const secret of [
      'Bob',
      'bob',
      'good answer',
      'did not grow',
      '"wrong"',
      'suspected&lt;/b',
      'suspected</b',
      'seed',
      'Marking',
      'adjust -- ',
      'questions":',
    ])
      expect(copy).not.toContain(secret);
    // The lab isn't released, so the copy has the points, but no hidden check.
    expect(copy).toContain('80');
    expect(copy).not.toContain('No correct node is suspected forever');
  });

  it("contains the student's line count, but nothing that reveals the partner's", () => {
    const { own = 0, ofGroup = 0 } = packet('north/ada').written?.share ?? {};
    expect(ofGroup).toBeGreaterThan(own);
    const page = read('lab4/north/ada.student.html');
    const numbers = [...page.matchAll(/\d+/g)].map(([digits]) => Number(digits));
    expect(numbers).toContain(own);
    expect(numbers).not.toContain(ofGroup);
    expect(numbers).not.toContain(ofGroup - own);
    expect(page).not.toContain(`${Math.round((100 * own) / ofGroup)} %`);
    expect(JSON.parse(read('lab4/north/ada.student.json')).written).toEqual({
      commits: 2,
      days: ['2020-03-10', '2020-03-15'],
      lines: own,
    });
  });
});

describe('the pages', () => {
  it('have no scripts or errors, escape names, and fit on A4', async () => {
    const browser = await launch();
    try {
      // An A4 page without margins, in CSS pixels.
      const page = await browser.newPage({ viewport: { width: 703, height: 1020 } });
      const errors: string[] = [];
      page.on('console', (message) => errors.push(message.text()));
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('dialog', (dialog) => errors.push(dialog.message()));
      page.on('request', (request) => request.url().startsWith('file:') || errors.push(request.url()));
      await page.emulateMedia({ media: 'print' });
      for (const name of [
        'south/eve',
        'south/eve.student',
        'north/ada',
        'south/eve.questions',
        'north/ada.questions',
        'north/bob',
        'north/bob.questions',
        'copy/fred',
        'copy/fred.questions',
        '../index',
      ]) {
        await page.goto(pathToFileURL(pathOf(`lab4/${name}.html`)).href);
        expect(await page.locator('script, img, iframe, b:has-text("suspected")').count()).toBe(0);
        // A question with its picture fits on a sheet, and so does its code.
        const tooLarge = await page.evaluate(
          '[document.documentElement, ...document.querySelectorAll(".shown > *")].filter((one) => one.scrollWidth > 703 || (one !== document.documentElement && one.scrollHeight > 1020)).length',
        );
        expect(tooLarge, name).toBe(0);
        await page.evaluate(axe.source);
        const violations = await page.evaluate('axe.run().then(({ violations }) => violations)');
        expect(violations, name).toEqual([]);
      }
      await page.goto(pathToFileURL(pathOf('lab4/south/eve.html')).href);
      expect(await page.locator('h1').textContent()).toBe(
        `${HOSTILE.replace('\u202e', '\\u{202e}')}: for the examiner only`,
      );
      expect(errors).toEqual([]);
    } finally {
      await browser.close();
    }
  });

  it('are printed on A4, and the copy of the student on one page', () => {
    const sizesIn = (name: string) =>
      [...readFileSync(pathOf(name), 'latin1').matchAll(/\/MediaBox ?\[0 0 ([\d.]+) ([\d.]+)\]/g)].map(
        ([, width, height]) => [Math.round(Number(width)), Math.round(Number(height))],
      );
    for (const name of ['ada', 'ada.questions'])
      expect(new Set(sizesIn(`lab4/north/${name}.pdf`).map(String))).toEqual(new Set(['595,842']));
    expect(sizesIn('lab4/north/ada.student.pdf')).toEqual([[595, 842]]);
  });
});

describe('creating packets again', () => {
  it('with another seed and folder gives other questions, which can be replayed from there', async () => {
    const out = join(term, 'other folder');
    const original = read('lab4/north/bob.json');
    await oralCommand({
      book: book(),
      lab: 'lab4',
      student: 'bob',
      pdf: false,
      sandbox: 'none',
      seed: 5,
      out,
    });
    const other: Packet = JSON.parse(readFileSync(join(out, 'lab4', 'north', 'bob.json'), 'utf8'));
    const questionsIn = ({ questions }: Packet) => questions.map(({ subject }) => subject);
    expect(other.seed).toBe(5);
    expect(questionsIn(other)).not.toEqual(questionsIn(packet('north/bob')));
    expect(read('lab4/north/bob.json')).toBe(original);

    // The printed command works as it is.
    const page = readFileSync(join(out, 'lab4', 'north', 'bob.html'), 'utf8');
    const [, command = ''] = /npm run oral -- (replay [^<]*--question \d[^<]*)</.exec(page) ?? [];
    const words = command.replaceAll('&#39;', "'").match(/'[^']*'|\S+/g) ?? [];
    const onExit = vi.fn();
    const parser = yargs(['oral', ...words.map((word) => word.replaceAll("'", ''))]);
    addCommands(parser, TERM_COMMANDS, onExit);
    log.mockClear();
    await parser.parseAsync();
    expect(onExit).toHaveBeenCalledWith(0);
    expect(log.mock.calls.flat().join('\n')).toContain('node 0');
  });

  it('gives the same packet, deletes old PDFs and keeps entered marks', async () => {
    const idsInSheet = () => read('marking.csv').match(/^lab4\/\w+\/\w+/gm);
    expect(idsInSheet()).toEqual(['lab4/copy/fred', 'lab4/north/ada', 'lab4/north/bob', 'lab4/south/eve']);
    const marks = 'packet,name,outcome,points,reason,by,at\nlab4/north/ada,Ada,passed,,fine,Cleo,\n';
    writeFileSync(pathOf('marking.csv'), marks);
    const original = read('lab4/north/bob.json');
    const pdfs = () => ['bob', 'bob.student'].filter((name) => existsSync(pathOf(`lab4/north/${name}.pdf`)));
    expect(pdfs()).toHaveLength(2);
    await oralCommand({ book: book(), lab: 'lab4', student: '1002', pdf: false, sandbox: 'bubblewrap' });
    expect(packet('north/bob')).toEqual(JSON.parse(original));
    expect(pdfs()).toEqual([]);
    expect(idsInSheet()).toEqual(['lab4/north/ada', 'lab4/north/bob']);
    expect(read('marking.csv')).toContain(marks);
  });
});
