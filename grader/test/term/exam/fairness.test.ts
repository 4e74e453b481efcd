import fc from 'fast-check';
import { expect, it } from 'vitest';
import { KINDS } from '../../../src/feedback/questions/question.ts';
import { planExam } from '../../../src/term/exam/plan.ts';
import { printedCode } from '../../../src/term/exam/printed-code.ts';
import { drawQuestions, subjectOf } from '../../../src/term/exam/questions.ts';

const path = 'node.ts';
const lines = Array.from({ length: 60 }, (_, i) =>
  i % 20 === 0 ? `function f${i}() {` : i % 20 === 19 ? '}' : `    right(${i + 1});`,
);
const snippetAt = (line, all = lines) => ({
  path,
  line: line - 1,
  endLine: line + 1,
  text: all.slice(line - 2, line + 1).join('\n'),
});
function questionOf(kind, line, other = line) {
  const change = { path, line, before: lines[line - 1] };
  const fields = {
    'planted-bug': { change, snippet: snippetAt(line, lines.with(line - 1, 'wrong();')) },
    'needed-line': { change, snippet: { ...snippetAt(line), marked: line } },
    predict: {
      question: `step ${other % 3}`,
      snippet: snippetAt(line),
      snippets: [snippetAt(line), snippetAt(other)],
    },
  };
  return {
    kind,
    subject: `${line}`,
    topic: `${line % 3}`,
    question: `${kind} ${line}`,
    good: [],
    ...fields[kind],
  };
}
const kinds = fc.constantFrom(...Object.keys(KINDS));
const numbers = fc.integer({ min: 2, max: 59 }).filter((line) => line % 20 > 1);
const pools = fc.array(
  fc.tuple(kinds, numbers, numbers).map((values) => questionOf(...values)),
  { maxLength: 25, size: 'max' },
);
const isOwnBug = ({ kind }) => kind === 'failed-check';

it('asks all partners about a failed check, and shares no other question in any attempt', () => {
  fc.assert(
    fc.property(pools, fc.array(fc.nat(2), { minLength: 2 }), (pool, turns) => {
      const asked = [[], [], []];
      for (const student of turns) {
        const others = asked.toSpliced(student, 1).flat();
        const drawn = drawQuestions(pool, {
          taken: new Set(others.map(subjectOf)),
          earlier: asked[student].map(subjectOf),
        });
        expect(drawn.some(isOwnBug)).toBe(pool.some(isOwnBug));
        expect(
          drawn.filter((one) => !isOwnBug(one) && others.some(({ question }) => question === one.question)),
        ).toEqual([]);
        asked[student].push(...drawn);
      }
    }),
    { seed: 1 },
  );
});

it('asks partners about different failed checks if there are several', () => {
  const pool = [5, 25].map((line) => questionOf('failed-check', line));
  expect(drawQuestions(pool, { taken: new Set([subjectOf(pool[0])]) })).toEqual([pool[1]]);
});

it('plants no bug that would cost the only question about a needed line', () => {
  const pool = [questionOf('planted-bug', 5), questionOf('planted-bug', 25), questionOf('needed-line', 6)];
  expect(drawQuestions(pool, { taken: new Set() })).toEqual(pool.slice(1));
});

it('repeats a bug in the class before it plants an easy one, and stores no such mark', () => {
  const [easy, hard] = [5, 25].map((line) => questionOf('planted-bug', line));
  const others = { taken: new Set(), asked: new Map([[hard.subject, 9]]) };
  expect(drawQuestions([{ ...easy, isEasy: true }, hard], others)).toEqual([hard, easy]);
});

it('asks for a prediction although a partner is asked why its line is needed', () => {
  const pool = [questionOf('needed-line', 5), questionOf('predict', 5)];
  expect(drawQuestions(pool, { taken: new Set([subjectOf(pool[0])]) })).toEqual([pool[1]]);
});

it('takes no spare question that a partner still needs', () => {
  const pool = [5, 25].map((line) => questionOf('planted-bug', line));
  expect(
    [0, 1].map((waitingCount) => drawQuestions(pool, { taken: new Set(), waitingCount }).length),
  ).toEqual([2, 1]);
});

it('plans one planted bug and prediction (two if alone), an own bug only as a last resort, and as many labs as its kinds allow', () => {
  const entries = fc.array(
    fc.record({ lab: fc.constantFrom(...'abcde'), question: fc.record({ kind: kinds }) }),
    { maxLength: 9 },
  );
  const labCount = (some) => new Set(some.map(({ lab }) => lab)).size;
  const kindsOf = (some) => some.map(({ question }) => question.kind).sort();
  const count = (some, kind) => kindsOf(some).filter((one) => one === kind).length;
  fc.assert(
    fc.property(entries, fc.integer({ min: 5, max: 20 }), (all, minutes) => {
      const exams = Array.from({ length: 2 ** all.length }, (_, bits) =>
        all.filter((_one, i) => (bits >> i) & 1),
      );
      const plan = planExam(all, minutes);
      const isAlone = (kind) => kindsOf(plan).every((one) => one === kind || one === 'theory');
      expect(count(plan, 'predict')).toBeLessThanOrEqual(isAlone('predict') ? 2 : 1);
      const bugCount = isAlone('planted-bug') && minutes >= 2 * KINDS['planted-bug'].minutes ? 2 : 1;
      expect(count(plan, 'planted-bug')).toBe(Math.min(bugCount, count(all, 'planted-bug')));
      const otherCount = all.length - count(all, 'failed-check') - count(all, 'theory');
      expect(count(plan, 'failed-check')).toBeLessThanOrEqual(Math.max(0, 2 - otherCount));
      const isAlike = (some) => kindsOf(some).join() === kindsOf(plan).join();
      expect(labCount(plan)).toBe(Math.max(...exams.filter(isAlike).map(labCount)));
    }),
    { seed: 1, numRuns: 300 },
  );
});

const answering = (kind, rule, i, isOfNode = false) => ({
  ...{ kind, rule, isOfNode, subject: `line ${i}`, question: `question ${i}` },
  ...{ topic: 'all', good: [rule, 'further'] },
});

it('plans different answers for partners, if each kind has two', () => {
  const rules = fc.array(fc.constantFrom(...'abc'), { minLength: 2 }).filter((all) => new Set(all).size > 1);
  fc.assert(
    fc.property(rules, rules, rules, (...ofKinds) => {
      const pool = ['planted-bug', 'needed-line', 'predict'].flatMap((kind, k) =>
        ofKinds[k].map((rule, i) => answering(kind, kind + rule, `${k} ${i}`)),
      );
      const first = drawQuestions(pool, { taken: new Set(), waitingCount: 1 });
      const second = drawQuestions(pool, { taken: new Set(first.map(subjectOf)), ofPartners: first });
      const [a, b] = [first, second].map((drawn) =>
        planExam(
          drawn.map((question) => ({ lab: 'a', question })),
          15,
        ).map(({ question }) => question.rule),
      );
      expect(Math.min(a.length, b.length)).toBeGreaterThanOrEqual(3);
      expect(a.filter((rule) => b.includes(rule))).toEqual([]);
    }),
    { seed: 1 },
  );
});

it.each([
  ['needed-line', ['own', 'other']],
  ['failed-check', ['other', 'own']],
])("plans a %s rather than a partner's answer, even one about the node", (kind, rules) => {
  const questions = [
    answering('planted-bug', 'own', 0),
    { ...answering('planted-bug', 'shared', 1, true), isSpare: true },
    answering(kind, 'other', 2),
  ];
  const plan = planExam(
    questions.map((question) => ({ lab: 'a', question })),
    15,
  );
  expect(plan.map(({ question }) => question.rule)).toEqual(rules);
});

it("asks about the node if it must ask a partner's answer of that kind anyway", () => {
  const entries = fc.array(
    fc.record({
      lab: fc.constantFrom(...'abc'),
      question: fc.record({
        kind: fc.constantFrom('planted-bug', 'needed-line', 'predict'),
        isSpare: fc.boolean(),
        isOfNode: fc.boolean(),
      }),
    }),
  );
  const kindsWith = (mark, some) =>
    some.filter(({ question }) => question[mark]).map(({ question }) => question.kind);
  fc.assert(
    fc.property(entries, (all) => {
      const plan = planExam(all, 15);
      fc.pre(kindsWith('isSpare', plan).some((kind) => kindsWith('isOfNode', all).includes(kind)));
      expect(kindsWith('isOfNode', plan)).not.toEqual([]);
    }),
    { seed: 1, numRuns: 500 },
  );
});

it('draws a question about the node, and leaves one to the partner', () => {
  const pool = [...'abcde'].map((rule, i) => answering('needed-line', rule, i, i > 2));
  expect(drawQuestions(pool, { taken: new Set(), waitingCount: 1 })).toEqual([pool[3], pool[0]]);
});

const offeredIn = (turn) =>
  [...'abc'].flatMap((lab) =>
    ['predict', 'planted-bug', 'needed-line', 'needed-line'].map((kind) => ({
      lab,
      exam: { turn },
      question: { kind },
    })),
  );

it.each(['predict', 'planted-bug'])('takes the kind %s from each lab in turn', (kind) => {
  const labs = [4, 5, 6].map(
    (turn) => planExam(offeredIn(turn), 15).find(({ question }) => question.kind === kind).lab,
  );
  expect(labs.sort()).toEqual([...'abc']);
});

it('plans a question about the node in each turn, and still covers all labs', () => {
  fc.assert(
    fc.property(fc.nat(2), fc.nat(11), (turn, i) => {
      const all = offeredIn(turn);
      all[i].question.isOfNode = true;
      const plan = planExam(all, 15);
      expect(plan).toContain(all[i]);
      expect([plan.length, new Set(plan.map(({ lab }) => lab)).size]).toEqual([4, 3]);
    }),
    { seed: 1 },
  );
});

it('prints the code of each question, and never the original of a planted line', () => {
  fc.assert(
    fc.property(pools, (pool) => {
      const drawn = drawQuestions(pool, { taken: new Set() }).filter(({ kind }) => kind !== 'theory');
      const planted = drawn.filter(({ kind }) => kind === 'planted-bug');
      for (const one of drawn) {
        const [{ parts }] = printedCode(one, [{ path, text: lines.join('\n') }], drawn);
        const page = parts
          .flat()
          .map(({ text }) => text)
          .join('\n');
        for (const { change } of planted) expect(page).not.toContain(change.before);
        if (isOwnBug(one))
          expect(parts.flat().length).toBeGreaterThanOrEqual(lines.length - 3 * planted.length);
        else for (const { text } of one.snippets ?? [one.snippet]) expect(page).toContain(text);
        if (one.kind === 'needed-line' && planted.length === 0) expect(page).toMatch(/function[^}]*\}/);
      }
    }),
    { seed: 1 },
  );
});

it('asks why lines are needed in as many labs as it can', () => {
  const offered = ['predict', 'planted-bug', 'needed-line', 'needed-line'];
  const entries = [...'abcd'].flatMap((lab) => offered.map((kind) => ({ lab, question: { kind } })));
  const whyLabs = (some) =>
    some.filter(({ question }) => question.kind === 'needed-line').map(({ lab }) => lab);
  fc.assert(
    fc.property(fc.subarray(entries), fc.integer({ min: 10, max: 30 }), (all, minutes) => {
      const asked = whyLabs(planExam(all, minutes));
      expect(new Set(asked).size).toBe(Math.min(asked.length, new Set(whyLabs(all)).size));
    }),
    { seed: 1, examples: [[entries.slice(0, 12), 15]] },
  );
});

it('fills 15 minutes with at least two questions about the code, whichever kinds it offers', () => {
  const ofCode = fc.array(
    kinds.filter((kind) => kind !== 'theory'),
    { minLength: 2, maxLength: 3 },
  );
  fc.assert(
    fc.property(ofCode, (offered) => {
      const pool = [...offered, 'theory', 'theory', 'theory'].map((kind, i) => questionOf(kind, 2 + 7 * i));
      const drawn = drawQuestions(pool, { taken: new Set() }).map((question) => ({ lab: 'a', question }));
      const planned = planExam(drawn, 15).map(({ question }) => question.kind);
      expect(planned.filter((kind) => kind !== 'theory').length).toBeGreaterThanOrEqual(2);
      expect(planned.reduce((left, kind) => left - KINDS[kind].minutes, 15)).toBeLessThan(
        KINDS.theory.minutes,
      );
    }),
    { seed: 1 },
  );
});

it('takes the same call in two labs for the same answer', () => {
  const sync = (subject, rule) => ({ ...questionOf('needed-line', 5), subject, rule });
  const others = { taken: new Set(), ofPartners: [sync('s.sync();', 'of-lab4')] };
  expect(drawQuestions([sync('this.env.storage.sync()', 'of-lab5')], others)[0].isSpare).toBe(true);
  expect(drawQuestions([sync('this.load()', 'of-lab5')], others)[0].isSpare).toBeUndefined();
});
