import { isFields, update } from './fields.ts';

/** Version 1 stored a released score as text. */
const SCORE = /^(no|-?\d+(?:[./]\d+)?) points(?:, (\d+) days? charged)?(, oral exam not passed)?$/;

/** Converts a line of `releases.jsonl` from any version. */
export function upgradeRelease(json: unknown): unknown {
  return update(json, {
    scores: (scores) =>
      isFields(scores)
        ? Object.fromEntries(Object.entries(scores).map(([login, score]) => [login, upgradeScore(score)]))
        : scores,
  });
}

function upgradeScore(score: unknown): unknown {
  if (score === 'exempt') return { exempt: true };
  const [, points, days, oral] = (typeof score === 'string' && SCORE.exec(score)) || [];
  if (points === undefined) return score;
  return {
    ...(points === 'no' ? {} : { points }),
    ...(days === undefined ? {} : { days: Number(days) }),
    ...(oral === undefined ? {} : { oralNotPassed: true }),
  };
}

/** Version 1 marked an adjustment from a marking sheet with its packet, at the end of the reason. */
export function isOldOralImport(reason: string): boolean {
  return /(^| )\[oral lab\d\/[^/\]]+\/[^/\]]+\]$/.test(reason);
}

/** Up to version 10, only this reason marked points or an extension as the decision about the work in an earlier group. */
export function isOldReasonForGroup(reason: string | undefined, group: string): boolean {
  return reason === `For the work in ${group}`;
}
