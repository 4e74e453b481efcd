/** The rules of Lab 7 change no points, so no audit notices if they stop explaining. */
import { expect, it } from 'vitest';
import { readMistakes } from '../../bench/lines/mistakes.ts';
import { baseOf } from '../../bench/lines/reports.ts';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readBlindBugs } from '../../src/authoring/lab/blind-bugs.ts';
import { mutated } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';

/** A bug, a check that it fails, and the rule with the requirement that its report quotes. */
const CASES = [
  ['one-transaction-at-a-time', 'tx-blocked', 'reacts 7.1'],
  ['locked-shard-sends-no-vote', 'tx-conflict', 'reacts 7.2'],
  ['counts-servers-as-votes', 'tx-one-client', 'reacts 7.3'],
  ['stored-decision-lacks-writes', 'tx-transfer', 'executes-votes 7.3'],
  ['waits-for-locks', 'tx-conflict', 'reacts 7.4'],
  ['abort-keeps-locks', 'tx-conflict', 'releases-locks 7.5'],
  ['abort-is-ignored', 'tx-conflict', 'applies-decisions 7.5'],
  ['reads-pass-locks', 'tx-explored', 'respects-locks 7.2'],
  ['local-read-skips-locks', 'net-silent-coordinator', 'reads-with-locks 7.1'],
  ['ignores-late-yes', 'tx-conflict', 'reacts 7.6'],
  ['ignores-late-yes', 'net-one-loss', 'reacts 7.6'],
  ['prepares-only-once', 'net-one-loss', 'reacts 7.7'],
  ['votes-only-once', 'net-one-loss', 'reacts 7.8'],
  ['votes-only-once', 'cr-next-transaction', 'repeats-votes 7.8'],
  ['applies-copied-commit', 'net-late-messages', 'latest-balance 7.5'],
  ['late-prepare-locks-again', 'net-late-messages', 'votes-once 7.9'],
  ['older-receipt-wins', 'net-overtaken', 'latest-receipt 7.10'],
  ['older-request-runs-again', 'net-repeated-requests', 'commits-once 7.11'],
  ['answers-with-later-result', 'net-repeated-requests', 'one-result 7.11'],
  ['receipt-gets-no-reply', 'net-random', 'replies 7.11'],
  ['yes-before-disk', 'cr-transfer', 'syncs-first 7.12'],
  ['commit-without-sync', 'cr-power-cut', 'one-decision 7.6'],
  ['counter-without-sync', 'cr-next-transaction', 'new-name 7.14'],
  ['install-is-sent-once', 'mv-lost', 'repeats-installs 7.15'],
  ['repeated-move-unanswered', 'mv-adversary', 'reacts 7.17'],
  ['answers-move-at-once', 'mv-lost', 'confirms-first 7.17'],
  ['asks-only-known-owner', 'mv-new-owner', 'asks-owner 7.18'],
  ['first-owner-starts-anew', 'mv-crashes', 'only-owner 7.18'],
];

/** In the first run a restart comes before the vote, and in the second an install. The vote alone doesn't show whether that is the cause. */
const TEXTS = [
  ['shard-gives-up-after-60-s', 'cr-outage', 'voted yes for T0.15 while T2.1 has locked ann'],
  ['epoch-is-not-stored', 'mv-outage', 'voted yes for T2.1 while T0.15 has locked amy'],
  [
    'confirmation-wipes-returned-shard',
    'mv-receipts',
    'got shard 0 in epoch 3, but does not vote for it, so the shard has no owner',
  ],
];

async function failuresOf(cases: readonly string[][]) {
  const lab = readLab(7);
  const mistakes = readMistakes(lab).map((one) => ({
    name: one.name,
    files: mutated(baseOf(lab, one), one),
  }));
  const all = [...implementations(lab), ...readBlindBugs(lab), ...mistakes];
  const entries = [];
  for (const [name, id] of cases) {
    const bundles = await bundled(lab, name, all.find((one) => one.name === name).files);
    entries.push({ name, id, bundles, checks: lab.expected.filter((check) => check.id === id) });
  }
  const judged = await judgeMany(lab, entries, { skipsExplaining: true }, 1);
  return judged.map(({ name, id, outcomes }) => ({ name, id, failure: outcomes.get(id).failure }));
}

it('names the wrong step of each bug', async () => {
  const named = (await failuresOf(CASES)).map(({ name, id, failure }) => [
    name,
    id,
    `${failure?.run?.firstViolation?.rule} ${failure?.quotes}`,
  ]);
  expect(named).toEqual(CASES);
});

it('states what the messages show, and guesses no cause', async () => {
  const texts = (await failuresOf(TEXTS)).map(({ name, id, failure }) => [
    name,
    id,
    failure?.run?.firstViolation?.text,
  ]);
  expect(texts).toEqual(TEXTS);
});
