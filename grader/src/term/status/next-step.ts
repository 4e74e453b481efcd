import { commandLine } from '../../course/command-line.ts';
import { localTime } from '../../course/policy/dates.ts';
import { quote, separator } from '../../course/shell-text.ts';
import { toUtc } from '../../files/times.ts';
import type { GivenOptions } from '../gradebook/remedies/command.ts';

/** The most urgent first. `update` is what `deadline` does by itself, and `enter` stands for marks, approvals and exams. */
const KINDS = ['update', 'decide', 'download', 'wait', 'enter', 'done'] as const;

export interface NextStep {
  readonly kind: (typeof KINDS)[number];
  readonly text: string;
  /** Alternatives, each as a command and its arguments. */
  readonly commands: readonly (readonly [name: string, args?: string])[];
  /** For `wait`: until when, in milliseconds. */
  readonly at?: number;
}

export function update(text: string): NextStep {
  return { kind: 'update', text, commands: [['deadline']] };
}

export function wait(text: string, at: number): NextStep {
  return { ...update(text), kind: 'wait', at };
}

export function decision(text: string): NextStep {
  return { kind: 'decide', text, commands: [['report', '--serve']] };
}

export function byUrgency(a: NextStep, b: NextStep): number {
  return KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || (a.at ?? 0) - (b.at ?? 0);
}

export function formatMoment(at: number, timeZone: string): string {
  return localTime(toUtc(at), timeZone);
}

export function headlineOf({ kind, text, at }: NextStep, timeZone: string): string {
  if (kind === 'done') return text;
  return at === undefined ? `Next: ${text}` : `Next, after ${formatMoment(at, timeZone)}:`;
}

export function commandsOf({ commands }: NextStep, given: GivenOptions = {}): string[] {
  const options = (['by', 'private'] as const).flatMap((name) =>
    given[name] === undefined ? [] : `--${name} ${quote(given[name])}`,
  );
  return commands.map(([name, ...args]) => commandLine(name, [...args, ...options].join(' '), separator()));
}
