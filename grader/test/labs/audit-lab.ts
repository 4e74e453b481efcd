import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readMistakes } from '../../bench/lines/mistakes.ts';
import { audit } from '../../src/authoring/audit/audit.ts';
import { classFaults } from '../../src/authoring/audit/classes.ts';
import { auditFaults } from '../../src/authoring/audit/faults.ts';
import { measureMarks } from '../../src/authoring/audit/lines.ts';
import { reachFaults, reachSummary } from '../../src/authoring/audit/reach.ts';
import { requirementFaults } from '../../src/authoring/audit/requirements.ts';
import { soak } from '../../src/authoring/audit/soak.ts';
import { stageFaults, untestedStages } from '../../src/authoring/audit/stages.ts';
import { requireAuditable } from '../../src/authoring/audit/validate.ts';
import { recordExample } from '../../src/authoring/lab/examples.ts';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { exampleFile, readLab } from '../../src/course/catalogue.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { HANG_MS } from './guard-lab.ts';
import { reportFaults } from './screens/report-faults.ts';

/** Tests the checks of a lab. `mutantNames` are also checked with the command that students use. */
export function auditLab(number: number, mutantNames: readonly string[]): void {
  const scratch = scratchFolder();
  const lab = readLab(number);
  describe(`the checks of Lab ${number}`, () => {
    it('have 100 points in total, at most 30 of them hidden', async () => {
      await expect(requireAuditable(lab)).resolves.toBeUndefined();
    });

    it('have an example run that the solution still produces', async () => {
      expect(await recordExample(lab)).toBe(readFileSync(exampleFile(lab), 'utf8'));
    });

    it('reject every mutant and accept every correct solution', { timeout: HANG_MS }, async () => {
      const audited = await audit(lab, 60);
      expect(auditFaults(audited, 60)).toEqual([]);
      expect(classFaults(lab, audited, 60)).toEqual([]);
      expect([...stageFaults(lab, audited), ...untestedStages(lab, audited)]).toEqual([]);
      expect(reachFaults(audited)).toEqual([]);
      // Labs 4 to 6 play reigns.
      if (number >= 4) expect(reachSummary(audited)).not.toEqual([]);
      expect(requirementFaults(lab, audited)).toEqual([]);
      expect(audited.filter(({ kind }) => kind === 'variant').length).toBeGreaterThanOrEqual(2);
      expect(audited.filter(({ kind }) => kind === 'trivial').length).toBeGreaterThanOrEqual(4);
      const mutants = audited.filter(({ kind }) => kind === 'mutant');
      expect(mutants.length).toBeGreaterThanOrEqual(25);
      expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
    });

    it('have no false positive with another seed', async () => {
      const { falsePositives, runs, checks, implementations } = await soak(lab, [1], {
        includes: ({ kind }) => kind !== 'design',
      });
      expect(falsePositives).toEqual([]);
      expect(implementations).toBeGreaterThanOrEqual(3);
      expect(runs).toBeGreaterThanOrEqual(implementations * checks.length);
    });

    const mistakes = readMistakes(lab).filter(({ reported }) => reported === undefined);
    if (mistakes.length > 0)
      it('show the faulty lines of mistakes, in short reports', { timeout: HANG_MS }, async () => {
        expect(reportFaults(await measureMarks(lab, mistakes))).toEqual([]);
      });

    for (const name of mutantNames) {
      it(`report the mutant ${name} to students, with its file`, async () => {
        const mutant = readMutants(lab).find((known) => known.name === name);
        if (mutant === undefined) throw new Error(`there is no mutant ${name}`);
        const folder = join(scratch, name);
        applyMutant(lab, mutant, folder);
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
        const places = failures.flatMap(({ run: simulated, place, lastCall, suspects = [] }) => [
          ...suspects,
          ...(simulated?.firstViolation?.places ?? []),
          ...(place === undefined ? [] : [place]),
          ...(lastCall === undefined ? [] : [lastCall]),
        ]);
        expect(places.map(({ path }) => path)).toContain(mutant.file);
      });
    }
  });
}
