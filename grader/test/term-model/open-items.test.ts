/** Terms with things that are still open. `TERM_COUNT` and `TERM_SEED` choose other terms. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import { confirm } from '../../src/term/gradebook/actions/confirm.ts';
import { releasedScore } from '../../src/term/gradebook/scores/score.ts';
import { hasPassed } from '../../src/term/gradebook/scores/verdict.ts';
import { storeCollected } from '../../src/term/gradebook/tables/collected.ts';
import { COURSE, DEADLINES, Uploads } from '../gradebook/doubt.ts';
import { policiesOf } from '../gradebook/policies.ts';

afterAll(() => vi.useRealTimers());

const LABS = Object.keys(DEADLINES);
const [NOW, SOON, END, AFTER] = ['03-10', '03-15', '03-20', '03-25'].map((day) => `2020-${day}T12:00`);
const points = fc.constantFrom(0, 30, 55, 70, 100);
const daysAfter = (lab, days) =>
  `${new Date(Date.parse(`${DEADLINES[lab]}Z`) + days * 86_400_000).toISOString().slice(0, 10)}T12:00`;
const extension = (lab, until) => `lab,login,until,reason\n${lab},ada,${until},ill\n`;
const revokeOr = (term, row, isRevoked) => () => isRevoked && term.decide('revoke', undefined, row.id);

/** Each returns how it ends. */
const OPEN_ITEMS = {
  'ungraded upload': (term, { lab, days, later }) => {
    const one = term.upload(lab, daysAfter(lab, days)).uploads.at(-1);
    return () => term.grade(one, later);
  },
  'changed check': (term, { lab, later, choice }) => {
    const { graded } = term.ada().labs[LABS.indexOf(lab)];
    if (graded === undefined) return undefined;
    const row = term.decide('points', lab, '30');
    const one = term.uploads.find(({ folder }) => folder === graded.grading.folder);
    if (one.points === later) return undefined;
    term.grade(one, later);
    return revokeOr(term, row, choice);
  },
  merge: (term, { lab, choice }) => revokeOr(term, term.merge(lab, '20'), choice),
  'running extension': (term, { lab, later, choice }) => {
    term.write('extensions.csv', extension(lab, END));
    return () => choice && term.upload(lab, SOON, later);
  },
  'unread file': (term, { lab, choice }) => {
    term.write('exemptions (1).csv', `lab,login,reason\n${lab},ada,ill\n`);
    return () => {
      rmSync(join(term.folder, 'exemptions (1).csv'));
      if (choice) term.decide('late-registration', lab, '5');
    };
  },
  resit: (term, { lab, later, choice, days }) => {
    term.decide('resit', lab, days > 1 ? END : `${END} cap 60`);
    // Only the last push is graded, unless the best counts.
    const earlier = term.book().course.counts === 'best' ? 0 : undefined;
    return () =>
      choice && term.upload(lab, '2020-03-16T12:00', earlier).upload(lab, '2020-03-17T12:00', later);
  },
};

const step = fc.record({
  lab: fc.constantFrom(...LABS),
  days: fc.constantFrom(0, 0, 1, 3, 5),
  now: points,
  later: points,
  choice: fc.boolean(),
});
const terms = fc.record({
  rules: policiesOf(
    { ...COURSE, passAt: undefined },
    fc.constantFrom(['points', 'points'], ['pass-fail', 'points']),
  ),
  uploads: fc.array(step, { minLength: 1, maxLength: 4 }),
  items: fc.uniqueArray(fc.tuple(fc.constantFrom(...Object.keys(OPEN_ITEMS)), step), {
    maxLength: 3,
    selector: ([kind]) => kind,
  }),
  marks: fc.tuple(fc.boolean(), points),
});

function verdictsOf({ grades: { labs, labPartPassed, finalPassed, letter, final } }) {
  return {
    ...Object.fromEntries(labs.map((one) => [one.lab, hasPassed(one)])),
    labPartPassed,
    finalPassed,
    letter,
    final: final?.toDecimal(),
  };
}

const numRuns = Number(process.env.TERM_COUNT ?? 80);

test('what is passed, failed or released stays so, however the open items end', {
  timeout: numRuns * 10_000,
}, () => {
  const reached = new Set();
  const property = fc.property(terms, ({ rules, uploads, items, marks: [isMarked, mark] }) => {
    const term = new Uploads({ ...rules, approval: undefined }).at(NOW);
    const parts = Object.keys(rules.finalGrade ?? {}).filter((name) => name !== 'labs');
    const writeMarks = () =>
      term.write('marks.csv', `${['login', ...parts]}\n${['ada', ...parts.map(() => mark)]}\n`);
    if (isMarked) writeMarks();
    for (const { lab, days, now } of uploads) term.upload(lab, daysAfter(lab, days), now);
    // A resit is refused while the first attempt runs.
    const extended = items.find(([kind]) => kind === 'running extension')?.[1].lab;
    const endings = items
      .filter(([kind, { lab }]) => kind !== 'resit' || lab !== extended)
      .map(([kind, one]) => OPEN_ITEMS[kind](term, one));

    const before = term.ada();
    const said = Object.entries(verdictsOf(before)).filter(([, value]) => value !== undefined);
    const released = before.labs.map(({ blockers, assessment }) =>
      blockers.length === 0 ? releasedScore(assessment) : undefined,
    );
    for (const { blockers } of before.labs) for (const { kind } of blockers) reached.add(kind);

    for (const end of endings) end?.();
    writeMarks().at(AFTER);
    // A lab without any work stays open until it is collected.
    const searches = LABS.map((lab) => ({ lab, owner: 'ada', authors: [], names: '', findings: [] }));
    storeCollected(term.folder, { searches });
    for (const lab of LABS) confirm(term.book(), ['ada'], { lab, reason: 'r', by: 'ta', at: '2020-03-25' });
    const after = term.ada();
    expect(verdictsOf(after)).toMatchObject(Object.fromEntries(said));
    expect(verdictsOf(after).finalPassed).not.toBe(undefined);
    for (const [i, score] of released.entries())
      if (score !== undefined) expect(releasedScore(after.labs[i].assessment)).toEqual(score);
    rmSync(term.folder, { recursive: true });
  });
  fc.assert(property, { numRuns, seed: Number(process.env.TERM_SEED ?? 1) });
  for (const kind of ['not-graded', 'outdated-points', 'double-decision', 'running-attempt', 'unread-file'])
    expect(reached).toContain(kind);
});
