import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import { afterAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail } from '../../src/jail/sandbox.ts';
import type { QuestionKind } from '../../src/term/exam/question.ts';
import { drawQuestions, type Material } from '../../src/term/exam/questions.ts';
import { outcomeOf, Runs } from '../../src/term/exam/runs.ts';
import { oneScenario, oralOf, runOf, sequencesOf } from './runs.ts';
import { ROOT, reference, submission } from './term.ts';

/** What nodes report in each lab, and whether the lab has a question about a smaller quorum. */
const LABS = [
  { number: 3, indication: /trust\(leader: 2\)/, hasQuorum: false },
  { number: 4, indication: /decide\(value: "v\d"\)/, hasQuorum: true },
  { number: 5, indication: /apply\(slot: 1/, hasQuorum: true },
  { number: 6, indication: /apply\(index: \d/, hasQuorum: false },
];

const WHAT_IF: readonly QuestionKind[] = ['lost-message', 'crash-now', 'smaller-quorum'];

const sandbox = openJail();
afterAll(() => sandbox.remove());

describe.each(LABS)('the oral exam of Lab $number', ({ number, indication, hasQuorum }) => {
  const lab = readLab(number);
  const oral = oralOf(lab);
  const solution = `solutions-private/${lab.manifest.folder}/solution`;
  const filesIn = (folder: string) => readSubmission(join(ROOT, folder), lab.manifest.files).files;

  async function materialOf(files: readonly SourceFile[]): Promise<Material> {
    const student = { login: 'ada', partners: [], given: [], authorship: undefined, checks: [] };
    return { ...student, files, oral, ...(await Runs.of(sandbox, lab, oral, files)) };
  }

  async function draw(material: Material, seed: number) {
    const drawn = await drawQuestions(material, seed);
    expect(drawn.questions).toHaveLength(6);
    return { ...drawn, kinds: drawn.questions.map(({ kind }) => kind) };
  }

  it('completes all scenarios with the reference solution', async () => {
    const runs = await sequencesOf(sandbox, lab, oral, filesIn(solution));
    for (const { id } of oral.questions.scenarios) {
      const run = await runOf(runs, id);
      expect(run.broken).toBeUndefined();
      expect(outcomeOf(run).join()).toMatch(indication);
    }
    const { quorum } = oral.questions;
    expect(quorum !== undefined).toBe(hasQuorum);
    if (quorum === undefined) return;
    expect(outcomeOf(await runOf(runs, quorum.id))[1]).toBe('node 1: nothing');
    expect(outcomeOf(await runOf(runs, quorum.id, { smaller: true }))[1]).toMatch(/^node 1: decide\(/);
  });

  it('has six questions about the reference solution', async () => {
    const { kinds, missing } = await draw(await materialOf(filesIn(solution)), 1);
    expect(missing).toEqual([]);
    expect(kinds).toEqual(expect.arrayContaining(['own-function', 'next-event', 'rule', 'theory']));
    expect(kinds.filter((kind) => WHAT_IF.includes(kind))).toHaveLength(1);
  });

  it('has six questions about starter code and an empty submission', async () => {
    for (const files of [filesIn(`skeletons/${lab.manifest.folder}`), []]) {
      const material = await materialOf(files);
      for (const seed of [1, 2, 3]) {
        const { questions, kinds } = await draw(material, seed);
        expect(new Set(questions.map(({ question }) => question)).size).toBe(questions.length);
        expect(kinds.some((kind) => kind === 'would-write' || kind === 'own-function')).toBe(true);
      }
    }
  });
});

it('a run with an endless loop has its trace and names the loop', async () => {
  const lab = readLab(4);
  const text = reference('learner.ts');
  const endless = text.replace(/handleLearn\(.*\{\n/, '$&    for (;;) this.accepted.clear();\n');
  expect(endless).not.toBe(text);
  const { id, oral } = oneScenario(lab);
  const runs = await sequencesOf(sandbox, lab, oral, submission({ 'learner.ts': endless }));
  expect(await runs.run(id)).toMatchObject({
    trace: {},
    broken: expect.stringMatching(/a loop does not end/),
  });
});
