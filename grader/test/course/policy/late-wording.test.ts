/** The settings come from the schema, so a new one is tested without a change to this file. */
import { expect, it } from 'vitest';
import * as z from 'zod';
import { readDatedCourse } from '../../../src/course/policy/course.ts';
import { dueDatesOf } from '../../../src/course/policy/grades/due-dates.ts';
import { gradeLabs } from '../../../src/course/policy/grades/lab-grade.ts';
import { LateRule, lateRuleOf } from '../../../src/course/policy/late-rule.ts';
import { lateNotice, lateSentences } from '../../../src/course/policy/late-wording.ts';
import { Rational } from '../../../src/course/policy/rational.ts';
import { Settings } from '../../../src/course/policy/settings.ts';
import { courseRules } from '../../../src/course/rules/rules.ts';
import { POLICY_2020 } from '../../gradebook/records.ts';

const POLICIES = [
  { free: 2, pointsPerExtraDay: 5, mode: 'lab-grade' },
  { free: 1, pointsPerExtraDay: 5, mode: 'lab-grade', passFail: 'fail' },
  { free: 1, pointsPerExtraDay: 5, mode: 'lab-score' },
  { free: 0, percentPerExtraDay: 10, passFail: 'deduct' },
];
/** A pass/fail lab, and one with points. */
const LABS = ['lab1', 'lab3'];

/** Empty if the settings are refused. */
function coursesWith(slipDays) {
  try {
    return [readDatedCourse(JSON.stringify({ ...JSON.parse(POLICY_2020), slipDays }), 'course.json')];
  } catch {
    return [];
  }
}

/** Until when `lab` is accepted, and the grades of students who are late only in it. */
function effects(course, lab) {
  const grades = [1, 2, 3, 9].map((days) => {
    const work = (id) => ({ kind: 'handed-in', score: Rational.of(70), days: id === lab ? days : 0 });
    const { grade, allPassed } = gradeLabs(course, new Map(course.labs.map(({ id }) => [id, work(id)])));
    return [grade.toFixed2(), allPassed];
  });
  return JSON.stringify([dueDatesOf(course, lab, { extensions: [] }).cutoff, grades]);
}

const TEXTS = {
  'the rules': (course) => courseRules(course).find(({ title }) => title === 'Late work').rules,
  '--check': (course, lab) => lateNotice(LateRule.parse(lateRuleOf(course, lab))),
  "slip and the staff's page": (course) => lateSentences(course).map(({ text }) => text),
};

// The grace period decides how late work is, and not what that costs.
const { graceMinutes: _, ...settings } = z.toJSONSchema(Settings.shape.slipDays).properties;

it.each(Object.entries(settings))('each text changes if slipDays.%s changes the cost', (name, schema) => {
  const values = [undefined, ...(schema.enum ?? [true, false, 0, 1, 2, 50])];
  const changes = POLICIES.flatMap((policy) => {
    const courses = values.flatMap((value) => coursesWith({ ...policy, [name]: value }));
    const pairs = courses.flatMap((a, index) => courses.slice(0, index).map((b) => [a, b]));
    return LABS.flatMap((lab) =>
      pairs.filter(([a, b]) => effects(a, lab) !== effects(b, lab)).map(([a, b]) => ({ lab, a, b })),
    );
  });
  expect(changes, `${name} has no effect here; extend POLICIES, values or effects`).not.toEqual([]);
  for (const { lab, a, b } of changes)
    for (const [where, text] of Object.entries(TEXTS))
      expect(
        text(a, lab),
        `${name} is missing from ${where} for ${lab} with ${JSON.stringify(a.slipDays)}; add it to late-rule.ts and late-wording.ts`,
      ).not.toEqual(text(b, lab));
});
