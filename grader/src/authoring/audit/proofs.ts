import type { Lab } from '../../course/catalogue.ts';
import { readScenarioFile } from '../../feedback/own-tests/scenario-file.ts';
import type { BlindBug } from '../lab/blind-bugs.ts';
import { bundled, judgeMany } from './runs/judge-many.ts';

/** Each proof must break a guarantee with its bug, and pass without it. */
export async function proofFaults(lab: Lab, bugs: readonly BlindBug[]): Promise<string[]> {
  const proven = [];
  for (const bug of bugs) proven.push({ bug, file: await readScenarioFile(bug.proof) });
  const entries = [];
  for (const { bug, file } of proven)
    for (const isBase of [false, true]) {
      const bundles = await bundled(lab, bug.name, isBase ? bug.baseFiles : bug.files);
      entries.push({ name: bug.name, isBase, bundles, checks: file.scenarios });
    }
  const withProofs: Lab = {
    ...lab,
    expected: proven.flatMap(({ file }) => file.scenarios),
    checks: proven.map(({ file: { name, code } }) => ({ name, code, hidden: false })),
  };
  const judged = await judgeMany(withProofs, entries, { skipsExplaining: true }, 1);
  return judged.flatMap(({ name, isBase, checks, outcomes }) => {
    const all = checks.map(({ id }) => outcomes.get(id));
    if (isBase)
      return all.every((one) => one?.verdict === 'pass')
        ? []
        : [`the proof of ${name} fails without the bug too`];
    return all.some((one) => one?.failure?.guarantee !== undefined)
      ? []
      : [`the proof of ${name} breaks no guarantee`];
  });
}
