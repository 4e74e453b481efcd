import { chownSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Confinement } from 'harness/runtime';
import { confinementOf } from './confinement.ts';
import { NODE_OPTIONS } from './node-options.ts';
import { type Bind, BOX, innerJailPrefix, type Limits, NOBODY, separateUserPrefix } from './recipe.ts';
import { findPrograms, isRoot, type JailOptions, type JailRun, runInJail, runWithoutJail } from './run.ts';
import { makeStage } from './stage.ts';

/** Runs our programs on student code: in a jail, or without one if staff ask for that. Each command opens one sandbox. */
export interface Sandbox {
  readonly kind: 'bubblewrap' | 'none';
  /** The files of this checkout that are visible inside. */
  readonly tree: string;
  /**
   * Runs a program of dist/. `bind` is mounted read-only at `to`. Without a jail, the program gets `from` as
   * its argument instead.
   */
  run(program: JailedRun, options: JailOptions): Promise<JailRun>;
  /** The command that starts a student's process in an inner jail, up to `node`. Undefined without a jail. */
  readonly launcher: readonly string[] | undefined;
  /** For a check whose judges run outside this sandbox. Undefined without a jail. */
  readonly confinement?: Confinement;
  /** The heap of a judge process, on a machine that is too small for the usual one. */
  readonly heapMiB?: number;
  remove(): void;
}

export interface JailedRun {
  readonly program: 'judging' | 'reader' | 'probe' | 'oral-runs' | 'tokens';
  readonly limits: Limits;
  readonly args?: readonly string[];
  readonly bind?: Bind;
  readonly env?: Readonly<Record<string, string>>;
}

/** Thrown if this machine can't run a jail. */
export class NoJail extends Error {
  override readonly name = 'NoJail';
  /** Programs that aren't installed. */
  readonly missing: readonly string[];

  constructor(message: string, missing: readonly string[] = []) {
    super(message);
    this.missing = missing;
  }
}

/** Node's arguments for a program. `tree` is the path at which the program sees the staged files. */
function nodeArguments(tree: string, program: JailedRun['program']): string[] {
  return [...NODE_OPTIONS, `${tree}/dist/${program}.mjs`];
}

/** Opens a sandbox with bubblewrap. Throws `NoJail` if a program is missing. `openSandbox` also checks that the jail works. */
export function openJail(): Sandbox {
  if (process.platform !== 'linux') throw new NoJail('The jail uses bubblewrap, which requires Linux.');
  const programs = findPrograms();
  if ('missing' in programs)
    throw new NoJail(`The jail requires ${programs.missing.join(', ')}.`, programs.missing);
  const stage = makeStage(true);
  return {
    kind: 'bubblewrap',
    tree: stage.tree,
    launcher: innerJailPrefix(programs),
    confinement: confinementOf(programs, stage),
    run: ({ program, limits, args = [], bind, env = {} }, options) =>
      runInJail(
        { programs, asNobody: isRoot(), tree: stage.tree, modules: stage.modules, bind, limits, env },
        [stage.node, ...nodeArguments(BOX, program), ...args],
        options,
      ),
    remove: stage.remove,
  };
}

/** Runs the same programs without a jail. Their results are unofficial. `asNobody` requires root on Linux. */
export function openWithoutJail({ asNobody = false }: { readonly asNobody?: boolean } = {}): Sandbox {
  const stage = makeStage(false, asNobody);
  return {
    kind: 'none',
    tree: stage.tree,
    launcher: undefined,
    run: async ({ program, limits, args = [], bind, env }, options) => {
      const plain = args.map((arg) => (arg === bind?.to ? bind.from : arg));
      // Replaces the jail's own /tmp, which disappears when the jail ends.
      const scratch = mkdtempSync(join(stage.tree, 'tmp-'));
      if (asNobody) chownSync(scratch, NOBODY, NOBODY);
      const node = asNobody ? [...separateUserPrefix(limits), stage.node] : [process.execPath];
      const command = [...node, ...nodeArguments(stage.tree, program), ...plain];
      const run = await runWithoutJail(command, scratch, options, env);
      rmSync(scratch, { recursive: true, force: true });
      return run;
    },
    remove: stage.remove,
  };
}
