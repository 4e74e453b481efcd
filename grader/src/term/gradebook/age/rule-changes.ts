/** How two versions of a course's rules differ, and what depends on each difference. */

import { isDeepStrictEqual } from 'node:util';
import { needsApproval } from '../../../course/policy/approval.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { plainTime } from '../../../course/policy/dates.ts';
import { byLabNumber, labName } from '../../../course/policy/lab-id.ts';
import { dependsOnEarlierLabs } from '../../../course/policy/late-rule.ts';
import { type Fields, isFields } from '../../../files/formats/fields.ts';

export interface RuleChange {
  /** Such as `lastDay`, `slipDays, free` or `labs, lab3, deadline`. */
  readonly path: readonly string[];
  readonly from?: unknown;
  readonly to?: unknown;
}

const DEFAULTS = {
  safetyLimit: false,
  earlyVerdict: false,
  suggestEdits: false,
  oralExamRequired: false,
  counts: 'last',
};
const TIMES = ['deadline', 'lastDay'];
/** No score or verdict depends on these, and no personal page. */
const UNTOLD = [
  'title',
  'textbook',
  'year',
  'hours',
  'oralExam',
  'oralExamMinutes',
  'finalGrade',
  'letters',
  'failingLetters',
];
/** These decide the lab part, but no single lab. */
const OF_LAB_PART = ['weight', 'oralExamRequired'];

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

/** `setting` is empty if a whole lab was added or removed. */
function subjectOf({ path: [first = '', lab, setting = ''] }: RuleChange): {
  lab?: string | undefined;
  setting: string;
} {
  return first === 'labs' ? { lab, setting } : { setting: first };
}

/** The labs whose scores or verdicts can depend on a change. `now` is a local time. An unlisted setting concerns all labs. */
export function dependentLabs(
  old: DatedCourse,
  next: DatedCourse,
  change: RuleChange,
  now: string,
): string[] {
  const { lab, setting } = subjectOf(change);
  const all = old.labs.map(({ id }) => id);
  if (UNTOLD.includes(setting) || OF_LAB_PART.includes(setting)) return [];
  if (lab !== undefined)
    return all.filter((id) => id === lab || (byLabNumber(lab, id) < 0 && dependsOnEarlierLabs(old, id)));
  switch (setting) {
    case 'lastDay':
      return now < old.lastDay && now < next.lastDay ? [] : all;
    case 'earlyVerdict':
      return old.earlyVerdict ? all : [];
    case 'approval':
      return all.filter((id) => needsApproval(old, id) || needsApproval(next, id));
    default:
      return all;
  }
}

/** Whether a change can affect what all labs add up to: the lab grade, the cost of a repair, or the last chance for it. */
export function affectsLabPart(change: RuleChange): boolean {
  const { setting } = subjectOf(change);
  return setting === '' || setting === 'lastDay' || OF_LAB_PART.includes(setting);
}

/** Such as `Lab 3 deadline`. */
export function settingName(change: RuleChange): string {
  const { lab } = subjectOf(change);
  return lab === undefined
    ? change.path.join('.')
    : `${labName(lab)} ${change.path.slice(2).join('.')}`.trim();
}

export function formatChange(change: RuleChange): string {
  const isTime = TIMES.includes(subjectOf(change).setting);
  const format = (value: unknown): string =>
    isTime ? plainTime(String(value)) : (JSON.stringify(value) ?? 'none');
  return `${settingName(change)}: ${format(change.from)} → ${format(change.to)}`;
}
