/** Options that several commands have. */
import { execFileSync } from 'node:child_process';
import { parseLabs } from '../../course/parse-labs.ts';
import { UsageError } from '../../usage-error.ts';
import { text } from './command.ts';

export const PRIVATE = text('The private folder');
/** Read it with `labId`. */
export const LAB = text('The lab, such as 3');
/** Read it with `labIds`. */
export const LABS = text('The labs, such as 3 or 1,2');
export const SANDBOX = {
  choices: ['bubblewrap', 'none'] as const,
  default: 'bubblewrap' as const,
  describe: 'The jail for student code; scores without one are unofficial',
};
export const ORGANIZATION = {
  org: text('The GitHub organization (default: that of the last command)'),
  names: text('How repositories are named (default: {lab}-{owner})'),
};
export const CANVAS = text('The address of the course in Canvas, which the term remembers');
export const DOWNLOAD = {
  from: text(
    'Instead of GitHub: a folder with one subfolder or zip for each student or group, named by login, student id or group; or a download of Canvas or Moodle',
  ),
  times: {
    ...text(
      "When the work came: a table with login and submittedAt, or Moodle's grading worksheet. You are asked whether a folder's other work was on time",
    ),
    needs: ['from'],
  },
  downloaded: {
    ...text(
      'When the download was made: a time, or now. A terminal asks for it, and a plain folder is taken as of now',
    ),
    needs: ['from'],
  },
} as const;
export const BY = text('Who made the decision (default: your name in git)');

/** The ids of the labs in `--lab`, such as `lab3`. */
export function labIds(given: string): string[] {
  return parseLabs(given).map((number) => `lab${number}`);
}

/** The id of the lab in `--lab`, for commands that take only one. */
export function labId(given: string): string {
  const [id, ...others] = labIds(given);
  if (id === undefined || others.length > 0)
    throw new UsageError(`--lab accepts only one lab here, not "${given}".`);
  return id;
}

/** The name in `--by`, or the user's name in git, or else `otherwise`. */
export function nameOf(by: string | undefined, otherwise?: string): string {
  if (by !== undefined) return by;
  try {
    const name = execFileSync('git', ['config', 'user.name'], { encoding: 'utf8' }).trim();
    if (name !== '') return name;
  } catch {}
  if (otherwise !== undefined) return otherwise;
  throw new UsageError('--by requires your name, because git has no user.name.');
}

export const COLUMN = {
  type: 'string',
  array: true,
  describe: 'The column of a lab, such as lab3="Lab 3 (123)"; labs="…" for the lab grade',
} as const;

/** For options that name a column as `lab3` or `lab3=…`: accepts `3` too. A bare number stays as it is if it may be a value. */
export function withLabIds(given: readonly string[] | undefined, isValue = false): string[] | undefined {
  return given?.map((one) => one.replace(isValue ? /^\d+=/ : /^\d+(=|$)/, 'lab$&'));
}
