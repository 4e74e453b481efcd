/** The sentences about late work in the course's rules, in `--check`, in `slip` and on the staff's pages. */
import { formatCount } from '../../plain-text.ts';
import type { Course } from './course.ts';
import { type LateRule, lateRuleOf } from './late-rule.ts';

interface Sentence {
  /** Of the setting in course.json that it states. */
  readonly path: string;
  readonly text: string;
}

const SCOPES = { points: 'In a lab with a weight', 'pass-fail': 'In a pass/fail lab', own: 'In this lab' };
type Scope = keyof typeof SCOPES;
type Row = [path: string, text: string | false];

/** Words a rule for all texts. A course's text has a sentence once if it is the same for both kinds of lab. */
function wording(rule: LateRule, scope: Scope): Row[] {
  const { freeDays, cost, fails, maxLateDays, counts } = rule;
  const best: Row = ['counts', counts === 'best' && 'Your best submission counts.'];
  if (maxLateDays === 0) return [['slipDays.maxLateDays', 'Late submissions are ignored.'], best];
  const day = freeDays > 0 ? 'extra day' : 'late day';
  const slipDays = formatCount(freeDays, 'slip day');
  const inLab = SCOPES[scope];
  const isOwn = scope === 'own';
  const isOffGrade = cost?.unit === 'lab-grade';
  const costPath = `slipDays.${cost?.unit === 'percent' ? 'percent' : 'points'}PerExtraDay`;
  return [
    [
      'slipDays.free',
      // A check doesn't know how many of them the student has left.
      freeDays > 0 &&
        (isOwn
          ? `Late days use the term's ${slipDays}, and further ones are extra days.`
          : `You have ${slipDays} for the whole term. A slip day makes one late day free. They are used in the order of the labs, and any further late day is an extra day.`),
    ],
    [costPath, isOffGrade && `Each ${day} costs ${costText(cost)}.`],
    [
      scope === 'pass-fail' ? 'slipDays.passFail' : costPath,
      cost === undefined
        ? fails !== 'always' && `${inLab}, ${day}s cost nothing.`
        : !isOffGrade &&
          `${inLab}, each ${day} costs ${costText(cost, isOwn)}. The score ${fails === 'reduced' ? 'after' : 'before'} this deduction decides whether you pass the lab.`,
    ],
    [
      'slipDays.passFail',
      fails === 'always'
        ? `With even one ${day}${isOwn ? ", you don't pass this" : " in a pass/fail lab, you don't pass that"} lab.`
        : isOffGrade &&
          scope === 'pass-fail' &&
          `${inLab}, ${day}s cost the same, but don't change whether you pass that lab.`,
    ],
    [
      'slipDays.maxLateDays',
      maxLateDays !== undefined &&
        `${ignoredText(maxLateDays)}${freeDays > 0 ? ', even if you have slip days left' : ''}.`,
    ],
    best,
    [
      'counts',
      counts === 'last' && fails !== 'never' && 'A late submission replaces an earlier one that passed.',
    ],
  ];
}

function costText({ amount, unit }: NonNullable<LateRule['cost']>, isOwn = false): string {
  if (unit === 'percent') return `${amount}% of the score that you would have had on time`;
  const score = isOwn ? 'your score' : "that lab's score";
  return `${amount} ${amount === 1 ? 'point' : 'points'} of ${unit === 'lab-grade' ? 'your lab grade' : score}`;
}

export function ignoredText(maxLateDays: number): string {
  return `A submission that is ${maxLateDays > 0 ? `more than ${formatCount(maxLateDays, 'day')} ` : ''}late is ignored`;
}

/** Tells a student what submitting one lab late does. */
export function lateNotice(rule: LateRule): string[] {
  return wording(rule, 'own').flatMap(([, text]) => text || []);
}

/** The same for all labs of a course. */
export function lateSentences(course: Course): Sentence[] {
  return (['points', 'pass-fail'] as const)
    .flatMap((scope) => {
      const lab = course.labs.find(({ grading }) => grading === scope);
      const rule = lab && lateRuleOf(course, lab.id);
      return rule
        ? wording(rule, scope).flatMap(([path, text], row) => (text ? { path, text, row } : []))
        : [];
    })
    .sort((a, b) => a.row - b.row)
    .filter(({ text }, index, all) => text !== all[index - 1]?.text);
}
