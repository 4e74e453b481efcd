import { join } from 'node:path';
import { readSubmission } from 'harness/runtime';
import type { TraceEffect, TraceStep } from 'harness/trace';
import { afterAll, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail } from '../../src/jail/sandbox.ts';
import type { OralLab } from '../../src/term/exam/lab-questions.ts';
import { type Change, type OralRun, outcomeOf } from '../../src/term/exam/runs.ts';
import { oralOf, runOf, sequencesOf } from './runs.ts';
import { ROOT } from './term.ts';

const sandbox = openJail();
afterAll(() => sandbox.remove());

/** Copies of each scenario that run `factor` times as long. They have different ids, so that one judge makes all runs. */
function longerCopies({ checks }: OralLab, count: number, factor: number): OralLab['checks'] {
  return Array.from({ length: count }, (_, i) => i).flatMap((i) =>
    checks.map(({ name, code }) => {
      const longer = code.replace(
        /\bENDS_AT = ([\de]+);/,
        (_, ms: string) => `ENDS_AT = ${factor * Number(ms)};`,
      );
      expect(longer).not.toBe(code);
      return { name: `${name}-${i}`, code: longer.replace(/(["'])(oral-[a-z-]+)\1/g, `"$2-${i}"`) };
    }),
  );
}

type Scenario = OralLab['questions']['scenarios'][number];

/** Every lost message and every crash that a question about this run can contain. */
function changesOf({ messages, asksUntil }: Scenario, { trace: { nodes, steps } }: OralRun): Change[] {
  const asked = steps.filter(({ time }) => time <= asksUntil);
  const isHandled = ({ event: { type } }: TraceStep) =>
    ['start', 'deliver', 'timer', 'request'].includes(type);
  const isAskedOf = (effect: TraceEffect, node: number) =>
    effect.type === 'send' &&
    effect.fate === 'sent' &&
    effect.to !== node &&
    messages.includes(String(Reflect.get(Object(effect.message), 'type')));
  return asked.flatMap((step): Change[] => {
    const { node, effects, event } = step;
    if (node === undefined) return [];
    const losses = effects.flatMap((effect) =>
      effect.type === 'send' && isAskedOf(effect, node)
        ? [{ lost: { from: nodes.indexOf(node), to: nodes.indexOf(effect.to), count: effect.count } }]
        : [],
    );
    const isCrash = event.type !== 'crash' && effects.some(({ type }) => type === 'send');
    const afterSteps = asked.filter((one) => one.step <= step.step && isHandled(one)).length;
    return [...losses, ...(isCrash ? [{ crash: { node, afterSteps } }] : [])];
  });
}

it.each([4, 5, 6])('answers to what-if questions of Lab %i stay the same in longer runs', async (number) => {
  const lab = readLab(number);
  const oral = oralOf(lab);
  const folder = join(ROOT, 'solutions-private', lab.manifest.folder, 'solution');
  const { files } = readSubmission(folder, lab.manifest.files);
  const usualRuns = await sequencesOf(sandbox, lab, oral, files);
  const scenarios = await Promise.all(
    oral.questions.scenarios.map(async (scenario) => {
      const run = await runOf(usualRuns, scenario.id);
      // A run takes almost a second, so only every fourth change is tested.
      const changes = changesOf(scenario, run).filter((_, i) => i % 4 === 0);
      return { scenario, run, changes: [{}, ...changes] };
    }),
  );
  const count = Math.max(...scenarios.map(({ changes }) => changes.length));
  expect(count).toBeGreaterThan(6);
  const questions = { ...oral.questions, scenarios: [], quorum: undefined };
  const runs = await sequencesOf(sandbox, lab, { questions, checks: longerCopies(oral, count, 3) }, files);
  for (const { scenario, run, changes } of scenarios) {
    const longRuns = await Promise.all(
      changes.map((change, i) => runOf(runs, `${scenario.id}-${i}`, change)),
    );
    for (const [i, long] of longRuns.entries()) {
      const steps = long.trace.steps.filter(({ time }) => time <= scenario.endsAt);
      expect(steps.length).toBeLessThan(long.trace.steps.length);
      const outcome = outcomeOf({ ...long, trace: { ...long.trace, steps } });
      if (i === 0) expect(outcome).toEqual(outcomeOf(run));
      expect(outcomeOf(long), JSON.stringify(changes[i])).toEqual(outcome);
    }
  }
});
