/** What staff can change during a term outside the private folder. Each number counts the changes so far. */
import { type LabId, POINTS } from './world.ts';

const first = () => ({
  checks: { lab3: 0, lab4: 0 },
  starter: { lab3: 0, lab4: 0 },
  tool: 0,
  /** Whether the last download has the whole class. */
  isDownloadWhole: true,
  /** The text of `labs/course.json`, if the term takes its rules from there. */
  course: undefined as string | undefined,
});
export const editions = first();
export const resetEditions = () => Object.assign(editions, first());

/** Each change of the checks makes the second one fail for all code, or takes that back. */
export const isStrict = (lab: LabId) => editions.checks[lab] % 2 === 1;

export function pointsOf(code: number, lab: LabId): number {
  const points = POINTS[code];
  return isStrict(lab) && points % 60 > 0 ? points - 20 : points;
}

/** What an edition of the starter code adds to the file that students edit: first a comment, then code. */
export const starterSuffix = (edition: number) =>
  edition === 0 ? '' : edition === 1 ? '// Ids are numbers.\n' : `export const edition = ${edition};\n`;

/** Whether the test reads the overview that commands write. */
export const reading = { overview: false };

/** By path, the files of the starter code that staff have changed. */
export const changedStarterFiles = new Map<string, LabId>();
