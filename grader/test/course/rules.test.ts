import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readAnnouncedCourse } from '../../src/course/rules/announced-course.ts';
import { rulesPage } from '../../src/feedback/formats/rules-page.ts';
import { readPages, root } from '../documentation/pages.ts';

const read = (path) => readFileSync(join(root, path), 'utf8');
const policy = (name) => JSON.parse(read(`grader/course-template/policies/${name}.json`));
const rules = (name, changes = {}, platforms = []) =>
  rulesPage(readAnnouncedCourse(JSON.stringify({ ...policy(name), ...changes }), 'course.json'), platforms);

it.each([
  [
    'points',
    [
      'week 4, Thursday 23:59',
      'weight 20 | more than 60',
      'limit is 60',
      '5 slip days',
      '5 points of your lab grade',
      'last accepted',
      'Date: week 17, Thursday',
      'exam | 60%',
    ],
    /approv|letter|best/i,
  ],
  [
    'approval',
    [
      'pass/fail | at least 90',
      'limit is 89',
      '7 slip days',
      'even one extra day',
      '2 attempts',
      '3 retries',
    ],
    /oral|weight|lab grade|60|exam/i,
  ],
  [
    'autumn',
    [
      'limit is 60',
      'late day costs 10%',
      'score after',
      'more than 3 days late',
      'best accepted',
      'midterm | 20% | no minimum',
      'A | at least 90',
      'F | less than 50',
    ],
    /oral|slip|extra day|approv|pass\/fail/i,
  ],
])('states the rules of %s, and no others', (name, stated, absent) => {
  const text = rules(name);
  for (const part of stated) expect(text).toContain(part);
  expect(text).not.toMatch(absent);
  expect(text).not.toContain('undefined');
});

it.each([
  [{ year: 2027 }, 'Date: Thu 29 April 2027.'],
  [
    { slipDays: { free: 0, maxLateDays: 0, graceMinutes: 15 } },
    /15 minutes.*\n- Late submissions are ignored/,
  ],
  [
    { slipDays: { free: 1, pointsPerExtraDay: 2.5, mode: 'lab-score' } },
    /2\.5 points of that lab's score. The score before.*\n.*cost nothing/,
  ],
  [
    { slipDays: { free: 1, percentPerExtraDay: 5, passFail: 'deduct' } },
    'pass/fail lab, each extra day costs 5%',
  ],
  [
    { approval: { attempts: 3, retriesPerTerm: 0, labs: ['lab4'] } },
    /To pass Lab 4, .*\n- You have 1 attempt /,
  ],
  [{ title: '<b>\n# [x](y)' }, '# Rules: \\<b> \\# \\[x\\]'],
])('follows %j', (changes, expected) => {
  expect(rules('points', changes)).toMatch(expected);
});

it('gives a lab its own mark and limit', () => {
  const labs = policy('autumn').labs.map((lab) => (lab.id === 'lab4' ? { ...lab, passAt: 89.5 } : lab));
  expect(rules('autumn', { labs })).toMatch(
    /at least 89\.5.*60 points in Labs 1, 2, 3 and 5; 89 points in Lab 4/s,
  );
});

it('leaves out groups, the limit, and parts without a share', () => {
  const labs = policy('points').labs.map((lab) => ({ ...lab, work: 'individual' }));
  expect(rules('points', { labs, safetyLimit: false, finalGrade: { labs: 100, project: 0 } })).not.toMatch(
    /group|limit|project/,
  );
});

it.each(readPages('labs', 'docs/for-students', 'grader/handout/tree', 'grader/lab-template'))(
  '$path states no rule of one course',
  ({ text }) => {
    // A sample screen is that of an example course.
    expect(text.replace(/^```console\n.*?^```$/gms, '')).not.toMatch(
      /\b(oral|exam|(slip|late|extra) days?|week \d+|weight \d+|work alone|in pairs|partner|your group|(last|best) submission|pass\/fail|lab grade|pass mark|limited to \d+|(more than|above) 60|\d+ hours)\b/i,
    );
  },
);

const reference = read('docs/for-teachers/course-json.md');

function settingsIn(schema, prefix = '') {
  const named = schema.additionalProperties ? { NAME: schema.additionalProperties } : {};
  return [
    ...Object.entries({ ...schema.properties, ...named }).flatMap(([key, one]) => [
      [prefix + key, one.enum ?? []],
      ...settingsIn(one, `${prefix}${key}.`),
    ]),
    ...[schema.items || [], schema.anyOf ?? []].flat().flatMap((one) => settingsIn(one, prefix)),
  ];
}

it.each([
  [[], /zip file.*where staff tell you/, /GitHub|push|branch|commit|merg|repositor|Canvas|Moodle/i],
  [['Canvas'], /assignment in Canvas/, /GitHub|push|branch|commit|merg|repositor|Moodle/i],
  [['Moodle'], /assignment in Moodle/, /GitHub|push|branch|commit|merg|repositor|Canvas/i],
  [['GitHub'], /each push to the default branch.*newest file/s, /zip|upload|Canvas|Moodle/i],
  [['GitHub', 'Canvas'], /each push.*assignment in Canvas/s, /Moodle/],
])('says how to submit with %j, and names no other platform', (platforms, stated, absent) => {
  for (const name of ['points', 'approval', 'autumn']) {
    expect(rules(name, {}, platforms)).toMatch(stated);
    expect(rules(name, {}, platforms)).not.toMatch(absent);
  }
});

it("the students' README leaves the platform to the rules", () => {
  expect(read('grader/handout/tree/README.md')).not.toMatch(/GitHub|push|upload|Canvas|Moodle/i);
});

it.each([
  [
    'points',
    {},
    /pass Labs 1, 2, 3, 4 and 5.*lab grade.*must pass the oral.*"project".*"exam".*safety limit.*Late work/s,
  ],
  ['points', { oralExamRequired: false }, /called to the oral exam/],
  ['approval', {}, /must approve your work/],
  ['autumn', {}, /final grade must be \w or better/],
])('lists all conditions of %s with %j in one place', (name, changes, expected) => {
  expect(/^## Passing$(.*?)^## /ms.exec(rules(name, changes))[1]).toMatch(expected);
});

const labsWith = (changes) => ({
  labs: policy('points').labs.map((lab) => (lab.id === 'lab3' ? { ...lab, ...changes } : lab)),
});
const slipDays = (changes) => ({ slipDays: { free: 1, ...changes } });
const exam = (part) => ({ finalGrade: { labs: 50, exam: { share: 50, ...part } } });
const letters = { A: 90, B: 80, F: 0 };
const cost = { pointsPerExtraDay: 5, mode: 'lab-score' };

/** For each setting, two courses that differ in it. */
const VARIANTS = {
  timeZone: [{}, { timeZone: 'Asia/Tokyo' }],
  year: [{ year: 2027 }, { year: 2028 }],
  passAbove: [{}, { passAbove: 70 }],
  passAt: [70, 80].map((passAt) => ({ passAbove: undefined, passAt })),
  safetyLimit: [{}, { safetyLimit: false }],
  earlyVerdict: [{}, { earlyVerdict: false }],
  platform: [{ platform: 'canvas' }, { platform: ['github', 'folder'] }],
  labs: [{}, { labs: policy('points').labs.slice(1) }],
  'labs.id': [{}, labsWith({ id: 'lab9' })].map((one) => ({ ...one, lastDay: 'week 30, Monday 12:00' })),
  'labs.work': [{}, labsWith({ work: 'individual' })],
  'labs.grading': ['pass-fail', 'practice'].map((grading) => labsWith({ grading, weight: undefined })),
  'labs.weight': [{}, labsWith({ weight: 1 })],
  'labs.deadline.NAME': ['Monday', 'Friday'].map((day) =>
    labsWith({ deadline: { A: `week 9, ${day} 12:00` } }),
  ),
  'labs.deadline': [{}, labsWith({ deadline: 'week 9, Monday 12:00' })],
  'labs.passAt': [{}, labsWith({ passAt: 80 })],
  lastDay: [{}, { lastDay: 'week 17, Monday 12:00' }],
  oralExam: [{}, { oralExam: 'week 18, Monday' }],
  oralExamRequired: [{}, { oralExamRequired: false }],
  slipDays: [{}, slipDays(cost)],
  'slipDays.free': [1, 2].map((free) => slipDays({ ...cost, free })),
  'slipDays.pointsPerExtraDay': [1, 2].map((pointsPerExtraDay) => slipDays({ ...cost, pointsPerExtraDay })),
  'slipDays.percentPerExtraDay': [1, 2].map((percentPerExtraDay) => slipDays({ percentPerExtraDay })),
  'slipDays.mode': ['lab-grade', 'lab-score'].map((mode) => slipDays({ ...cost, mode })),
  'slipDays.graceMinutes': [1, 2].map((graceMinutes) => slipDays({ ...cost, graceMinutes })),
  'slipDays.maxLateDays': [2, 3].map((maxLateDays) => slipDays({ ...cost, maxLateDays })),
  'slipDays.passing': ['before-deduction', 'after-deduction'].map((passing) =>
    slipDays({ ...cost, passing }),
  ),
  'slipDays.passFail': ['ignore', 'fail'].map((passFail) => slipDays({ ...cost, passFail })),
  counts: [{}, { counts: 'best' }],
  approval: [{}, { approval: { attempts: 1 } }],
  'approval.attempts': [1, 2].map((attempts) => ({ approval: { attempts } })),
  'approval.retriesPerTerm': [1, 2].map((retriesPerTerm) => ({ approval: { attempts: 2, retriesPerTerm } })),
  'approval.labs': ['lab1', 'lab2'].map((lab) => ({ approval: { attempts: 1, labs: [lab] } })),
  resits: [{}, { resits: {} }],
  'resits.cap': [70, 80].map((cap) => ({ resits: { cap } })),
  finalGrade: [{}, exam({})],
  'finalGrade.labs': [exam({}), { finalGrade: { labs: 60, exam: 40 } }],
  'finalGrade.NAME': [exam({}), { finalGrade: { labs: 50, essay: 50 } }],
  'finalGrade.NAME.share': [exam({}), { finalGrade: { labs: 60, exam: { share: 40 } } }],
  'finalGrade.NAME.passAt': [40, 50].map((passAt) => exam({ passAt })),
  'finalGrade.NAME.outOf': [40, 50].map((outOf) => exam({ outOf })),
  letters: [{}, { letters }],
  'letters.NAME': [{ letters }, { letters: { ...letters, A: 95 } }],
  failingLetters: [{ letters }, { letters, failingLetters: ['B', 'F'] }],
};

/** The handout shows the points of stages, and the longer search gives none. */
const NO_CONDITION =
  '$schema title textbook labs.title labs.hours labs.stages labs.stages.NAME searchFactor suggestEdits oralExamMinutes';

it.each(settingsIn(JSON.parse(read('labs/course.schema.json'))).map(([name]) => name))(
  'the rules state %s, unless it sets no condition',
  (name) => {
    if (NO_CONDITION.split(' ').includes(name)) return expect(VARIANTS[name]).toBeUndefined();
    expect(VARIANTS[name], 'state it in src/course/rules/, and add it to VARIANTS').toBeDefined();
    const [one, other] = VARIANTS[name].map((changes) => rules('points', changes));
    expect(one).not.toBe(other);
  },
);

it('the reference has exactly the settings of the schema, with all their values', () => {
  const tables = reference.match(/^\| setting .*\n(\|.*\n)+/gm).join('');
  const rows = new Map([...tables.matchAll(/^\| `(\S+)` (.*)/gm)].map(([, name, row]) => [name, row]));
  const settings = settingsIn(JSON.parse(read('labs/course.schema.json')));
  expect([...rows.keys()].sort()).toEqual(settings.map(([name]) => name).sort());
  for (const [name, values] of settings)
    for (const value of values) expect(rows.get(name)).toContain(`\`${value}\``);
});

it("the rules give a part's passing score in its own points", () => {
  const finalGrade = { labs: 40, essay: { share: 10, outOf: 10, passAt: 55 }, exam: { share: 50, outOf: 7 } };
  const page = rules('points', { finalGrade }).replaceAll('\\', '');
  expect(page).toContain('at least 5.5 of 10 points');
  expect(page).toContain('more than 4.2 of 7 points');
});

it.each([
  ['canvas', /npm run lab\d -- --zip.*assignment in Canvas\./, /GitHub/],
  ['gradescope', /--zip.*assignment in Gradescope\./, /deadlines in Gradescope/],
  ['folder', /--zip.*where staff tell you/, /GitHub/],
  ['github', /each push/, /zip/],
  [['github', 'moodle'], /on GitHub, and which in Moodle/, /Canvas/],
])('the platform %s decides how students are told to submit', (platform, said, unsaid) => {
  expect(rules('points', { platform })).toMatch(said);
  expect(rules('points', { platform })).not.toMatch(unsaid);
});
