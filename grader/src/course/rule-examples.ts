/** `labs/<lab>/examples.json`: recorded runs that show what goes wrong without a requirement. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, Trace } from 'harness/runtime';
import * as z from 'zod';
import { readJson } from '../files/json.ts';
import { UsageError } from '../usage-error.ts';
import { labFolders } from './built-labs.ts';
import type { Lab } from './catalogue.ts';

const FILE = 'examples.json';
const ADVICE =
  'This file is generated. Restore it with git. Its authors can also delete it, and run `npm run skeletons`.';

const RuleExample = z.object({
  /** Each with the first stage that tests it. */
  requirements: z.array(z.object({ id: z.string(), stage: z.string().optional() })),
  title: z.string(),
  text: z.string(),
  /** How the run ends, as its check says it. */
  harm: z.string(),
  keySteps: z.array(
    z.object({ step: z.int(), role: z.enum(['wrong', 'harm']).optional(), note: z.string().optional() }),
  ),
  /** The types of messages that key steps leave out. */
  background: z.array(z.string()),
  /** In `trace`, each message, request and indication is an index into this list. */
  messages: z.array(z.object({ type: z.string(), label: z.string() })),
  trace: Trace,
});
export type RuleExample = z.infer<typeof RuleExample>;

export function ruleExamplesPath({ manifest }: Pick<Lab, 'manifest'>): string {
  return `labs/${manifest.folder}/${FILE}`;
}

/** Without the requirements of stages that the course has dropped. */
export function readRuleExamples(lab: Pick<Lab, 'manifest'>, root: string = courseRoot()): RuleExample[] {
  const file = join(root, ruleExamplesPath(lab));
  if (!existsSync(file)) return [];
  const stages = [undefined, ...(lab.manifest.stages ?? []).map(({ id }) => id)];
  return readJson(file, z.array(RuleExample), { advice: ADVICE })
    .map((one) => ({ ...one, requirements: one.requirements.filter(({ stage }) => stages.includes(stage)) }))
    .filter(({ requirements }) => requirements.length > 0);
}

/** By lab. */
const covered = new Map<string, readonly string[]>();

/** Whether a requirement has an example. Reports ask this often, and need none of the runs. */
export function hasExample(lab: string, requirement: string): boolean {
  if (!covered.has(lab)) {
    const ids = labFolders()
      .filter((folder) => folder.startsWith(`${lab}-`))
      .map((folder) => join(courseRoot(), 'labs', folder, FILE))
      .filter((file) => existsSync(file))
      .flatMap(idsIn);
    covered.set(lab, ids);
  }
  return covered.get(lab)?.includes(requirement) === true;
}

/** A damaged file must not cost a student the report. `--example` says what is wrong with it. */
function idsIn(file: string): string[] {
  try {
    return readJson(file, z.array(RuleExample.pick({ requirements: true }))).flatMap(idsOf);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** With a line for each step, so that a review shows what changed. */
export function formatRuleExamples(examples: readonly RuleExample[]): string {
  const texts = examples.map((one) =>
    JSON.stringify(RuleExample.parse(one)).replace(/(?<=[,[])(?=\{"step":|"(harm|messages|trace)":)/g, '\n'),
  );
  return `[\n${texts.join(',\n\n')}\n]\n`;
}

export function idsOf({ requirements }: Pick<RuleExample, 'requirements'>): string[] {
  return requirements.map(({ id }) => id);
}
