import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { quote, separator } from '../../course/shell-text.ts';
import type { FORMATS } from '../../feedback/formats/index.ts';

/** The options of `--check` and `--replay`, as the student typed them. `lab.ts` describes each. */
export interface CheckFlags {
  readonly only?: string | undefined;
  readonly runs?: number | undefined;
  readonly seed?: number | undefined;
  readonly deep?: boolean | undefined;
  readonly replay?: string | undefined;
  readonly watch?: boolean;
  readonly open?: boolean;
  readonly verbose?: boolean;
  readonly debug?: boolean;
  readonly json?: boolean;
  readonly format?: (typeof FORMATS)[number] | undefined;
  readonly impl?: string | undefined;
  readonly solution?: boolean;
  readonly own?: string | undefined;
}

export function formatOf({ json, format }: CheckFlags): CheckFlags['format'] {
  return json ? 'json' : format;
}

/** A command like the current one, without options for other seeds or single checks. */
export function commandFor(lab: Lab, flags: CheckFlags, mode: string): string {
  const impl = flags.solution
    ? ' --solution'
    : flags.impl === undefined
      ? ''
      : ` --impl ${quote(flags.impl)}`;
  const own =
    flags.own === undefined
      ? ''
      : ` --own-${lab.manifest.builtOn?.lab}${flags.own && ` ${quote(flags.own)}`}`;
  return commandLine(lab.manifest.id, `${mode}${impl}${own}`, separator());
}
