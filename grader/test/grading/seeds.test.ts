import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { drawSeeds, readSecrets } from '../../src/term/gradebook/facts/store/seeds.ts';
import { scratchFolder } from '../scratch-folder.ts';

let folder = '';
beforeEach(() => {
  folder = scratchFolder();
});
const path = () => join(folder, 'seeds.json');

describe('drawSeeds', () => {
  it('draws the seeds of a lab only once', () => {
    const first = drawSeeds(folder, ['lab3']);
    expect(first.lab3).toHaveLength(1);
    const second = drawSeeds(folder, ['lab3', 'lab4']);
    expect(second.lab3).toEqual(first.lab3);
    expect(second.lab4).not.toEqual(first.lab3);
    expect(drawSeeds(folder, ['lab4', 'lab3'])).toEqual(second);
  });

  it('draws a 256-bit key for pseudonyms only once', () => {
    writeFileSync(path(), '{"lab3":[7]}');
    expect(readSecrets(folder).pseudonymKey).toBeUndefined();
    expect(drawSeeds(folder, ['lab3'])).toEqual({ lab3: [7] });
    const { pseudonymKey } = readSecrets(folder);
    expect(pseudonymKey).toMatch(/^[0-9a-f]{64}$/);
    drawSeeds(folder, ['lab4']);
    expect(readSecrets(folder).pseudonymKey).toBe(pseudonymKey);
  });

  it('writes a file that only its owner can read', () => {
    drawSeeds(folder, ['lab3']);
    expect(statSync(path()).mode & 0o077).toBe(0);
  });

  it.each([
    '{',
    '[]',
    '{"lab3":[]}',
    '{"lab3":[-1]}',
    '{"lab3":["7"]}',
    '{"lab03":[1]}',
    '{"pseudonyms":"ab"}',
  ])('rejects an invalid file and keeps it: %s', (text) => {
    writeFileSync(path(), text);
    expect(() => drawSeeds(folder, ['lab3'])).toThrow(/seeds\.json/);
    expect(readFileSync(path(), 'utf8')).toBe(text);
  });
});
