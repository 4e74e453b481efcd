/** Turns the options of `--check` and `--replay` into the purpose of a check. */
import { createServer } from 'node:net';
import { resolve } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { readOwnLab } from '../../judging/load/own-lab.ts';
import type { Asked, Purpose } from '../../judging/plan/purpose.ts';
import type { SavedFailure } from '../../judging/result/failure-record.ts';
import { type CheckFlags, formatOf } from './check-flags.ts';
import type { NamedFailure } from './failure-names.ts';

/** The default port of the Node inspector. */
const DEBUG_PORT = 9229;

/** What the command has found out, beside its options. */
interface Known {
  /** What the name after `--replay` stands for. */
  readonly named: NamedFailure | undefined;
  readonly showsPrints: boolean;
  /** The failure that `--watch` repeats before all checks. */
  readonly first: SavedFailure | undefined;
}

export async function purposeOf(lab: Lab, folder: string, flags: CheckFlags, known: Known): Promise<Purpose> {
  const asked = await askedFor(lab, folder, flags, known);
  return flags.debug ? { type: 'debugger', address: `127.0.0.1:${await debugPort()}`, of: asked } : asked;
}

async function askedFor(
  lab: Lab,
  folder: string,
  flags: CheckFlags,
  { named, showsPrints, first }: Known,
): Promise<Asked> {
  const own =
    flags.own === undefined
      ? undefined
      : await readOwnLab(lab, folder, flags.own === '' ? undefined : resolve(flags.own));
  const choices = { own, showsPrints, shrinksAll: flags.verbose || formatOf(flags) !== undefined };
  if (named?.saved !== undefined) return { type: 'replay', failure: named.saved, ...choices };
  if (named !== undefined) return { type: 'find', check: named.check, ...choices };
  const { only, seed, runs, deep } = flags;
  return { type: 'check', only, seed, freshSeedCount: runs, isDeep: deep, first, ...choices };
}

/** The default inspector port if it is free, otherwise 0, so that Node picks a port and prints it. */
function debugPort(): Promise<number> {
  return new Promise((done) => {
    const server = createServer();
    server.once('error', () => done(0));
    server.listen(DEBUG_PORT, '127.0.0.1', () => server.close(() => done(DEBUG_PORT)));
  });
}
