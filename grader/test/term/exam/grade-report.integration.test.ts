import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, it, onTestFinished } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { aboutFailures } from '../../../src/feedback/questions/about-code.ts';
import { Key } from '../../../src/term/exam/question-view.tsx';
import { SCHEMA } from '../../../src/term/exam/saved-packet.ts';
import { adjust } from '../../../src/term/gradebook/decisions/adjust.ts';
import { serveReport } from '../../../src/term/report/serve.ts';
import { folderWith, ROSTER, resultFiles, writeInto } from '../../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';
import { failed } from '../../reports/results.ts';

const ROW = { login: 'ada', lab: 'lab3', by: 'Tia', at: '2020-04-23T10:00:00Z' };
const STUDENT = 'report/students/ada.html';
const THEORY = { kind: 'theory', subject: 't', topic: 't', question: 'Why?', good: ['Because.'] };
const NEEDED = {
  ...THEORY,
  kind: 'needed-line',
  subject: 'n',
  change: { path: 'a.ts', line: 1, before: 'store();', after: '' },
  run: {
    scenario: 's',
    setting: 's',
    trace: { schema: 'trace/1', nodes: [0], length: 0, steps: [] },
  },
};
const textOf = (html: string): string => html.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');

async function serve() {
  const checks = [
    failed(1, 2),
    failed(2, 9),
    failed(3, 3),
    failed(4, 6, { verdict: 'not-run', failure: undefined }),
  ];
  const packet = {
    schema: SCHEMA,
    attempt: 1,
    earlier: [],
    code: [{ path: 'a.ts', text: 'store();', authors: [''] }],
    missing: [],
    seed: 1,
    commit: 'a'.repeat(40),
  };
  const folder = folderWith({
    'course.json': POLICY_2020,
    'roster.csv': ROSTER,
    'oral/lab3/ada/ada.json': JSON.stringify({ ...packet, questions: [THEORY, NEEDED] }),
    ...resultFiles({ at: '2020-02-27T12:00:00Z', more: { checks } }),
  });
  const server = await serveReport({ folder, by: 'Tia' });
  onTestFinished(server.close);
  return { folder, get: async (path: string) => (await fetch(server.address + path)).text() };
}

it.each(['exam/ada.html', 'exam/ada.print'])('%s has the current grade report', async (path) => {
  const { folder, get } = await serve();
  expect(textOf(await get(path))).toMatch(
    /Lab grade .* Lab 3 80.00 .* 7 5 2 −9 Fails “Check 2” −6 for 1 check that did not run −5 for 2 other causes Lab 4/,
  );
  adjust(folder, course2020, [
    { ...ROW, kind: 'points', value: '-4', reason: '<b>untidy' },
    { ...ROW, kind: 'misconduct', value: '', reason: 'reported' },
  ]);
  expect(textOf(await get(path))).toMatch(/Not final .*misconduct.* Lab 3 76.00 .* −4 by Tia: &lt;b>untidy/);
});

it.each(['exam/ada.html', 'exam/ada.print'])(
  '%s has extensions and the sum, but no share of the lines',
  async (path) => {
    const { folder, get } = await serve();
    writeInto(folder, { 'extensions.csv': 'lab,login,until,reason\nlab4,ada,2020-03-30 12:00,illness\n' });
    const text = textOf(await get(path));
    expect(text).toMatch(/Lab grade: mean [\d.]+, minus 10 for 2 extra days: [\d.]+ /);
    expect(text).toMatch(/Lab 4 .* extension until Mon 30 March 2020 12:00 .* Lab 5/);
    expect(text).not.toMatch(/illness|of the lines/);
  },
);

it("links the exam and the student's page, which has all causes and the ratings in words", async () => {
  const { folder, get } = await serve();
  adjust(folder, course2020, [
    { ...ROW, kind: 'oral-passed', value: '', reason: 'fine' },
    { ...ROW, kind: 'marks', value: '[["timers","right"],["votes","partly",["step"]]]', reason: 'Oral exam' },
  ]);
  expect(await get('exam/ada.html')).toContain(`href="../${STUDENT}"`);
  const page = await get(STUDENT);
  expect(page).toContain('href="../../exam/ada.html"');
  expect(textOf(page)).toMatch(
    /−2 Fails “Check 1” .* timers: right votes: partly right , after seeing the step/,
  );
});

it("prints a needed line, and a command with the question's number in its packet", async () => {
  const { get } = await serve();
  expect(textOf(await get('exam/ada.print'))).toMatch(
    /1\. Why is this line needed.* Line 1 of a.ts is store\(\); .* replay lab3\/ada\/ada --question 2 /,
  );
});

it('prints the questions for the student without keys or grades', async () => {
  const { get } = await serve();
  expect(await get('exam/ada.html')).toContain('ada.questions"');
  const page = textOf(await get('exam/ada.questions'));
  expect(page).toContain('1. Why?');
  expect(page).not.toMatch(/Because|Grade report|Check 2|replay/);
});

it('asks to run a repair in the room, but not on paper', () => {
  const check = failed(0, 5, {
    id: 'highest-leads',
    failure: { kind: 'property', message: 'm', counterexample: [] },
  });
  const [question] = aboutFailures([check], undefined, { lab: readLab(3), files: [] });
  expect(render(h(Key, { question, isNarrow: true }))).toContain('Run the');
  expect(render(h(Key, { question }))).not.toContain('Run the');
});
