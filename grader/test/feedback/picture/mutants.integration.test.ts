/** The rule of a failure's picture, on a sample of mutants. Each picture is drawn from a stored result, and judged by the whole run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chalk } from 'chalk';
import fc from 'fast-check';
import { nameOf } from 'harness/trace';
import { expect, it } from 'vitest';
import { bundled, judgeMany } from '../../../src/authoring/audit/runs/judge-many.ts';
import { mutated, readMutants, readReference } from '../../../src/authoring/lab/mutants.ts';
import { privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { explain } from '../../../src/feedback/explanation/explanation.ts';
import { pictureLines } from '../../../src/feedback/picture/draw/text.ts';
import { explanationText } from '../../../src/feedback/terminal/explanation-text.ts';
import { reportOutcome } from '../../../src/judging/load/locate.ts';
import { CheckFailure } from '../../../src/judging/result/schema.ts';
import { untoldFaults } from './truth.ts';

async function outcomesOf(lab, checkIds) {
  const shownBy = JSON.parse(readFileSync(join(privateFolder(lab), 'shown-by.json'), 'utf8'));
  const entries = checkIds.map(async (id) => {
    const mutants = readMutants(lab).filter(({ name }) => shownBy[`mutant/${name}`] === id);
    const [mutant] = fc.sample(fc.constantFrom(...mutants), { seed: 1, numRuns: 1 });
    const bundles = await bundled(lab, mutant.name, mutated(readReference(lab), mutant));
    return { bundles, checks: lab.expected.filter((check) => check.id === id) };
  });
  const judged = await judgeMany(lab, await Promise.all(entries), {}, 1);
  return judged.flatMap(({ outcomes }) => [...outcomes.values()]);
}

const terminalOf = (width) => ({ width, colour: new Chalk({ level: 0 }) });
const lettersOf = (text) => text.replace(/\W/g, '');

it.each([
  [3, ['ln-crash', 'ln-restart', 'fd-delay']],
  [4, ['pn-failover', 'pn-learns-later', 'pn-restart']],
  [5, ['rp-old-leader', 'rp-catches-up', 'cl-repeated']],
  [6, ['rp-crashed-leader', 'sn-install', 'ss-repeated']],
])('pictures of Lab %i have all that the failing node received, at any width', async (number, checkIds) => {
  const lab = readLab(number);
  const outcomes = await outcomesOf(lab, checkIds);
  expect(outcomes).toHaveLength(checkIds.length);
  for (const outcome of outcomes) {
    const found = outcome.failure ?? outcome.wrongSteps[0];
    const failure = CheckFailure.parse(
      JSON.parse(JSON.stringify(reportOutcome({ ...outcome, failure: found }).failure)),
    );
    const { shownSteps, evidence } = failure.run;
    const explanation = explain(failure, undefined, { lab: lab.manifest });
    const { rows } = explanation.picture;
    const drawn = rows.flatMap(({ steps }) => steps.map(({ step }) => shownSteps[step - 1]));
    const inWhole = rows.map((row) => ({
      ...row,
      steps: row.steps.map(({ step, node }) => ({ node, step: shownSteps[step - 1] })),
    }));
    expect(untoldFaults({ ...explanation.picture, rows: inWhole }, found.run.original), outcome.id).toEqual(
      [],
    );
    const undrawn = found.run.original.steps
      .filter(({ step }) => step > Math.min(...drawn) && step < Math.max(...drawn) && !drawn.includes(step))
      .filter(
        ({ node, event }) => node === evidence.inbox.node && ['deliver', 'request'].includes(event.type),
      )
      .filter(({ event }) => !evidence.background?.includes(nameOf(event)));
    const sumOf = (numbers) => numbers.reduce((sum, one) => sum + Number(one), 0);
    const countsIn = (some) =>
      some
        .filter(({ text }) => text.includes('also got'))
        .map(({ text }) => sumOf(text.match(/(?<=got |, )\d+/g)));
    expect(sumOf(countsIn(rows)), outcome.id).toBe(undrawn.length);
    const wrong = rows.findIndex(({ note }) => /(^|, )wrong step/.test(note));
    expect(
      countsIn(wrong < 0 ? rows : rows.slice(0, wrong)).filter((count) => count <= 3),
      outcome.id,
    ).toEqual([]);

    const [narrow, wide] = [80, 120].map(terminalOf).map((terminal) => {
      const screen = explanationText(explanation, { terminal }).join('\n');
      const picture = pictureLines(explanation.picture, terminal).join('\n');
      expect(screen).toContain(picture);
      for (const { text } of rows) expect(lettersOf(picture)).toContain(lettersOf(text));
      // The cells of a table wrap side by side, which changes their order.
      return screen.match(/\w/g).sort().join('');
    });
    expect(narrow, outcome.id).toBe(wide);
  }
});

it('draws the lost learns of a Lab 4 node that never asks for the decision', async () => {
  const lab = readLab(4);
  const files = readReference(lab).map((file) => ({
    ...file,
    text: file.text.replaceAll('this.setCatchUpTimer();', ''),
  }));
  const checks = lab.expected.filter(({ id }) => id === 'pn-learns-later');
  const [{ outcomes }] = await judgeMany(
    lab,
    [{ bundles: await bundled(lab, 'mute', files), checks }],
    {},
    1,
  );
  const { failure } = reportOutcome(outcomes.get('pn-learns-later'));
  const { picture } = explain(failure, undefined, { lab: lab.manifest });
  expect(pictureLines(picture, terminalOf(100)).join('\n')).toMatch(/^ +×.* learn\(.* lost to 0$/m);
});
