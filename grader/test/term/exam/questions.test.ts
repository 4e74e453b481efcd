import fc from 'fast-check';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { explain } from '../../../src/feedback/explanation/explanation.ts';
import { aboutFailures, aboutPlants } from '../../../src/feedback/questions/about-code.ts';
import { forStudent, hintsOf, KINDS } from '../../../src/feedback/questions/question.ts';
import { explanationText } from '../../../src/feedback/terminal/explanation-text.ts';
import { ExplanationView } from '../../../src/feedback/viewer/explanation/explanation-view.tsx';
import { planExam } from '../../../src/term/exam/plan.ts';
import { Key } from '../../../src/term/exam/question-view.tsx';
import { drawQuestions } from '../../../src/term/exam/questions.ts';
import { readExam } from '../../../src/term/exam/saved-packet.ts';
import { terminalOf } from '../../../src/terminal-text.ts';
import { folderWith } from '../../gradebook/folders.ts';

const path = 'node.ts';
const code = {
  lab: { manifest: { id: 'lab9' }, requirements: [{ id: '9.1', text: 'Answer once.' }], expected: [] },
  files: [{ path, text: Array.from({ length: 90 }, (_, i) => `right(${i + 1});`).join('\n') }],
};
const stepOf = (step, effects = []) => ({
  step,
  time: step,
  node: 0,
  clock: [step],
  effects,
  event: { type: 'timer', name: `t${step}` },
});
const trace = {
  ...{ schema: 'trace/1', nodes: [0], length: 3 },
  steps: [stepOf(1, [{ type: 'put', key: 'rnd', value: 7 }]), stepOf(2), stepOf(3)],
};
const failure = {
  ...{ kind: 'property', message: 'two values are chosen', requirement: '9.1', counterexample: [] },
  run: {
    trace,
    evidence: {
      steps: [
        { step: 3, role: 'wrong' },
        { step: 2, role: 'context' },
        { step: 1, role: 'context' },
      ],
    },
    firstViolation: {
      step: 3,
      node: 0,
      rule: 'once',
      text: 'answered twice',
      places: [{ path, line: 77, fn: '' }],
    },
  },
};
const emit = (type) => ({ type: 'emit', indication: { type } });
const harm = {
  ...{ check: 'a', right: stepOf(3, [emit('no')]), inbox: { node: 0, counts: [] } },
  requirement: '9.1',
  keys: [3, 2, 1].map((step) => ({ step, role: 'context' })),
  steps: trace.steps.with(2, stepOf(3, [{ type: 'log', text: 'my print' }, emit('yes')])),
};
const bugAt = (line, after, before = `right(${line});`) => ({
  ...{ harm, topic: 'answers', failure, fn: { path, line, endLine: line + 1 } },
  change: { path, line, before, after },
});
const about = (...bugs) => aboutPlants({ bugs, predictions: [] }, code);

it('shows the line of each question, but never the original of a planted bug', () => {
  const lines = fc.uniqueArray(fc.integer({ min: 1, max: 90 }), { minLength: 3, maxLength: 3 });
  fc.assert(
    fc.property(lines, ([a, b, c]) => {
      const questions = drawQuestions(about(bugAt(a, 'first();'), bugAt(b, 'second();'), bugAt(c, '')), {
        taken: new Set(),
      });
      const planted = questions.filter(({ kind }) => kind === 'planted-bug');
      if (Math.min(Math.abs(a - b), Math.abs(a - c), Math.abs(b - c)) > 24) expect(questions).toHaveLength(3);
      for (const { kind, snippet, change } of questions) {
        expect(snippet.text.split('\n')[change.line - snippet.line]).toBe(
          kind === 'planted-bug' ? change.after : change.before,
        );
        for (const other of planted) expect(snippet.text).not.toContain(other.change.before);
      }
    }),
    { seed: 1 },
  );
});

it('narrows the search to the step and then to the function, and names no line before', () => {
  const [question] = about(bugAt(40, 'wrong();'));
  expect(hintsOf(question)).toEqual(['step', 'function']);
  const plain = forStudent(question);
  expect(JSON.stringify({ ...plain, snippet: undefined })).not.toMatch(
    /twice|wrong step|77|40|"isWrong":true/,
  );
  expect(plain.story.picture.rows[0].does).toContain('put rnd = 7');
  const { story, marked } = forStudent(question, ['step']);
  expect([story.sentence, story.picture.rows.map(({ isWrong }) => isWrong), marked]).toEqual([
    'At 3 ms, your own code would do something else in node 0.',
    [false, false, true],
    undefined,
  ]);
  expect(forStudent(question, ['function']).marked).toEqual({ path, line: 40, endLine: 41 });
});

it('names the harm, leaves out prints, and has what the line changes as its key', () => {
  const [{ given, good, story }] = about(bugAt(40, 'wrong();'));
  expect(given).toEqual(['A run of 1 node now ends like this: Two values are chosen.']);
  expect(story.steps[2].does).toBe('yes');
  expect(good).toEqual([
    'Line 40 of node.ts is now `wrong();`',
    'It was `right(40);`',
    'At 3 ms, node 0 handles its timer `t3`.',
    'Originally: it emits “no”.',
    'Now: it emits “yes”.',
    'The run ends like this: Two values are chosen.',
    '9.1: Answer once.',
  ]);
});

const timer = (ms) => ({ type: 'setTimer', name: 't', ms });

it.each([
  ['emits “b”', 'doesn’t', [emit('a'), emit('b')], [emit('a')]],
  ['doesn’t emit “b”', 'does', [emit('a')], [emit('a'), emit('b')]],
  ['emits “a”, and emits “b”', 'emits “c”', [emit('a'), emit('b'), timer(1)], [emit('c')]],
  ['sets timer `t` to 2 ms', 'sets timer `t` to 1 ms', [emit('a'), timer(2)], [emit('a'), timer(1)]],
])('tells that a node %s with the line, and %s without it', (does, doesWithout, right, wrong) => {
  const steps = harm.steps.with(2, stepOf(3, wrong));
  const [{ good }] = about({ ...bugAt(40, ''), harm: { ...harm, steps, right: stepOf(3, right) } });
  expect(good.slice(1, 3)).toEqual([`With the line: it ${does}.`, `Without the line: it ${doesWithout}.`]);
});

it('has the whole line and the whole requirement, however long they are', () => {
  fc.assert(
    fc.property(fc.nat(90), fc.nat(30), fc.nat(30), (wordCount, leftCount, rightCount) => {
      const lab = {
        ...code.lab,
        requirements: [{ id: '9.1', text: `Wait. Be ${'very '.repeat(wordCount)}sure.` }],
      };
      const lineWith = (test) => `${'a && '.repeat(leftCount)}${test}${' && b'.repeat(rightCount)}`;
      const bugs = [bugAt(40, lineWith('x <= y'), lineWith('x < y'))];
      const [question] = aboutPlants({ bugs, predictions: [] }, { ...code, lab });
      const { good } = question;
      expect(render(h(Key, { question }))).toMatch(/class="planted">Line 40.*class="original">It was/);
      expect(good[0]).toContain(lineWith('x <= y'));
      expect(good[1]).toContain(lineWith('x < y'));
      expect(good.join(' ')).toMatch(/x <= y.*x < y.*At 3 ms.*emits “no”.*emits “yes”.*Two values/);
      expect(good.at(-1)).toBe(`9.1: ${lab.requirements[0].text}`);
    }),
    { seed: 1, numRuns: 40 },
  );
});

it.each([
  ['What goes wrong: it has not synced.', harm.right],
  ['Without the line: it has not synced.', harm.steps[2]],
])('tells what the rule saw, and then shows the picture: %s', (text, right) => {
  const [question] = about({ ...bugAt(40, ''), harm: { ...harm, right, violation: 'has not synced' } });
  expect(question.good).toContain(text);
  expect(render(h(Key, { question }))).toMatch(
    /^(<[^>]*>)+Line 40 .*right\(40\).*At 3 ms.*Answer once.*<svg.*wrong step/s,
  );
});

it('tells the harm without the name of its property', () => {
  const named = { ...failure, property: 'All agree', message: 'All agree: two values are chosen' };
  expect(about({ ...bugAt(40, ''), failure: named })[0].good).toContain(
    'The run ends like this: Two values are chosen.',
  );
});

it('shows the timer that a key tells, also if the step stores something else', () => {
  const right = stepOf(3, [{ type: 'put', key: 'ms', value: 2 }, timer(2)]);
  const steps = harm.steps.with(2, stepOf(3, [timer(1)]));
  expect(about({ ...bugAt(40, ''), harm: { ...harm, steps, right } })[0].story.steps[2].does).toContain(
    '1 ms',
  );
});

it.each([
  [0, 'itself'],
  [1, 'node 1'],
])('says that node 0 gets a message of node %d from %s', (from, sender) => {
  const message = { type: 'ask' };
  const step = {
    ...stepOf(1, [emit('a'), { type: 'send', to: 1, message }]),
    event: { type: 'deliver', from, message },
  };
  const predictions = [{ ...bugAt(40, ''), functions: [], nodes: [0, 1], step, fields: [] }];
  const [{ given, good }] = aboutPlants({ bugs: [], predictions }, code);
  expect(given.at(-1)).toBe(`It gets \`ask\` from ${sender}.`);
  expect(good.slice(0, 2)).toEqual(['It emits `a`.', 'It sends `ask` to 1.']);
});

it('asks no question whose steps look right', () => {
  expect(about({ ...bugAt(40, 'wrong();'), harm: { ...harm, right: harm.steps[2] } })).toEqual([]);
});

it('draws every key step, and draws or counts all that the node received in between', () => {
  const event = { type: 'request', client: 9, request: { type: 'ask' } };
  fc.assert(
    fc.property(fc.array(fc.nat(6), { maxLength: 25, size: 'max' }), (inputCounts) => {
      const whole = [...harm.steps];
      const inbox = { node: 0, counts: [] };
      const steps = [...harm.steps];
      for (const count of inputCounts) {
        if (count > 3) inbox.counts.push({ after: whole.length, example: event.request, count });
        for (let i = 0; i < count; i++) whole.push({ ...stepOf(whole.length + 1), event });
        whole.push(stepOf(whole.length + 1));
        steps.push(...whole.slice(count > 3 ? -1 : -1 - count));
      }
      const keys = whole.filter((one) => one.event !== event).map(({ step }) => ({ step, role: 'context' }));
      const run = { trace: { ...trace, steps: whole }, evidence: { steps: keys } };
      const [planted] = about({ ...bugAt(40, 'wrong();'), harm: { ...harm, keys, inbox, steps } });
      const [own] = aboutFailures(
        [{ id: 'a', title: 'Elects', verdict: 'fail', failure: { ...failure, run } }],
        [],
        code,
      );
      const expected = inputCounts.flatMap((count) => [
        ...(count > 3 ? [`… node 0 also got ${count} ask`] : Array(count).fill('local')),
        'timer',
      ]);
      for (const question of [planted, own]) {
        const rows = forStudent(question).story.picture.rows.slice(harm.steps.length);
        expect(rows.map(({ kind, text }) => (kind === 'gap' ? text : kind))).toEqual(expected);
        for (const { lanes } of rows) expect(lanes).toHaveLength(1);
      }
    }),
    { seed: 1, numRuns: 20 },
  );
});

it('shows a restart in the picture of a line, and tells it in the key', () => {
  const steps = harm.steps.with(1, { ...stepOf(2), event: { type: 'start', again: true } });
  const [{ good, story }] = about({ ...bugAt(40, ''), harm: { ...harm, steps, isAfterRestart: true } });
  expect(story.steps[1].gets).toBe('restart');
  expect(good).toContain('Node 0 had crashed and restarted before this step.');
});

it('plants no removed line, and shows its run only as a hint', () => {
  const [question, ...others] = about(bugAt(40, ''));
  expect([question.kind, others]).toEqual(['needed-line', []]);
  expect(question.good).toContain('9.1: Answer once.');
  expect([forStudent(question).story, forStudent(question, ['run']).story?.picture.rows.length]).toEqual([
    undefined,
    3,
  ]);
});

it('tells a story without the chain, which would show the line', () => {
  const lines = [{ path, line: 40, code: 'culprit();', values: [], rank: 0 }];
  const chained = { ...failure, chain: [{ text: 'The culprit ran:', step: 3, lines }] };
  const questions = [
    ...about({ ...bugAt(40, 'wrong();'), failure: chained }),
    ...aboutFailures([{ id: 'a', title: 'Elects', verdict: 'fail', failure: chained }], [], code),
  ];
  expect(questions).toHaveLength(2);
  for (const question of questions) {
    const shown = forStudent(question, hintsOf(question));
    expect(shown.story.picture.rows).toHaveLength(3);
    expect(JSON.stringify(shown)).not.toContain('culprit');
    expect(question.good.join()).not.toContain('culprit');
  }
});

it('keeps the backticks of a line in its key', () => {
  const [question] = about(bugAt(40, 'wrong();', 'put(`slot`, 1);'));
  expect(render(h(Key, { question }))).toContain('<code>put(`slot`, 1);</code>');
});

it('asks for the line of a failed check only if the key has it', () => {
  const suspects = [{ path, line: 7, fn: '', reason: 'it helps', evidence: 'repair' }];
  const checks = [failure, { ...failure, suspects }].map((one) => ({
    id: 'a',
    title: 'Elects',
    verdict: 'fail',
    failure: one,
  }));
  expect(
    aboutFailures(checks, [], code).map(({ question, good }) => [
      question.includes('which line'),
      good.at(-1),
    ]),
  ).toEqual([
    [true, 'Line 7 of node.ts: It helps.'],
    [false, expect.stringContaining('don’t know which line')],
  ]);
});

it.each([
  ['simulated', 'Run the student’s repair'],
  ['sockets', 'can’t run in an exam'],
])('says whether a repair can run for a check in %s mode', (mode, advice) => {
  const manifest = { id: 'lab9', parts: [{ id: 'p', mode }] };
  const lab = { ...code.lab, manifest, expected: [{ id: 'a', part: 'p' }] };
  const checks = [{ id: 'a', title: 'Elects', verdict: 'fail', failure }];
  expect(aboutFailures(checks, [], { ...code, lab })[0].good.at(-1)).toContain(advice);
});

it('has the report of an own bug in its key, also after the packet was stored', () => {
  const lines = [{ path, line: 40, code: 'culprit();', values: [], rank: 0 }];
  const chained = {
    ...failure,
    run: { ...failure.run, steps: 3, firstViolation: undefined },
    chain: [{ text: 'It ran:', step: 3, lines }],
  };
  const check = { id: 'a', title: 'Elects', verdict: 'fail', failure: chained };
  const questions = aboutFailures([check], [], code);
  const packet = { attempt: 1, earlier: [], code: [], missing: [], seed: 1, commit: '', questions };
  const [question] = readExam(`${folderWith({ 'a.json': JSON.stringify(packet) })}/a.json`).questions;
  const explanation = explain(chained, check, { lab: code.lab.manifest });
  const key = render(h(Key, { question }));
  expect(key).toContain(render(h(ExplanationView, { explanation, isCompact: true })));
  expect(key).toContain('culprit');
  expect(key.match(/Two values are chosen/g)).toHaveLength(1);
  expect(JSON.stringify(questions).match(/trace\/1/g)).toHaveLength(1);
});

it('quotes the line that threw, and asks first about the failure whose report has code', () => {
  const thrown = { ...failure, kind: 'thrown', place: { path, line: 7, column: 1, fn: '' } };
  const checks = [thrown, { ...thrown, chain: [{ text: 'It ran:', step: 3, lines: [] }] }].map((one, i) => ({
    id: `check ${i}`,
    title: 'Elects',
    verdict: 'fail',
    failure: one,
  }));
  const questions = aboutFailures(checks, [], code);
  expect(questions.map(({ subject }) => subject)).toEqual(['check 1', 'check 0']);
  for (const { good } of questions)
    expect(good.at(-1)).toContain('It threw at line 7 of node.ts: `right(7);`');
});

it('names the restart before an own wrong step, and blames no requirement', () => {
  const steps = trace.steps.with(1, { ...stepOf(2), event: { type: 'start', again: true } });
  const restarted = { ...failure, run: { ...failure.run, trace: { ...trace, steps } } };
  const [plain, afterRestart] = [failure, restarted].map((one) =>
    aboutFailures([{ id: 'a', title: 'Elects', verdict: 'fail', failure: one }], [], code)[0].good.join(),
  );
  expect(plain).not.toContain('restarted');
  expect(afterRestart).toContain('restarted');
  expect(afterRestart).not.toContain('9.1');
});

it('opens a packet of version 6 with an emptied line', () => {
  const good = ['Line 40 of node.ts is now empty.', 'It was `right(40);`'];
  const packet = {
    ...{ schema: 'oral-packet/6', attempt: 1, earlier: [], code: [], missing: [], seed: 1, commit: '' },
    questions: [{ ...about(bugAt(40, ''))[0], kind: 'planted-bug', good, run: undefined }],
  };
  const [question] = readExam(`${folderWith({ 'a.json': JSON.stringify(packet) })}/a.json`).questions;
  expect(render(h(Key, { question }))).toMatch(/is now empty.*class="original"/);
});

it('opens a packet of version 4, with the steps of its run', () => {
  const run = { scenario: 'a', setting: '', trace, change: {} };
  const questions = [
    { kind: 'planted-bug', subject: 's', topic: 't', question: 'Find it.', good: ['here'], run },
  ];
  const packet = {
    schema: 'oral-packet/4',
    attempt: 1,
    earlier: [],
    code: [],
    missing: [],
    seed: 1,
    commit: '',
    questions,
  };
  const [question] = readExam(`${folderWith({ 'a.json': JSON.stringify(packet) })}/a.json`).questions;
  expect(forStudent(question).given).toHaveLength(3);
});

it('shows the rows of a packet of version 5, which have no columns', () => {
  const text = 'node 0 gets ask from 1 → no to 1';
  const story = { sentence: '', steps: [{ steps: [1], at: '5 ms', text, note: '', isKey: false, rank: 0 }] };
  const packet = {
    ...{ schema: 'oral-packet/5', attempt: 1, earlier: [], code: [], missing: [], seed: 1, commit: '' },
    questions: [{ ...about(bugAt(40, 'wrong();'))[0], story }],
  };
  const [question] = readExam(`${folderWith({ 'a.json': JSON.stringify(packet) })}/a.json`).questions;
  const explanation = forStudent(question).story;
  expect(explanationText(explanation, { terminal: terminalOf({}) })).toContain(`  5 ms  ${text}`);
  const html = render(h(ExplanationView, { explanation }));
  expect(html).toContain(text);
  expect(html).not.toContain('class="lane');
});

it('draws the lanes of a stored story only from the run that it tells', () => {
  const [question] = about(bugAt(40, 'wrong();'));
  const firstRow = (steps) =>
    forStudent({ ...question, run: { trace: { ...trace, steps } } }).story.picture.rows[0];
  expect(firstRow(question.run.trace.steps)).toMatchObject({ text: 'timer "t1"', steps: [{ node: 0 }] });
  expect(firstRow(trace.steps.map((one) => ({ ...one, time: 9 })))).toMatchObject({
    text: 'at 0: timer "t1"',
    steps: [],
  });
});

const questionsOf = (labs) =>
  labs.flatMap((lab) => Object.keys(KINDS).map((kind) => ({ lab, question: { kind, topic: kind } })));

it('plans a warm-up and a planted bug, and spends the rest on why', () => {
  const all = questionsOf(['lab3', 'lab4', 'lab5']);
  const planned = (minutes, ...lacking) =>
    planExam(
      all.filter(({ question }) => !lacking.includes(question.kind)),
      minutes,
    ).map(({ lab, question }) => `${lab} ${question.kind}`);
  expect(planned(15, 'failed-check')).toEqual([
    'lab3 predict',
    'lab4 planted-bug',
    'lab4 needed-line',
    'lab5 needed-line',
  ]);
  expect(planned(15, 'failed-check', 'needed-line')).toEqual([
    'lab3 predict',
    'lab4 planted-bug',
    'lab4 theory',
    'lab5 theory',
  ]);
  expect(planned(15)).toEqual(planned(15, 'failed-check'));
  expect(planned(10, 'failed-check')).toEqual(['lab3 planted-bug', 'lab4 needed-line']);
});

it('plans no exam that is too long or repeats a question, whichever questions are missing', () => {
  fc.assert(
    fc.property(
      fc.subarray(questionsOf(['lab3', 'lab4', 'lab5'])),
      fc.integer({ min: 5, max: 60 }),
      (all, minutes) => {
        const plan = planExam(all, minutes);
        expect(plan.reduce((sum, { question }) => sum + KINDS[question.kind].minutes, 0)).toBeLessThanOrEqual(
          minutes,
        );
        expect(new Set(plan).size).toBe(plan.length);
        expect(plan.length > 0).toBe(all.length > 0);
      },
    ),
    { seed: 1 },
  );
});

it('tells the step after the crash, if a mistake does nothing before it', () => {
  const early = { ...harm, right: harm.steps[0], violation: 'did not sync', rightAfterCrash: harm.right };
  expect(about({ ...bugAt(40, ''), harm: early })[0].good.join(' ')).toMatch(
    /did not sync.*node 0 crashes.*At 3 ms.*emits “no”.*emits “yes”.*Two values/,
  );
});
