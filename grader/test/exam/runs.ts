import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../../src/course/catalogue.ts';
import type { Sandbox } from '../../src/jail/sandbox.ts';
import { type OralLab, readOral } from '../../src/term/exam/lab-questions.ts';
import { type Change, type OralRun, Runs } from '../../src/term/exam/runs.ts';

export function oralOf(lab: Lab): OralLab {
  const oral = readOral(lab);
  if (oral === undefined) throw new Error(`${lab.manifest.id} has no oral exam`);
  return oral;
}

/** The oral exam of a lab with a single scenario, which runs `code` if it is given. */
export function oneScenario(lab: Lab, code?: (id: string) => string): { id: string; oral: OralLab } {
  const { questions, checks } = oralOf(lab);
  const scenarios = questions.scenarios.slice(0, 1);
  const id = scenarios[0]?.id ?? '';
  return {
    id,
    oral: {
      questions: { ...questions, scenarios, quorum: undefined },
      checks: code === undefined ? checks : [{ name: 'replaced', code: code(id) }],
    },
  };
}

/** Prepares runs of a submission. Throws if it is rejected. */
export async function sequencesOf(
  sandbox: Sandbox,
  lab: Lab,
  oral: OralLab,
  files: readonly SourceFile[],
): Promise<Runs> {
  const { runs } = await Runs.of(sandbox, lab, oral, files);
  if (typeof runs === 'string') throw new Error(runs);
  return runs;
}

/** Runs a scenario. Throws if there is no trace. */
export async function runOf(runs: Runs, scenario: string, change?: Change): Promise<OralRun> {
  const run = await runs.run(scenario, change);
  if (typeof run === 'string') throw new Error(`${scenario}: ${run}`);
  return run;
}
