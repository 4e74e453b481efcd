import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readOriginals } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { formatResult } from '../../feedback/formats/index.ts';
import type { Links } from '../../feedback/terminal/finding-text.ts';
import { formatPrints, withoutOutput } from '../../feedback/terminal/prints.ts';
import {
  type ResultOptions,
  resultBody,
  resultHead,
  resultText,
} from '../../feedback/terminal/result-text.ts';
import type { View } from '../../feedback/terminal/watch-screen.ts';
import type { Checked } from '../../judging/check.ts';
import type { Result } from '../../judging/result/schema.ts';
import type { Terminal } from '../../terminal-text.ts';
import { type CheckFlags, commandFor, formatOf } from './check-flags.ts';
import { type NamedFailure, replayArgument } from './failure-names.ts';
import { nextSteps } from './next-steps.ts';
import { namedCheck, printingChecks } from './shown-prints.ts';
import { formatContextOf } from './surroundings.ts';

/** The texts that `--check` and `--replay` show of one result. `ms` is always the time until the points were known. */
export class CheckScreen {
  readonly #lab: Lab;
  readonly #folder: string;
  readonly #flags: CheckFlags;
  readonly #named: NamedFailure | undefined;
  /** The one check that the command names, if it does. */
  readonly #single: string | undefined;

  constructor(lab: Lab, folder: string, flags: CheckFlags, named: NamedFailure | undefined) {
    this.#lab = lab;
    this.#folder = folder;
    this.#flags = flags;
    this.#named = named;
    this.#single = named?.check ?? named?.saved?.check ?? namedCheck(lab, flags.only);
  }

  /** Whether the screen also has the prints of checks that pass. */
  get showsPrints(): boolean {
    return this.#single !== undefined || this.#flags.verbose === true;
  }

  /** The command that repeats a check. `isSaved`: its failure is saved under `name`. */
  again(check: string, isSaved = true, name = check): string {
    const { debug, seed } = this.#flags;
    if (isSaved && !debug)
      return commandFor(this.#lab, this.#flags, `--replay ${replayArgument(name, this.#named)}`);
    return `${commandFor(this.#lab, this.#flags, '--check')} --only ${check}${seed === undefined ? '' : ` --seed ${seed}`}`;
  }

  /** The points and the stages, which can be shown before the failure is explained. Undefined if the screen starts with something else. */
  head(result: Result, ms: number): View | undefined {
    if (formatOf(this.#flags) !== undefined || this.#startsWithPrints) return undefined;
    return (terminal) => resultHead(result, { ...this.#options(ms), terminal });
  }

  /** What follows the head. */
  body({ result, passedBefore }: Checked, ms: number | undefined): View {
    return (terminal) =>
      resultBody(result, { ...this.#options(ms), passedBefore, terminal }) +
      this.#nextSteps(result, terminal);
  }

  whole({ result, passedBefore }: Checked, ms: number | undefined): View {
    const format = formatOf(this.#flags);
    if (format !== undefined) return () => formatResult(result, format, formatContextOf(this.#folder));
    const printing = this.#printingChecks(result);
    return (terminal, maxHeight, links) => {
      const options = { ...this.#options(ms), passedBefore, terminal, maxHeight, links };
      const text = formatPrints(printing, terminal) + resultText(withoutOutput(result, printing), options);
      const rows = (text + this.#nextSteps(result, terminal, links)).split('\n');
      return rows.slice(Math.max(0, rows.length - (maxHeight ?? rows.length))).join('\n');
    };
  }

  /** With `links`, the terminal has no shell. */
  #nextSteps(result: Result, terminal: Terminal, links?: Links): string {
    const text = nextSteps(this.#lab, this.#flags, result, terminal);
    return text && `\n\n${text}${links ? '\nRun these commands in a new terminal.' : ''}`;
  }

  get #startsWithPrints(): boolean {
    return this.showsPrints || (this.#flags.only !== undefined && !this.#flags.watch);
  }

  #printingChecks(result: Result): readonly Result['checks'][number][] {
    if (this.#flags.verbose) return result.checks;
    return this.#startsWithPrints ? printingChecks(result, this.#single) : [];
  }

  #options(ms: number | undefined): Omit<ResultOptions, 'terminal'> {
    const { manifest } = this.#lab;
    const { deep, seed = manifest.seed, verbose, replay, debug, open } = this.#flags;
    return {
      again: (check, isSaved, name) => this.again(check, isSaved, name),
      source: sourceOf(this.#folder, this.#lab),
      example: manifest.example && commandLine(manifest.id, '--example'),
      hasOtherRuns: deep === true || seed !== manifest.seed,
      verbose: verbose || replay !== undefined,
      isReplay: this.#named?.saved !== undefined,
      hasPages: !debug && !open,
      ms,
    };
  }
}

/** Reads the student's files, to show the code of failures. */
export function sourceOf(folder: string, lab: Lab): (path: string) => string | undefined {
  return (path) => {
    const original = readOriginals(lab.manifest).find((given) => given.path === path);
    if (original !== undefined) return original.text;
    const file = join(folder, path);
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  };
}
