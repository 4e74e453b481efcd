import { Temporal } from 'temporal-polyfill';
import { commandLine } from '../../course/command-line.ts';
import { formatClock, formatDate, localTime } from '../../course/policy/dates.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { quote, separator } from '../../course/shell-text.ts';
import { toUtc } from '../../files/times.ts';
import type { GivenOptions } from '../gradebook/gradebook.ts';
import type { Kind, Step } from './step.ts';

/** Steps as staff read them. */
export interface NextStep {
  readonly steps: readonly Step[];
  readonly kind: Kind;
  readonly text: string;
  /** Alternatives, each as a command and its arguments. One that can fail a student says when it is right. */
  readonly commands: readonly (readonly [name: string, args?: string, when?: string])[];
  /** For `wait`: until when, in milliseconds. */
  readonly at?: number | undefined;
  /** For `wait`: why it ends so soon. */
  readonly because?: string | undefined;
}

export function inZone(at: number, timeZone: string): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone);
}

/** The last millisecond of the local day of `at`, or of that many `days` later. */
export function endOfDay(at: number, timeZone: string, days = 0): number {
  const day = inZone(at, timeZone).toPlainDate();
  return day.add({ days: days + 1 }).toZonedDateTime(timeZone).epochMilliseconds - 1;
}

export function formatMoment(at: number, timeZone: string): string {
  return localTime(toUtc(at), timeZone);
}

/** `Wed 28 January`. */
export function formatDay(at: number, timeZone: string): string {
  return formatDate(inZone(at, timeZone));
}

/** When the time after `at` begins: `on Wed 28 January`, or `after Tue 27 January 12:00`. */
export function formatAfter(at: number, timeZone: string): string {
  return at === endOfDay(at, timeZone)
    ? `on ${formatDay(at + 1, timeZone)}`
    : `after ${formatDay(at, timeZone)} ${formatClock(inZone(at, timeZone))}`;
}

/** A page may be read on any day, so it passes no `now`, and never says "tomorrow". */
export function headlineOf({ kind, text, at, because }: NextStep, timeZone: string, now?: number): string {
  if (kind === 'done') return text;
  if (at === undefined) return `Next: ${text}`;
  const when = now !== undefined && at === endOfDay(now, timeZone) ? 'tomorrow' : formatAfter(at, timeZone);
  return `Next, ${when}${because === undefined ? '' : `, because ${because}`}:`;
}

/** All other commands of a step take both options. */
const OPTIONS: Readonly<Record<string, readonly ('by' | 'private')[]>> = {
  handout: ['private'],
  repositories: ['private'],
  oral: ['private'],
};

export function commandsOf({ commands }: NextStep, given: GivenOptions = {}): string[] {
  return commands.map(([name, args]) => {
    const options = (OPTIONS[name] ?? (['by', 'private'] as const)).flatMap((option) =>
      given[option] === undefined ? [] : `--${option} ${quote(given[option])}`,
    );
    return commandLine(name, [args ?? [], options].flat().join(' '), separator());
  });
}

export interface StepLine {
  readonly text: string;
  readonly isCommand: boolean;
}

/** The commands, each after its condition, if that is a new one. */
export function linesOf(step: NextStep, given: GivenOptions = {}): StepLine[] {
  return commandsOf(step, given).flatMap((text, index) => {
    const when = step.commands[index]?.[2];
    const isNew = when !== undefined && when !== step.commands[index - 1]?.[2];
    return [...(isNew ? [{ text: `${when}:`, isCommand: false }] : []), { text, isCommand: true }];
  });
}

const MAX_NAMES = 8;

export function someNames(names: readonly string[]): string {
  return `${names.slice(0, MAX_NAMES).join(', ')}${names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : ''}`;
}

/** `Lab 3`, or `Labs 3, 4`. */
export function labNames(labs: readonly { readonly lab: string }[]): string {
  return `Lab${labs.length === 1 ? '' : 's'} ${labs.map(({ lab }) => labNumber(lab)).join(', ')}`;
}
