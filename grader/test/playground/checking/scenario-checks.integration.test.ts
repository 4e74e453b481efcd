/** The tutorial's checks and types, here with Node's host. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { typeFiles } from '../../../build/editor-types.ts';
import { withScenarioTypes } from '../../../src/authoring/site/scenario-types.ts';
import { tutorialTask } from '../../../src/authoring/site/tutorial.ts';
import { ScenarioChecks } from '../../../src/playground/checking/scenario-checks.ts';
import { LanguageService } from '../../../src/playground/editor/language/service.ts';
import { openFiles } from '../../../src/playground/work/open-files.ts';
import { labZip } from '../../../src/submissions/lab-zip.ts';
import { UsageError } from '../../../src/usage-error.ts';

const { exercise, checks: data } = tutorialTask({
  tutorial: readFileSync(join(toolRoot(), 'docs/for-students/tutorial.md'), 'utf8'),
  labs: [],
  repository: new Map([['dist/student.js', Buffer.from('')]]),
}).task;
const [node, test] = exercise.starter;
const { signal } = new AbortController();

const newChecks = () => new ScenarioChecks(data.lab, data.course, async () => []);
const withLine = (line: string) => [node, { ...test, text: `${test.text}${line}\n` }];
const ADDED = `score.test.ts:${test.text.split('\n').length}`;

it('runs each scenario of each test, and draws a later failure also in a new worker', async () => {
  const other = { path: 'more/other.test.ts', text: test.text.replace("'loss'", "'again'") };
  const order = { serial: 1, files: [...withLine("scenario('talk', () => console.log('hi'));"), other] };
  const { result, page } = await newChecks().check(order, () => {}, signal);
  expect(result.checks).toMatchObject([
    { id: 'test-loss', verdict: 'fail' },
    { id: 'test-talk', verdict: 'pass', output: expect.stringContaining('hi') },
    { id: 'test-again', verdict: 'fail' },
  ]);
  expect(page).toMatchObject({ lab: 'Practice node', check: 'test-loss' });
  expect((await newChecks().runOf(order, 'test-again', signal)).explanation.picture).toBeDefined();
});

it.each([
  ['scenario(;', `${ADDED}: Unexpected ";"`],
  ["import 'vitest';", `${ADDED}: "vitest" can't be imported`],
  ['missing();', `${ADDED}: ReferenceError: missing is not defined`],
  ["scenario('loss', () => {});", 'has the title of another one'],
])('refuses a test with `%s`', async (line, message) => {
  const checking = newChecks().check({ serial: 1, files: withLine(line) }, () => {}, signal);
  await expect(checking).rejects.toThrow(UsageError);
  await expect(checking).rejects.toThrow(message);
});

it('shows a syntax error of the node as a problem of that file', async () => {
  const files = [{ ...node, text: `${node.text}}` }, test];
  const { result } = await newChecks().check({ serial: 1, files }, () => {}, signal);
  expect(result.problems).toMatchObject([{ kind: 'syntax', path: node.path }]);
});

it('knows the types of scenarios, properties and expectations', () => {
  const files = withLine(`import { expect, fc, property } from 'harness/author';
    scenario('any', property([fc.nat()], (_code, points) => expect(points + 1).toBeGreaterThan(0)));
    scenario(42, () => {});`);
  const service = new LanguageService(withScenarioTypes(typeFiles()));
  const errors = service.answer({ kind: 'errors', about: undefined, files });
  expect(errors.map(({ from, to }) => files[1].text.slice(from, to))).toEqual(['42']);
});

it('opens a download with its changed scenario', async () => {
  const files = withLine('// mine');
  const zip = new File([labZip(files)], 'tutorial.zip');
  expect((await openFiles([zip], exercise, exercise.starter)).files).toEqual(files);
});
