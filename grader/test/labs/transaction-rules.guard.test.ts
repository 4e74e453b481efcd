/** The rules of Lab 7 change no points, so no audit notices if they stop explaining. */
import { expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';

const CASES = [
  ['waits-for-locks', 'tx-conflict', 'reacts 7.4'],
  ['abort-keeps-locks', 'tx-conflict', 'releases-locks 7.5'],
  ['reads-pass-locks', 'tx-explored', 'respects-locks 7.2'],
  ['ignores-late-yes', 'net-one-loss', 'reacts 7.6'],
  ['votes-only-once', 'net-one-loss', 'repeats-votes 7.8'],
  ['applies-copied-commit', 'net-late-messages', 'latest-balance 7.5'],
  ['late-prepare-locks-again', 'net-late-messages', 'votes-once 7.9'],
  ['older-receipt-wins', 'net-overtaken', 'latest-receipt 7.10'],
  ['older-request-runs-again', 'net-repeated-requests', 'commits-once 7.11'],
  ['yes-before-disk', 'cr-transfer', 'syncs-first 7.12'],
  ['commit-without-sync', 'cr-power-cut', 'one-decision 7.6'],
  ['counter-without-sync', 'cr-next-transaction', 'new-name 7.14'],
  ['first-owner-starts-anew', 'mv-crashes', 'only-owner 7.18'],
];

it('names the wrong step of each mutant', async () => {
  const lab = readLab(7);
  const all = implementations(lab);
  const entries = [];
  for (const [name, id] of CASES) {
    const bundles = await bundled(lab, name, all.find((one) => one.name === name).files);
    entries.push({ name, id, bundles, checks: lab.expected.filter((check) => check.id === id) });
  }
  const named = (await judgeMany(lab, entries, { skipsExplaining: true }, 1)).map(
    ({ name, id, outcomes }) => {
      const { rule, requirement } = outcomes.get(id).failure?.run?.firstViolation ?? {};
      return [name, id, `${rule} ${requirement}`];
    },
  );
  expect(named).toEqual(CASES);
});
