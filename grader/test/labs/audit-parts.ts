/** The quick audit of a large lab is split over files such as `lab5-2.guard.test.ts`. To add a part, copy one of them. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { type Implementation, implementations } from '../../src/authoring/audit/runs/implementations.ts';
import type { Lab } from '../../src/course/catalogue.ts';

export interface Part {
  /** From 1. */
  readonly index: number;
  readonly count: number;
}

export const WHOLE: Part = { index: 1, count: 1 };

/** The names of the test files that share the quick audit of a lab. */
export function quickAuditFiles(number: number): string[] {
  const pattern = new RegExp(`^lab${number}(-\\d+)?\\.guard\\.test\\.ts$`);
  return readdirSync(import.meta.dirname)
    .filter((name) => pattern.test(name))
    .sort();
}

export function partOf(testFile: string): { number: number; part: Part } {
  const name = basename(testFile);
  const number = Number.parseInt(name.slice('lab'.length), 10);
  const files = quickAuditFiles(number);
  return { number, part: { index: files.indexOf(name) + 1, count: files.length } };
}

/**
 * The first part has the reference, the starter code and the designs that stop at a stage, because `stageFaults` compares their points.
 * The other parts take the rest in turns, and keep each group of designs together.
 * They also judge the reference, whose outcomes let them skip checks.
 */
export function implementationsOf(lab: Lab, { index, count }: Part): readonly Implementation[] {
  const all = implementations(lab);
  if (count === 1) return all;
  const isCompared = ({ kind, stage }: Implementation) => kind === 'skeleton' || stage !== undefined;
  const unitOf = (one: Implementation) => one.design?.group ?? one;
  const units = [...new Set(all.filter((one) => !isCompared(one)).map(unitOf))];
  const indexOf = (one: Implementation) =>
    isCompared(one) ? 1 : 2 + (units.indexOf(unitOf(one)) % (count - 1));
  return all.filter((one) => one.kind === 'reference' || indexOf(one) === index);
}
