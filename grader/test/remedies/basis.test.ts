import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { basisOfStep } from '../../src/term/gradebook/decisions/remedies/basis.ts';
import { commandOf } from '../../src/term/gradebook/decisions/remedies/command.ts';
import { basisOfChoice } from '../../src/term/gradebook/facts/book/choice-basis.ts';
import { readSeen, recordSeen } from '../../src/term/gradebook/facts/store/seen.ts';
import { archive } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge, purge } from '../../src/term/gradebook/personal-data/purge.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { personJson } from '../../src/term/report/person.ts';
import { resultFiles, writeInto } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';
import { A, B, gradeByHand, LATE, NOW, ON_TIME, rows, termIn, termWith } from './cases.ts';
import { C, Desk, PUSHES, scoreIn, stateOf, TERM, UNDO } from './desk.ts';
import { wordsOf } from './words.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const PUSH = rows(...PUSHES, `3,ada,clone,${C},${LATE},push,2`);
const REGRADE = resultFiles({ commit: B, at: LATE, points: 70 });
const EXTEND = { until: '2020-02-09T12:00', reason: 'ill' };
const POINTS = { points: '1', request: 'none', reason: 'Kept' };

/** Prints a command about Ada now. The returned function pastes it. */
function print(folder: string, type, values) {
  const step = { type, lab: 'lab3', name: 'ada', values, label: 'Label' };
  const { book } = termIn(folder);
  const basis = basisOfStep(book, book.work[0], step);
  return () => runCommand(folder, ...wordsOf(commandOf({ ...step, basis }, { private: folder, by: 'ta' })));
}
function recordedIn(folder: string) {
  return termIn(folder).book.decisions.all.map(({ id, by, at, cells }) => ({ id, by, at, cells }));
}

it.each([
  ['choose', { commit: A }, { action: 'confirm' }],
  ['confirm', {}, { action: 'choose', commit: A }],
  ['extension', EXTEND, { until: '2020-02-10T12:00' }],
  ['points', POINTS, { points: '2' }],
  ['resit', { ...EXTEND, until: '2020-03-20T12:00' }, { until: '2020-03-21T12:00' }],
])('takes a printed %s once, and only for the facts that it saw', async (type, values, rival) => {
  for (const files of [PUSH, REGRADE, undefined]) {
    const folder = termWith(TERM);
    const paste = print(folder, type, values);
    if (files) writeInto(folder, files);
    else new Desk(folder, 'other').send({ action: type, ...rival });
    const before = recordedIn(folder);
    expect(await paste()).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('out of date') });
    expect(recordedIn(folder)).toEqual(before);
  }
  const folder = termWith(TERM);
  const paste = print(folder, type, values);
  for (const _ of [1, 2]) expect(await paste()).toMatchObject({ exitCode: 0 });
  expect(recordedIn(folder)).toMatchObject([{ by: 'ta', at: NOW }]);
});

it('takes independent commands of one screen in sequence', async () => {
  const folder = termWith({ ...TERM, ...PUSH });
  const pastes = [
    // Points and a choice depend on the work, but new work doesn't depend on them.
    print(folder, 'points', POINTS),
    print(folder, 'choose', { commit: B }),
    print(folder, 'submission', { repository: 'copy', at: '2020-02-05T10:00' }),
    print(folder, 'time', { commit: A, at: '2020-02-05T11:00' }),
    print(folder, 'time', { commit: B, at: '2020-02-05T12:00' }),
  ];
  const samePoints = print(folder, 'points', { ...POINTS, reason: 'Another check' });
  const afterGrading = print(folder, 'extension', EXTEND);
  for (const paste of pastes) expect(await paste()).toMatchObject({ stderr: '' });
  expect(await samePoints()).toMatchObject({ stderr: expect.stringContaining('its case was decided') });
  gradeByHand(folder);
  expect(await afterGrading()).toMatchObject({ stderr: '' });
  expect(scoreIn(folder)).toBe('65 points');
});

it('refuses the forms of a page from before a push', () => {
  const folder = termWith(TERM);
  const page = siteOf(termIn(folder), '{}', { isServed: true }).get('submissions/lab3-ada.html')();
  const forms = page
    .match(/<form class="remedy".*?<\/form>/gs)
    .map((form) =>
      Object.fromEntries(
        [...form.matchAll(/type="hidden" name="(\w+)" value="(.*?)"/g)].map((match) => match.slice(1)),
      ),
    );
  writeInto(folder, PUSH);
  for (const form of forms) expect(() => new Desk(folder).send(form)).toThrow('out of date');
});

it('records a new basis when the same commit is chosen on new facts', () => {
  const folder = termWith(TERM);
  const choice = { action: 'choose', commit: A };
  const desk = new Desk(folder).send(choice, choice);
  expect(recordedIn(folder)).toHaveLength(1);
  const first = [A, basisOfChoice(termIn(folder).book, ['ada'], 'lab3')];
  writeInto(folder, REGRADE);
  desk.send(choice);
  expect(stateOf(folder, 'ada').choice).toEqual([A, basisOfChoice(termIn(folder).book, ['ada'], 'lab3')]);
  desk.send(UNDO);
  expect(stateOf(folder, 'ada').choice).toEqual(first);
});

it('exports, archives and purges decisions and seen times', () => {
  const folder = termWith(TERM);
  new Desk(folder).send(
    { action: 'extension', ...EXTEND },
    { action: 'extension', owner: 'bob', until: '2020-02-20T12:00' },
  );
  const seen = [
    ['ada', ON_TIME],
    ['bob', NOW],
  ].map(([owner, at]) => ({ lab: 'lab3', what: 'github', owner, at }) as const);
  recordSeen(folder, seen);
  const { book } = termIn(folder);
  expect(JSON.parse(personJson(book, 'ada'))).toMatchObject({
    decisions: [{ by: 'ta', row: EXTEND }],
    seen: [seen[0]],
  });
  const logsIn = (path: string) => readdirSync(path).filter((name) => name.endsWith('.jsonl'));
  expect(logsIn(archive(folder, '{}', join(folder, 'archive/2020')).folder)).toEqual([
    'roster-history.jsonl',
    'seen.jsonl',
  ]);
  purge(folder, planPurge(folder, '2020-02-15', book.course));
  expect([recordedIn(folder), readSeen(folder)]).toMatchObject([[{ cells: { login: 'bob' } }], [seen[1]]]);
  purge(folder, planPurge(folder, '2020-03-01', book.course));
  expect(logsIn(folder)).toEqual([]);
});
