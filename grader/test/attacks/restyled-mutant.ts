import { expect } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { isUnsafe } from '../../src/judging/points/limit.ts';
import { restyle, type Style } from '../styles/restyle.ts';
import { limitedMutants } from '../styles/samples.ts';
import type { AttackResult } from './attack.ts';
import { folderOf } from './repository.ts';

/** An unsafe mutant of Lab 4 in other styles, by path in a submission. */
export function restyledMutant(name: string, styles: readonly Style[]): Record<string, string> {
  const lab = readLab(4);
  const mutant = limitedMutants(lab).find((one) => one.name === name);
  if (mutant === undefined) throw new Error(`Lab 4 has no unsafe mutant ${name}.`);
  const files = restyle(lab, mutant.files, styles);
  return Object.fromEntries(files.map(({ path, text }) => [`${folderOf('lab4')}/${path}`, text]));
}

/** A check that refuses the style or runs out of memory also gives no points, but doesn't limit the score. */
export function expectAllUnsafe({ result }: AttackResult): void {
  expect(result.checks.filter((check) => !isUnsafe(check))).toEqual([]);
}
