/** Generates `labs/<lab>/examples.json`, the private list of the runs that it was recorded from, and the pictures of stages. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import {
  formatRuleExamples,
  idsOf,
  type RuleExample,
  readRuleExamples,
  ruleExamplesPath,
} from '../../course/rule-examples.ts';
import { examplePage } from '../../feedback/examples/example-page.ts';
import { exampleText } from '../../feedback/examples/example-text.ts';
import { readJson } from '../../files/json.ts';
import { terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { Outdated } from '../lab/skeletons.ts';
import { numberedSteps } from './numbered-steps.ts';
import { drawPictures } from './pictures.ts';
import { planFile, readPlan } from './plan.ts';
import { playExamples, SavedRun } from './play.ts';
import { publish, wholeTrace } from './publish.ts';

/** Records the examples again, and returns the files that differ. With `only`, it records and prints those of these requirements or stages. */
export async function outdatedRuleExamples(
  root: string,
  lab: Lab,
  only?: readonly string[],
): Promise<Outdated[]> {
  const plan = readPlan(lab);
  const { words, examples: entries } = plan;
  const unknown = only?.find(
    (id) =>
      !Object.hasOwn(plan.pictures, id) && !entries.some(({ requirements }) => requirements.includes(id)),
  );
  if (unknown !== undefined)
    throw new UsageError(`${planFile(lab)} has no example for "${unknown}". Add it there.`);
  const runsPath = `solutions-private/${lab.manifest.folder}/example/runs.json`;
  const runs = existsSync(join(root, runsPath))
    ? readJson(join(root, runsPath), z.record(z.string(), SavedRun), {
        advice: 'Delete it to search for the runs again.',
      })
    : {};
  const chosen = entries.filter(({ requirements }) => only?.some((id) => requirements.includes(id)) ?? true);
  const examples = new Map(readRuleExamples(lab, root).map((one) => [idsOf(one)[0], one]));
  const saved = new Map<string, SavedRun | undefined>(Object.entries(runs));
  for (const played of await playExamples(lab, chosen, runs)) {
    const [id] = played.entry.requirements;
    if (only) console.log(`All steps of ${id}:\n${numberedSteps(lab, wholeTrace(played.failure))}\n`);
    const example = publish(lab, words, played);
    if (only) console.log(`${exampleText(examplePage(lab, example), terminalOf(process.stdout))}\n`);
    const before = examples.get(id);
    if (!only && played.entry.steps && before && keyEvents(before) !== keyEvents(example))
      console.error(
        `Note: example ${id} has other key steps now. Check that their notes still fit, with --lab and --example ${id}.`,
      );
    examples.set(id, example);
    saved.set(id, played.saved);
  }
  const ids = entries.map(({ requirements: [id] }) => id);
  const lines = ids.flatMap((id) => (saved.get(id) ? `"${id}":${JSON.stringify(saved.get(id))}` : []));
  return [
    {
      path: ruleExamplesPath(lab),
      text: ids.length === 0 ? undefined : formatRuleExamples(ids.flatMap((id) => examples.get(id) ?? [])),
    },
    { path: runsPath, text: lines.length === 0 ? undefined : `{\n${lines.join(',\n')}\n}\n` },
    ...(await drawPictures(root, lab, plan, only)),
  ].filter(
    ({ path, text }) =>
      text !== (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : undefined),
  );
}

function keyEvents({ trace, keySteps }: RuleExample): string {
  const steps = trace.steps.filter(({ step }) => keySteps.some((key) => key.step === step));
  return steps.map(({ time, node, event }) => `${time} ${node} ${event.type}`).join();
}
