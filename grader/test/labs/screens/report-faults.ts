import type { MarkCounts } from '../../../src/authoring/audit/lines.ts';

const MIN_SHARE = { shown: 0.5, rightMarks: 0.9 };

/** The floors and limits that the reports of a lab's mistakes miss. Each lab has typical slips, so some line must be marked. */
export function reportFaults(counts: MarkCounts): string[] {
  const shortfall = (count: number, total: number, minShare: number, what: string): string[] =>
    total > 0 && count / total >= minShare ? [] : [`only ${count} of ${total} ${what}`];
  return [
    ...shortfall(counts.shownCount, counts.reportCount, MIN_SHARE.shown, 'reports show the fault'),
    ...shortfall(counts.rightMarkCount, counts.markCount, MIN_SHARE.rightMarks, 'marks are right'),
    ...counts.tooLong.map((name) => `the report of ${name} is too long`),
  ];
}
