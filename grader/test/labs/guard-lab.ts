import { hasFinding } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { type Audited, audit } from '../../src/authoring/audit/audit.ts';
import { classFaults } from '../../src/authoring/audit/classes.ts';
import { auditFaults } from '../../src/authoring/audit/faults.ts';
import { proofFaults, solutionFaults } from '../../src/authoring/audit/proofs.ts';
import { OutcomeStore } from '../../src/authoring/audit/runs/outcome-store.ts';
import { keyOf } from '../../src/authoring/audit/runs/remembered.ts';
import { situationFaults, situationsOf } from '../../src/authoring/audit/situations.ts';
import { stageFaults, untestedStages } from '../../src/authoring/audit/stages.ts';
import { requireAuditable } from '../../src/authoring/audit/validate.ts';
import { readBlindBugs } from '../../src/authoring/lab/blind-bugs.ts';
import { hasSockets, type Lab, readLab } from '../../src/course/catalogue.ts';
import { implementationsOf, type Part, partOf, WHOLE } from './audit-parts.ts';

/** Stops an audit that hangs. Beside other tests on two cores, a complete one can take an hour. */
export const HANG_MS = 3 * 3_600_000;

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

/**
 * Declares the tests that a quick audit and a complete one share. Returns a function for further tests of the same audit, which runs once.
 * The first part also has the tests of the whole lab.
 */
export function testAudit(
  lab: Lab,
  { isQuick, part = WHOLE }: { isQuick: boolean; part?: Part },
): () => Promise<readonly Audited[]> {
  const chosen = implementationsOf(lab, part);
  const keys = new Set(chosen.map(keyOf));
  // Other tests keep the cores busy, and a second judge would compile the same code again. Checks with sockets mostly wait.
  const workers = isQuick && !hasSockets(lab) ? 1 : undefined;
  let running: Promise<readonly Audited[]> | undefined;
  const audited = () => {
    running ??= audit(lab, 60, {
      isQuick,
      workers,
      includes: (one) => keys.has(keyOf(one)),
      store: new OutcomeStore(lab),
    });
    return running;
  };

  it('judge every implementation', async () => {
    const judged = (await audited()).flatMap(({ kind, name }) =>
      name.split(' + ').map((one) => `${kind} ${one}`),
    );
    expect(judged.sort()).toEqual(chosen.map(({ kind, name }) => `${kind} ${name}`).sort());
  });

  it('reject every mutant and accept every correct solution', async () => {
    expect(auditFaults(await audited(), 60)).toEqual([]);
  });

  it('give each mutant and design the points of its class', async () => {
    expect(classFaults(lab, await audited(), 60)).toEqual([]);
  });

  if (part.index > 1) return audited;

  it('have 100 points in total, at most 30 of them hidden', async () => {
    await expect(requireAuditable(lab)).resolves.toBeUndefined();
  });

  it('give each stage its points', async () => {
    expect(stageFaults(lab, await audited())).toEqual([]);
  });

  it('need no later stage', async () => {
    expect((await audited()).flatMap((one) => unfinishedChecks(lab, one))).toEqual([]);
  });

  it('are tested at each stage', async () => {
    expect(untestedStages(lab, await audited())).toEqual([]);
  });

  it('reach each situation', async () => {
    expect(situationFaults(lab, situationsOf(lab, await audited()))).toEqual([]);
  });

  it('have a proof of each blind bug', async () => {
    expect(await proofFaults(lab, readBlindBugs(lab))).toEqual([]);
  });

  it('have solutions that pass the scenarios that once broke them', async () => {
    expect(await solutionFaults(lab)).toEqual([]);
  });

  return audited;
}

/** Tests that the checks of a lab catch every bug, and give correct solutions, safe designs and harmless bugs their points. */
export function guardLab(testFile: string): void {
  const { number, part } = partOf(testFile);
  describe(`in a quick audit, the checks of Lab ${number}`, { timeout: HANG_MS }, () => {
    testAudit(readLab(number), { isQuick: true, part });
  });
}
