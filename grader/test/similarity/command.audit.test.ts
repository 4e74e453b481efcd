import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { similarityCommand } from '../../src/cli/staff/term/similarity.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { HOSTILE, makeTerm } from '../term/exam/term.ts';

let term = '';
afterEach(() => vi.restoreAllMocks());
beforeEach(() => {
  term = makeTerm();
  vi.spyOn(console, 'log').mockReturnValue();
});

const read = (path: string) => readFileSync(join(term, path), 'utf8');

async function compareLab4(earlier?: string) {
  const book = readBook(term, course2020);
  const options = { book, lab: 'lab4', threshold: 0.5, sandbox: 'bubblewrap' } as const;
  expect(await similarityCommand(earlier === undefined ? options : { ...options, earlier })).toBe(0);
  const { pairs, notes } = JSON.parse(read('similarity/lab4/report.json'));
  const isOurs = ({ right }) => right.startsWith('our/');
  return { notes, pairs: pairs.filter((one) => !isOurs(one)), withOurs: pairs.filter(isOurs) };
}

describe('npm run similarity', () => {
  it('lists a copy first', async () => {
    const { pairs, withOurs } = await compareLab4();
    expect(withOurs).toContainEqual(expect.objectContaining({ left: 'north', right: 'our/solution' }));
    expect(pairs).toHaveLength(3);
    expect(pairs[0]).toMatchObject({ left: 'copy', right: 'north' });
    expect(pairs[0].similarity).toBeGreaterThan(0.9);
    expect(pairs[1].similarity).toBeLessThan(0.5);
    const page = read('similarity/lab4/pair-001.html');
    expect(page).toContain('paxos-node.ts:');
    expect(page).not.toContain('<img');
    expect(page).not.toContain(HOSTILE);
  });

  it('compares with submissions of earlier years, which must have pseudonyms', async () => {
    const text = read('clones/south/lab4-paxos/paxos-node.ts');
    const earlier = join(term, 'earlier');
    writeInto(earlier, { '2019/otter/paxos-node.ts': text });
    const { pairs } = await compareLab4(earlier);
    expect(pairs[1]).toMatchObject({ left: 'south', right: '2019/otter' });
    await expect(compareLab4()).rejects.toThrow(
      /lacks 2019\/otter, whose similar code still needs a decision/,
    );
    writeInto(earlier, { '2019/Ada/paxos-node.ts': text });
    await expect(compareLab4(earlier)).rejects.toThrow(/pseudonyms/);
  });

  it('skips a missing repository and reports it', async () => {
    const submissions = read('submissions.csv');
    writeInto(term, { 'submissions.csv': submissions.replace('clones/south', 'clones/gone') });
    const { notes, pairs } = await compareLab4();
    expect(notes).toEqual([expect.stringMatching(/^south: .*clones\/gone/)]);
    expect(pairs).toHaveLength(1);
  });
});
