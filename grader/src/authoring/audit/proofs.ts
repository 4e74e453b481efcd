/** Proofs are scripted scenarios in a lab's private folder. They show what some code does, whatever the checks make of it. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { type Lab, privateFolder } from '../../course/catalogue.ts';
import { readScenarioFile } from '../../feedback/own-tests/scenario-file.ts';
import type { ScenarioFile } from '../../feedback/own-tests/scenarios.ts';
import type { BlindBug } from '../lab/blind-bugs.ts';
import { implementations } from './runs/implementations.ts';
import { bundled, judgeMany, type Outcomes } from './runs/judge-many.ts';

interface Trial {
  readonly name: string;
  readonly files: readonly SourceFile[];
  readonly proof: ScenarioFile;
}

/** Each proof must break a guarantee with its bug, and pass without it. */
export async function proofFaults(lab: Lab, bugs: readonly BlindBug[]): Promise<string[]> {
  const trials = [];
  for (const { name, files, baseFiles, proof: path } of bugs) {
    const proof = await readScenarioFile(path);
    trials.push({ name, proof, files, isBase: false }, { name, proof, files: baseFiles, isBase: true });
  }
  return (await judgeTrials(lab, trials)).flatMap(({ name, isBase, proof, outcomes }) => {
    const all = proof.scenarios.map(({ id }) => outcomes.get(id));
    if (isBase)
      return all.every((one) => one?.verdict === 'pass')
        ? []
        : [`the proof of ${name} fails without the bug too`];
    return all.some((one) => one?.failure?.guarantee !== undefined)
      ? []
      : [`the proof of ${name} breaks no guarantee`];
  });
}

/** The solution and its variants must pass each scenario in `proofs/`. */
export async function solutionFaults(lab: Lab): Promise<string[]> {
  const folder = join(privateFolder(lab), 'proofs');
  const solutions = implementations(lab).filter(({ kind }) => kind === 'reference' || kind === 'variant');
  const trials: Trial[] = [];
  for (const file of existsSync(folder) ? readdirSync(folder) : []) {
    if (!file.endsWith('.proof.ts')) continue;
    const proof = await readScenarioFile(join(folder, file));
    for (const { name, files } of solutions) trials.push({ name, files, proof });
  }
  return (await judgeTrials(lab, trials)).flatMap(({ name, proof, outcomes }) =>
    proof.scenarios
      .filter(({ id }) => outcomes.get(id)?.verdict !== 'pass')
      .map(({ title }) => `${name} fails “${title}” in ${proof.name}`),
  );
}

async function judgeTrials<T extends Trial>(
  lab: Lab,
  trials: readonly T[],
): Promise<(T & { readonly outcomes: Outcomes })[]> {
  const entries = [];
  for (const trial of trials)
    entries.push({
      ...trial,
      bundles: await bundled(lab, trial.name, trial.files),
      checks: trial.proof.scenarios,
    });
  const proofs = [...new Set(trials.map(({ proof }) => proof))];
  const withProofs: Lab = {
    ...lab,
    expected: proofs.flatMap(({ scenarios }) => scenarios),
    checks: proofs.map(({ name, code }) => ({ name, code, hidden: false })),
  };
  return judgeMany(withProofs, entries, { skipsExplaining: true }, 1);
}
