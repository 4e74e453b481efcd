import { describe, expect, it } from 'vitest';
import type { EntryFacts, LabFacts, TermFacts } from '../../../src/term/status/facts.ts';
import { commandsOf, endOfDay, headlineOf, linesOf } from '../../../src/term/status/next-step.ts';
import { statusFrom } from '../../../src/term/status/status.ts';
import { labsIn, withTask } from '../../../src/term/status/step.ts';

const ZONE = 'Europe/Oslo';
const morning = (day: number) => Date.UTC(2026, 0, day, 7);
const end = (day: number) => Date.UTC(2026, 0, day, 23) - 1;
const seenOn = (day: number, source: 'github' | 'download' = 'github') => ({
  source,
  until: end(50),
  seenAt: morning(day),
  leftOutAt: 0,
});

interface Given {
  term?: Partial<TermFacts>;
  lab?: Partial<LabFacts>;
  ann?: Partial<EntryFacts>;
  lab2?: Partial<LabFacts>;
  /** Lab 2 is in the same state as Lab 1. */
  hasTwin?: boolean;
}

/** Lab 1 is due on day 22 of January, released on day 28, and closed after day 50. It was just collected, and Ann passes. */
function planFacts(day: number, given: Given = {}) {
  const [isReleased, isFinal] = [day >= 28, day > 50];
  const ann: EntryFacts = {
    login: 'ann',
    owner: 'ann',
    dueAt: end(22),
    checkpoints: [end(27), end(50)],
    awaited: isFinal ? undefined : seenOn(day),
    hasWork: true,
    hasFailedFetch: false,
    failedTasks: [],
    isUntold: false,
    isUnreleased: false,
    isUnpublished: false,
    isUngraded: false,
    canGrade: false,
    isHeldBack: false,
    needsDecision: false,
    needsApproval: false,
    canRepair: false,
    isDisputed: false,
    isReleased,
    isFinal,
    ...given.ann,
  };
  const lab: LabFacts = {
    lab: 'lab1',
    dueAt: end(22),
    deadline: end(22),
    freeUntil: end(27),
    isPractice: false,
    isReleased,
    isHandedOut: true,
    isUnderway: true,
    sources: ['github'],
    hadTimes: false,
    lacksGroups: false,
    knowsPages: true,
    entries: [ann],
    ...given.lab,
  };
  const later = {
    lab: 'lab2',
    dueAt: end(40),
    deadline: end(40),
    freeUntil: end(45),
    sources: [],
    entries: [],
  };
  return {
    now: morning(day),
    timeZone: ZONE,
    isArchive: false,
    usesGitHub: true,
    hasEarlyVerdict: true,
    hasWarnings: false,
    ruleChanges: [],
    gapCount: 0,
    withdrawals: [],
    labs: [
      lab,
      ...(given.lab2 ? [{ ...lab, ...later, ...given.lab2 }] : []),
      ...(given.hasTwin ? [{ ...lab, lab: 'lab2' }] : []),
    ],
    students: [{ login: 'ann', lacks: ann.isFinal ? undefined : 'marks', needsQuestions: false }],
    ...given.term,
  };
}

function planOn(day: number, given: Given = {}) {
  const plan = statusFrom(planFacts(day, given));
  return { ...plan, headline: headlineOf(plan.next, ZONE, morning(day)) };
}

const labsWith = ({ steps }, task) => labsIn(withTask(steps, task));

const SILENT = { hasEarlyVerdict: false };
const UNKNOWN = {
  term: { usesGitHub: false },
  lab: { sources: [], isHandedOut: false, isUnderway: false },
  ann: { awaited: { source: undefined, until: end(50), seenAt: 0, leftOutAt: 0 } },
};
const FAILS = { canRepair: true };
const REPAIR = 'Next, tomorrow, because 1 student can still repair Lab 1:';

it.each<[string, number, Given, string]>([
  ['before the deadline', 20, {}, 'Next, on Fri 23 January:'],
  [
    'before a deadline at noon',
    20,
    { lab: { dueAt: Date.UTC(2026, 0, 22, 11) } },
    'Next, after Thu 22 January 12:00:',
  ],
  ['before the source is known', 20, UNKNOWN, 'Next, on Fri 23 January:'],
  ['when a lab without a source is due', 23, UNKNOWN, 'Next: collect the work (Lab 1)'],
  [
    'when a lab is due whose repositories were seen, but never collected',
    23,
    { lab: { sources: [], isUnderway: false }, ann: UNKNOWN.ann },
    'Next: collect the work (Lab 1)',
  ],
  ['during an extension', 23, { ann: { dueAt: end(25) } }, 'Next, on Mon 26 January:'],
  ['after a failing verdict', 23, { ann: FAILS }, REPAIR],
  [
    'while a late push needs a verdict',
    30,
    {},
    'Next, tomorrow, because late work can still come for Lab 1:',
  ],
  ['a day after the last run', 30, { ann: { awaited: seenOn(29) } }, 'Next: collect again (Lab 1)'],
  ['when a fetch fails', 30, { ann: { ...FAILS, awaited: seenOn(29), hasFailedFetch: true } }, REPAIR],
  ['before a failure is released', 23, { term: SILENT, ann: FAILS }, 'Next, on Wed 28 January:'],
  ['after a failure is released', 28, { term: SILENT, ann: FAILS }, REPAIR],
  ['without verdicts or repairs', 28, { term: SILENT }, 'Next, on Fri 20 February:'],
  ['at the end', 51, {}, 'The grade is final'],
  ['while a student lacks a login', 51, { term: { gapCount: 1 } }, 'Next: fix 1 problem of the roster'],
])('names the next step %s', (_, day, given, headline) => {
  expect(planOn(day, given).headline).toBe(headline);
});

it('tells verdicts at once, and releases after the free slip days', () => {
  const given = { lab: { isReleased: false }, ann: { ...FAILS, isUntold: true, isUnreleased: true } };
  const plan = planOn(23, given);
  expect([labsWith(plan, 'tell'), labsWith(plan, 'release')]).toEqual([['lab1'], []]);
  expect(plan.labs[0].summary).toBe("1 doesn't pass yet; release on Wed 28 January");
  expect(labsWith(planOn(28, given), 'release')).toEqual(['lab1']);
});

describe('a lab that comes as a download', () => {
  const term = { usesGitHub: false };
  const lab = { sources: ['download'], isReleased: false };
  const seen = (day: number) => ({ awaited: seenOn(day, 'download') });
  const DOWNLOAD = [['deadline', '--lab 1 --from FILE']];

  it('is collected right after its deadline', () => {
    expect(planOn(20, { term, lab, ann: seen(20) }).headline).toBe('Next, on Fri 23 January:');
    expect(planOn(23, { term, lab, ann: seen(20) }).also).toMatchObject([{ commands: DOWNLOAD }]);
    expect(planOn(23, { term, lab, ann: seen(23) })).toMatchObject({ also: [], next: { at: end(27) } });
    const lab2 = {
      sources: [],
      isUnderway: false,
      isReleased: false,
      entries: planFacts(41, UNKNOWN).labs[0].entries,
    };
    expect(labsWith(planOn(41, { term, lab: { sources: ['download'] }, lab2 }), 'connect')).toEqual(['lab2']);
  });

  it('asks for a folder in a term without Canvas or Moodle', () => {
    const { next } = planOn(51, { term: { ...term, usesFolders: true }, lab, ann: seen(28) });
    expect(next.text).not.toContain('download');
    expect(next.commands[0]).toEqual(['deadline', '--lab 1 --from FOLDER']);
  });

  it('is downloaded daily while a student can repair it', () => {
    const plan = planOn(23, { term, lab, ann: { ...seen(23), ...FAILS } });
    expect(plan).toMatchObject({ headline: REPAIR, next: { commands: DOWNLOAD } });
  });

  it('is asked for after the slip days, unless the last one has left the student out', () => {
    const downloads = (awaited) =>
      labsWith(planOn(28, { term, lab, ann: { awaited, isReleased: false } }), 'download');
    expect(downloads(seen(23).awaited)).toEqual(['lab1']);
    expect(downloads({ ...seen(23).awaited, leftOutAt: morning(28) })).toEqual([]);
  });
});

it('asks to hand out the next lab, without hiding the next run', () => {
  const lab2 = { isHandedOut: false };
  const { next, also, labs } = planOn(23, { lab2 });
  expect(commandsOf(next, { by: 'ta' })).toEqual(['npm run repositories -- create --lab 2']);
  expect([labs[1].summary, also[0].at]).toEqual(['not handed out', end(23)]);
  expect(planOn(23, { lab2, ann: FAILS })).toMatchObject({ headline: REPAIR, also: [next] });
  expect(planOn(20, { lab2 })).toMatchObject({ next: { kind: 'wait' }, also: [] });
});

it('makes the folder for students once, and then adds to it', () => {
  const term = { usesGitHub: false };
  const lab2 = { isHandedOut: false, isUnderway: false };
  const handouts = ({ also }) =>
    also.flatMap((step) => commandsOf(step)).filter((line) => /handout/.test(line));
  expect(handouts(planOn(20, UNKNOWN))).toEqual(['npm run handout -- --out FOLDER --lab 1']);
  for (const sources of [[], ['download']])
    expect(handouts(planOn(23, { term, lab: { sources }, lab2 }))).toEqual([
      'npm run handout -- --update FOLDER --lab 2',
    ]);
  expect(handouts(planOn(20, { ...UNKNOWN, hasTwin: true })).at(-1)).toContain('--update FOLDER --lab 2');
});

it.each([20, 23, 28, 30, 41, 46])('asks a term of downloads for no other source on day %i', (day) => {
  const { next, also } = planOn(day, {
    term: { usesGitHub: false },
    lab: { sources: ['download'] },
    lab2: { isHandedOut: false, isUnderway: false },
    ann: { awaited: seenOn(day, 'download') },
  });
  const lines = [next, ...also].flatMap((step) => commandsOf(step));
  expect(lines.filter((line) => /deadline.*--from/.test(line))).not.toEqual([]);
  expect(lines.filter((line) => /--org|repositories|deadline(?!.*--from)/.test(line))).toEqual([]);
});

it('never prints a command that can fail a student without saying when it is right', () => {
  const plans = [30, 51].flatMap((day) => [
    planOn(day, UNKNOWN),
    planOn(day, {
      lab: { sources: ['download'] },
      ann: { awaited: { ...seenOn(28, 'download'), leftOutAt: morning(day) }, isFinal: false },
    }),
  ]);
  const screens = plans.flatMap(({ next, also }) => [next, ...also].map((step) => linesOf(step)));
  const firsts = screens.flatMap((lines) => {
    const index = lines.findIndex(({ text }) => /run complete|oral-absent/.test(text));
    return index < 0 ? [] : [lines[index - 1]];
  });
  expect(firsts.length).toBeGreaterThan(1);
  for (const before of firsts)
    expect(before).toEqual({ text: expect.stringMatching(/^Only /), isCommand: false });
});

it('counts the students of a group lab, as a release does', () => {
  const [ann] = planFacts(30).labs[0].entries;
  const entries = ['ann', 'bob'].map((login) => ({ ...ann, login, owner: 'north' }));
  expect(planOn(30, { lab: { entries } }).labs).toMatchObject([
    { studentCount: 2, workCount: 2, releasedCount: 2 },
  ]);
});

it('lists the other jobs of the end of term beside the next one', () => {
  const students = [{ login: 'ann', lacks: 'approval', needsQuestions: false }];
  const { also } = planOn(51, { term: { gapCount: 1, students } });
  expect(also.map(({ text }) => text)).toEqual(['record the approvals for ann']);
});

it("asks for a student's marks while another one's lab is open", () => {
  const students = ['ann', 'bob'].map((login) => ({ login, lacks: 'marks', needsQuestions: false }));
  const { later } = planOn(51, { ann: { isFinal: false, needsDecision: true }, term: { students } });
  expect(later).toMatchObject([{ steps: [{ task: 'enter-marks', logins: ['bob'] }] }]);
});

it('lists held students, approvals and exams while it waits', () => {
  const { next, also } = planOn(23, {
    ann: { needsApproval: true, isHeldBack: true, needsDecision: true },
    term: { students: [{ login: 'ann', lacks: 'exam', needsQuestions: true }] },
  });
  expect([next.kind, ...also.map(({ text }) => text)]).toEqual([
    'wait',
    'look at 1 student held back in Lab 1',
    'record the approvals of 1 student (Lab 1)',
    'prepare the oral exam of 1 student',
  ]);
});

it('releases a closing download, and asks about those whom it leaves out', () => {
  const lab = { sources: ['download'] };
  const ann = { awaited: { ...seenOn(28, 'download'), leftOutAt: morning(51) }, isFinal: false };
  const { steps, isFinal } = planOn(51, { lab, ann: { ...ann, isReleased: false, isUnreleased: true } });
  expect([isFinal, ...steps.map(({ task }) => task)]).toEqual([false, 'release', 'confirm-download']);
  expect(planOn(51, { lab, ann }).next.commands.at(-1)).toEqual(['complete', '--lab 1', expect.any(String)]);
});

it('keeps the term open for a request about a practice lab', () => {
  const plan = planOn(51, { lab: { isPractice: true }, ann: { isDisputed: true, needsDecision: true } });
  expect(plan).toMatchObject({ isFinal: false, next: { kind: 'decide' } });
});

it.each([
  ['isUngraded', 'grade 2 submissions'],
  ['isUnreleased', 'release 2 scores'],
  ['isUntold', 'tell 1 student whether they pass'],
  ['isUnpublished', 'publish 2 pages'],
  ['needsDecision', 'decide 2 cases'],
])('counts over all labs for a student who %s in two', (fact, text) => {
  expect(planOn(30, { hasTwin: true, ann: { [fact]: true } }).next.text).toBe(`${text} (Labs 1, 2)`);
});

it.each([
  ['collect', { awaited: seenOn(49) }],
  ['grade', { isUngraded: true }],
  ['release', { isUnreleased: true }],
  ['publish', { isUnpublished: true }],
  ['fetch-again', { awaited: seenOn(49), hasFailedFetch: true }],
])('leaves a failed %s to a person and to the next day, and hides no other job', (task, facts) => {
  const ann = { ...facts, isFinal: false };
  expect(planOn(51, { ann }).next.steps).toMatchObject([{ task, lab: 'lab1', owners: ['ann'] }]);
  const { next, also } = planOn(51, { ann: { ...ann, failedTasks: [task] } });
  expect(next).toMatchObject({ kind: 'wait', at: end(51) });
  expect(also).toMatchObject([
    { kind: 'decide', text: expect.stringContaining('ann') },
    { steps: [{ task: 'enter-marks' }] },
  ]);
});

it('shows only the first of the steps that failed for the same work', () => {
  const ann = { awaited: seenOn(29), isUnreleased: true, failedTasks: ['collect', 'release'] };
  expect(planOn(30, { ann }).also).toMatchObject([{ steps: [{ task: 'collect' }] }]);
});

it.each([
  ['connect', 23],
  ['find-work', 51],
])('offers another command after %s has found no repository', (task, day) => {
  const first = (failedTasks) =>
    planOn(day, { ...UNKNOWN, ann: { ...UNKNOWN.ann, failedTasks } }).next.commands[0][1];
  expect([first([]), first([task])]).toEqual(['--org NAME', '--org NAME --names PATTERN']);
});

it.each(['github', 'download'])('asks for groups before a group lab is handed out (%s)', (source) => {
  const given = { lab: { sources: [source] }, lab2: { isHandedOut: false, lacksGroups: true }, ann: FAILS };
  expect(planOn(20, given).next.kind).toBe('wait');
  const { headline, also } = planOn(23, given);
  expect(headline).toContain('Next: list the groups of Lab 2 in groups.csv');
  expect(also).toMatchObject([{ at: end(23) }]);
});

it('ends a day at local midnight when the clocks change', () => {
  expect(endOfDay(Date.UTC(2026, 2, 29, 0), ZONE) + 1).toBe(Date.UTC(2026, 2, 29, 22));
});
