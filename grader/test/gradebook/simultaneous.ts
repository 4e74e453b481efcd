import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
import { course2020, POLICY_2020 } from './records.ts';

export const PROGRAM = join(import.meta.dirname, '..', '..', 'bin', 'run.mjs');
export const ADJUST = 'adjust --student ada --lab 3 --points 0.25 --reason r'.split(' ');
export const RELEASE = 'release --lab 3'.split(' ');

/** A term in which Ada has 80 points in Lab 3. */
export const smallTerm = () =>
  folderWith({
    'course.json': POLICY_2020,
    'roster.csv': ROSTER,
    ...resultFiles({ at: '2020-02-01T10:00:00Z' }),
  });

export function testSimultaneousWrites(count) {
  it(`records each of ${count} simultaneous adjustments and releases once`, async () => {
    const folder = smallTerm();
    const names = Array.from({ length: count }, (_, i) => `ta${i}`);
    await Promise.all(
      names.map((name, i) =>
        execa(process.execPath, [PROGRAM, ...(i % 2 ? ADJUST : RELEASE), '--by', name, '--private', folder]),
      ),
    );
    const { adjustments, releases } = readBook(folder, course2020);
    expect([...adjustments, ...releases].map(({ by }) => by).sort()).toEqual(names.sort());
    expect(releases.map(({ sequence }) => sequence)).toEqual(releases.map((_, i) => i + 1));
    const points = releases.map(({ scores }) => Number(scores.ada.points));
    expect(points).toEqual(points.toSorted((a, b) => a - b));
    expect(readdirSync(folder).filter((name) => /lock|scratch/.test(name))).toEqual([]);
  });
}
