import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { bundleForModes, runChecks, withOriginals } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { readPrivateCode } from '../../src/authoring/lab/sources.ts';
import { labNumbers, privateFolder, readLab } from '../../src/course/catalogue.ts';
import { modeOf } from '../../src/course/mode-of.ts';
import { createJob, supervision } from '../../src/judging/judge/job.ts';

/** Only a bundle that lists its constants is shared. */
const CONSTANTS = /, constants: (?=.*$)/;
/** The reference runs all checks. The other solutions take turns with every eighth. */
const TURNS = 8;

describe.each(labNumbers().map(readLab))('$manifest.id', (lab) => {
  const checks = lab.expected.map(({ id }) => id).filter((id) => modeOf(lab, id) === 'simulated');
  const alternatives = join(privateFolder(lab), 'alternatives');
  const solutions = [
    ...implementations(lab).filter(
      (one) =>
        ['reference', 'variant'].includes(one.kind) || ['allowed', 'safe-design'].includes(one.class ?? ''),
    ),
    ...(existsSync(alternatives) ? readdirSync(alternatives) : []).map((name) => ({
      name,
      files: withOriginals(readPrivateCode(lab, 'alternatives', name), lab.manifest),
    })),
  ];
  const outcomesOf = async (code: string, ids: string[]) => {
    const job = createJob(lab, 'simulated', code, { ids, defersSearch: true, defersShrinking: true });
    const { outcomes } = await runChecks(job, supervision());
    expect(outcomes).toHaveLength(ids.length);
    return Object.fromEntries(outcomes.map(({ id, ms, ...outcome }) => [id, outcome]));
  };

  it.for(solutions)(
    '$name has the same outcomes with shared and fresh modules',
    async ({ name, files }, { skip }) => {
      const code = (await bundleForModes(files, lab.manifest)).get('simulated')?.code ?? '';
      if (name === 'reference' && checks.length > 0) expect(code).toMatch(CONSTANTS);
      skip(!CONSTANTS.test(code), 'its modules are never shared');
      const turn = solutions.findIndex((one) => one.files === files) % TURNS;
      const ids = checks.filter((_, i) => name === 'reference' || i % TURNS === turn);
      expect(await outcomesOf(code, ids)).toEqual(
        await outcomesOf(code.replace(CONSTANTS, ', unused: '), ids),
      );
    },
  );
});
