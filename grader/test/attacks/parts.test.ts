import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { casesOf } from './attack-tests.ts';

const filesIn = (folder: string) => readdirSync(join(import.meta.dirname, folder));

it('runs each case in exactly one part', () => {
  const run = filesIn('parts').flatMap((part) => casesOf(part).map((name) => `${name}.ts`));
  expect(run.sort()).toEqual(filesIn('cases').sort());
});

it('rejects a word that selects no case', () => {
  expect(() => casesOf('attacks-1.guard.test.ts', 'no such word')).toThrow('no such word');
});
