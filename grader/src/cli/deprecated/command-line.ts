/** Options and commands of release 1. `--help` hides the options; using one prints its `deprecated` text. */
import { existsSync } from 'node:fs';
import { parseDateOrTime, toUtc } from '../../files/times.ts';
import { UsageError } from '../../usage-error.ts';

const flag = (deprecated: string) => ({ type: 'boolean', hidden: true, deprecated }) as const;
const text = (deprecated: string) => ({ type: 'string', hidden: true, deprecated }) as const;
const labs = { ...text('use --lab'), renamedTo: 'lab' } as const;

/** By command. */
export const OLD_OPTIONS = {
  audit: { full: flag('the first failing check is enough to catch a seeded bug') },
  canvas: { 'replace-ex': flag('clear the cell in Canvas') },
  demo: { direct: flag('without it, the term is graded in the jail') },
  feedback: { labs: { ...labs, mayBeEmpty: true } },
  grade: {
    labs,
    audience: { ...text('students get their results from `publish`'), choices: ['staff', 'student'] },
    to: text('use `report archive`'),
    before: text('use `report purge`'),
    yes: flag('use `report purge`'),
  },
  handout: {
    labs,
    date: text('with the default date, the same files give the same commit'),
  },
  student: { export: flag('the command always exports') },
} as const;

export const OLD_GRADE_COMMANDS = 'archive, purge (use `report archive` and `report purge`)';

/** Files that `feedback` writes next to `result.json`, with their formats. */
export const OLD_FEEDBACK_FILES = {
  'gradescope.json': 'gradescope',
  'junit.xml': 'junit',
} as const;

/** Parses `handout --date`. */
export function commitDate(value: string): string {
  const time = Date.parse(parseDateOrTime(value).value ?? '');
  if (time > 0) return toUtc(time);
  throw new UsageError(`--date requires a date such as 2027-08-15 or 2027-08-15T12:00:00Z, not "${value}".`);
}

interface GradeArguments {
  readonly submissions: readonly string[];
  readonly private: string | undefined;
  readonly to: string | undefined;
  readonly before: string | undefined;
  readonly yes: boolean | undefined;
}

/** Today's command line for `grade archive` and `grade purge`. Undefined for other uses of `grade`. */
export function movedToReport({
  submissions,
  private: folder,
  to,
  before,
  yes,
}: GradeArguments): string[] | undefined {
  const [first] = submissions;
  const options = formatOptions({ to, before, yes });
  // Release 2 grades a folder with such a name.
  if ((first === 'archive' || first === 'purge') && (options.length > 0 || !existsSync(first)))
    return ['report', ...submissions, ...options, ...formatOptions({ private: folder })];
  if (options.length > 0)
    throw new UsageError('--to requires `archive`; --before and --yes require `purge`.');
  return undefined;
}

function formatOptions(values: Readonly<Record<string, string | boolean | undefined>>): string[] {
  return Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`));
}
