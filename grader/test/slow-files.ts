/** How long test files take. The figures only order the files and balance the shards, so a wrong one costs nothing but time. */

/** The files of more than 40 seconds beside three others on two cores, from `.lab/durations/`. */
export const SLOW_FILES: Readonly<Record<string, number>> = {};

const USUAL_SECONDS = 15;
const LONG_AUDIT = /\/(terms|laws?|lazy|staff-commands|shared-modules|lab\d+(-screens)?)\.audit\./;
const LONG_AUDIT_SECONDS = 1000;

/** `path` starts at the root of the repository. */
export function secondsOf(path: string): number {
  const unlisted = /\/(attacks-\d+|install.*|new-lab|terms|laws?|lazy|lab[\d-]+)\.guard/.test(path)
    ? 200
    : USUAL_SECONDS;
  return SLOW_FILES[path] ?? (LONG_AUDIT.test(path) ? LONG_AUDIT_SECONDS : unlisted);
}
