import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { reachFaults, reachSummary } from '../../src/authoring/audit/reach.ts';
import { requirementFaults } from '../../src/authoring/audit/requirements.ts';
import { withGroupsJoined } from '../../src/authoring/audit/runs/groups.ts';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { soak } from '../../src/authoring/audit/soak.ts';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { markAsOwnCode, runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { HANG_MS, testAudit } from './guard-lab.ts';

/** Tests the checks of a lab. `mutantNames` are also checked with the command that students use. */
export function auditLab(number: number, mutantNames: readonly string[]): void {
  const scratch = scratchFolder();
  const lab = readLab(number);
  describe(`the checks of Lab ${number}`, { timeout: HANG_MS }, () => {
    const audited = testAudit(lab, { isQuick: false });

    it('decide something in enough of their reigns', async () => {
      expect(reachFaults(await audited())).toEqual([]);
    });

    if ([4, 5, 6].includes(number))
      it('play reigns', async () => {
        expect(reachSummary(await audited())).not.toEqual([]);
      });

    it('cover each requirement', async () => {
      expect(requirementFaults(lab, await audited())).toEqual([]);
    });

    it.each([
      [2, 'variant'],
      [4, 'trivial'],
      [25, 'mutant'],
    ])('are tested on at least %i implementations of the kind %s', async (min, kind) => {
      expect((await audited()).filter((one) => one.kind === kind).length).toBeGreaterThanOrEqual(min);
    });

    it('have groups of designs that a quick audit can join', () => {
      expect(() => withGroupsJoined(lab, implementations(lab))).not.toThrow();
    });

    it('have mutants with different names', () => {
      const names = readMutants(lab).map(({ name }) => name);
      expect(new Set(names).size).toBe(names.length);
    });

    it('have no false positive with another seed', async () => {
      const { falsePositives, runs, checks, ...soaked } = await soak(lab, [1], {
        includes: ({ kind }) => kind !== 'design',
      });
      expect(falsePositives).toEqual([]);
      expect(soaked.implementations).toBeGreaterThanOrEqual(3);
      expect(runs).toBeGreaterThanOrEqual(soaked.implementations * checks.length);
    });

    for (const name of mutantNames) {
      it(`report the mutant ${name} to students, with its file`, async () => {
        const mutant = readMutants(lab).find((known) => known.name === name);
        if (mutant === undefined) throw new Error(`there is no mutant ${name}`);
        const folder = join(scratch, name);
        applyMutant(lab, mutant, folder);
        markAsOwnCode(folder);
        const { stdout, exitCode } = await runCommand(
          scratch,
          ...[`lab${number}`, '--check', '--json', '--impl', folder],
        );
        const result = Result.parse(JSON.parse(stdout));
        expect(result.points).toBeLessThan(100);
        expect(exitCode).toBe(result.points > 60 ? 0 : 1);
        const failures = result.checks.flatMap(({ verdict, failure }) =>
          verdict === 'fail' && failure !== undefined ? [failure] : [],
        );
        failures.push(...(result.deductions ?? []).flatMap(({ failure }) => failure ?? []));
        expect(failures.map(({ kind }) => kind)).not.toContain('check');
        expect(
          failures.every(({ counterexample, wire = [] }) => counterexample.length + wire.length > 0),
        ).toBe(true);
        const places = failures.flatMap(
          ({ run: simulated, place, lastCall, suspects = [], callers = [] }) => [
            ...suspects,
            ...callers,
            ...(simulated?.firstViolation?.places ?? []),
            ...(place === undefined ? [] : [place]),
            ...(lastCall === undefined ? [] : [lastCall]),
          ],
        );
        expect(places.map(({ path }) => path)).toContain(mutant.file);
      });
    }
  });
}
