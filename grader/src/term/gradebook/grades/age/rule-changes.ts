/** How two versions of a course's rules differ. */

import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import { plainTime } from '../../../../course/policy/dates.ts';
import { byLabNumber, labName } from '../../../../course/policy/lab-id.ts';
import { formatTimes } from '../../../../course/policy/sections.ts';
import { DEFAULTS } from '../../../../course/policy/settings.ts';
import { type Fields, isFields } from '../../../../files/formats/fields.ts';

export interface RuleChange {
  /** Such as `lastDay`, `slipDays, free` or `labs, lab3, deadline`. */
  readonly path: readonly string[];
  readonly from?: unknown;
  readonly to?: unknown;
}

function treeOf({ $schema: _, ...course }: DatedCourse): Fields {
  return { ...course, labs: Object.fromEntries(course.labs.map((lab) => [lab.id, lab])) };
}

export function changesBetween(old: DatedCourse, next: DatedCourse): RuleChange[] {
  const compare = (path: readonly string[], from: unknown, to: unknown): RuleChange[] => {
    if (isDeepStrictEqual(from, to)) return [];
    if (!isFields(from) || !isFields(to)) return [{ path, from, to }];
    return Object.keys({ ...from, ...to }).flatMap((key) => compare([...path, key], from[key], to[key]));
  };
  return compare([], { ...DEFAULTS, ...treeOf(old) }, { ...DEFAULTS, ...treeOf(next) });
}

/** The contents of course.json after some changes. They may be invalid without the others. */
export function withChanges(course: DatedCourse, changes: readonly RuleChange[]): Fields {
  const set = (tree: unknown, [key, ...rest]: readonly string[], value: unknown): unknown =>
    key !== undefined && isFields(tree) ? { ...tree, [key]: set(tree[key], rest, value) } : value;
  const changed = changes.reduce((tree, { path, to }) => set(tree, path, to) as Fields, treeOf(course));
  const labs = Object.entries(changed.labs as Fields);
  if (labs.length > course.labs.length) labs.sort(([a], [b]) => byLabNumber(a, b));
  return { ...changed, labs: labs.flatMap(([, lab]) => lab ?? []) };
}

/** Such as `Lab 3 deadline`. */
export function settingName({ path }: RuleChange): string {
  const [first, lab, ...rest] = path;
  return first === 'labs' && lab !== undefined ? `${labName(lab)} ${rest.join('.')}`.trim() : path.join('.');
}

export function formatChange(change: RuleChange): string {
  return `${settingName(change)}: ${formatValue(change.from)} → ${formatValue(change.to)}`;
}

function formatValue(value: unknown): string {
  const time = z.iso.datetime({ local: true });
  const deadline = z
    .union([time, z.record(z.string(), time).refine((all) => Object.keys(all).length > 0)])
    .safeParse(value);
  return deadline.success ? formatTimes(deadline.data, plainTime) : (JSON.stringify(value) ?? 'none');
}
