import type { MarkCounts } from '../../../src/authoring/audit/lines.ts';

const MIN_RIGHT_SHARE = 0.9;

/** The floors and limits that the reports of a lab's mistakes miss. Each lab has typical slips, so some line must be marked. */
export function reportFaults({ markCount, rightMarkCount, tooLong }: MarkCounts): string[] {
  const areMarksRight = markCount > 0 && rightMarkCount / markCount >= MIN_RIGHT_SHARE;
  return [
    ...(areMarksRight ? [] : [`only ${rightMarkCount} of ${markCount} marks are right`]),
    ...tooLong.map((name) => `the report of ${name} is too long`),
  ];
}
