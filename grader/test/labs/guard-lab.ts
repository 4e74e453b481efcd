import { hasFinding } from 'harness/runtime';
import { expect, it } from 'vitest';
import { type Audited, audit } from '../../src/authoring/audit/audit.ts';
import { classFaults } from '../../src/authoring/audit/classes.ts';
import { auditFaults } from '../../src/authoring/audit/faults.ts';
import { proofFaults } from '../../src/authoring/audit/proofs.ts';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { situationFaults, situationsOf } from '../../src/authoring/audit/situations.ts';
import { stageFaults, untestedStages } from '../../src/authoring/audit/stages.ts';
import { requireAuditable } from '../../src/authoring/audit/validate.ts';
import { readBlindBugs } from '../../src/authoring/lab/blind-bugs.ts';
import { type Lab, readLab } from '../../src/course/catalogue.ts';
import { unlessPassed } from './passed-audits.ts';

/** Beside other audits, a whole one can take a quarter of an hour. */
export const HANG_MS = 3_600_000;

/** A stage's checks need no later stage, so a design that stops there passes them without a wrong step. */
function unfinishedChecks({ expected }: Lab, { name, stage, outcomes }: Audited): string[] {
  return expected
    .filter((check) => stage !== undefined && check.stage === stage)
    .filter(({ id }) => {
      const outcome = outcomes.get(id);
      return outcome?.verdict !== 'pass' || hasFinding(outcome, 'wrong-step');
    })
    .map(({ id }) => `the design ${name} has finished the stage ${stage}, but loses points in ${id}`);
}

/** Tests that the checks of a lab catch every bug, and give correct solutions, safe designs and harmless bugs their points. */
export function guardLab(number: number): void {
  it(`the checks of Lab ${number} catch every bug and pass all safe work`, { timeout: HANG_MS }, async () => {
    const lab = readLab(number);
    await unlessPassed(lab, async () => {
      await requireAuditable(lab);
      const audited = await audit(lab, 60, { isQuick: true });
      expect(audited).toHaveLength(implementations(lab).length);
      expect([
        ...auditFaults(audited, 60),
        ...classFaults(lab, audited, 60),
        ...stageFaults(lab, audited),
        ...audited.flatMap((one) => unfinishedChecks(lab, one)),
        ...untestedStages(lab, audited),
        ...situationFaults(lab, situationsOf(lab, audited)),
        ...(await proofFaults(lab, readBlindBugs(lab))),
      ]).toEqual([]);
    });
  });
}
