import { afterAll, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail } from '../../src/jail/sandbox.ts';
import { drawQuestions } from '../../src/term/exam/questions.ts';
import { Runs } from '../../src/term/exam/runs.ts';
import { oneScenario } from './runs.ts';
import { submission } from './term.ts';

const sandbox = openJail();
afterAll(() => sandbox.remove());

it('asks at least six questions when a run is missing, and says why it is missing', async () => {
  const lab = readLab(4);
  const { oral } = oneScenario(
    lab,
    (id) => `require('harness/author').labTest('${id}', () => { throw new Error('no trace'); });`,
  );
  const files = submission();
  const student = { login: 'ada', partners: [], given: [], authorship: undefined, checks: [] };
  const material = { ...student, files, oral, ...(await Runs.of(sandbox, lab, oral, files)) };
  const { questions, missing } = await drawQuestions(material, 1);
  expect(missing).toEqual([expect.stringContaining('no trace')]);
  expect(questions.length).toBeGreaterThanOrEqual(6);
  expect(questions.map(({ kind }) => kind)).not.toContain('next-event');
});
