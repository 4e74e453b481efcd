import type { MarkCounts } from '../../../bench/lines/reports.ts';

const MIN_RIGHT_SHARE = 0.9;

/** The floors that the reports of a lab's mistakes miss. Each lab has typical slips, so some line must be marked. */
export function reportFaults({ markCount, rightMarkCount }: MarkCounts): string[] {
  const areMarksRight = markCount > 0 && rightMarkCount / markCount >= MIN_RIGHT_SHARE;
  return areMarksRight ? [] : [`only ${rightMarkCount} of ${markCount} marks are right`];
}
