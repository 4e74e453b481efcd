import { randomBytes, randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { readJson, writeJson } from '../../../../files/json.ts';
import { hasCurrentFormat } from '../../folder/folder-format.ts';
import { changeFolder } from './change.ts';

const Seed = z
  .int()
  .min(0)
  .max(2 ** 31 - 1);

/** With the public seed, random checks have two seeds, so that grading takes at most twice as long as `--check`. */
const SECRET_SEEDS = 1;

/** The key for pseudonyms. A seed would be too short: with the list of logins, it could be found by brute force. */
const Key = z.string().regex(/^[0-9a-f]{64}$/, { error: 'must have 64 hexadecimal digits' });
const KEY_BYTES = 32;

const SeedsFile = z
  .object({ pseudonyms: Key.optional() })
  .catchall(z.array(Seed).min(1))
  .refine((file) => Object.keys(file).every((name) => /^(lab[1-9]\d{0,2}|pseudonyms)$/.test(name)), {
    error: 'has an unknown field; only lab ids such as "lab1" and "pseudonyms" are allowed',
  });

export type LabSeeds = Readonly<Record<string, readonly number[]>>;

/** The contents of seeds.json: seeds by lab, and the key for pseudonyms under `pseudonyms`. */
interface Secrets {
  readonly seeds: LabSeeds;
  readonly pseudonymKey?: string | undefined;
}

function drawKey(): string {
  return randomBytes(KEY_BYTES).toString('hex');
}

/** Reads seeds.json. Throws `UsageError` if it is invalid. */
export function readSecrets(privateFolder: string): Secrets {
  // Throws for the folder of a newer release.
  hasCurrentFormat(privateFolder);
  const path = join(privateFolder, 'seeds.json');
  if (!existsSync(path)) return { seeds: {} };
  const { pseudonyms, ...seeds } = readJson(path, SeedsFile, {
    advice: 'Restore the file from a backup: with new seeds, all submissions must be graded again.',
  });
  return { seeds, pseudonymKey: pseudonyms };
}

/**
 * Returns the secret seeds. Missing seeds of `labs`, and the key for pseudonyms, are drawn once and written
 * to seeds.json, so that all submissions and regrades use the same ones.
 */
export function drawSeeds(
  privateFolder: string,
  labs: readonly string[],
  { withKey = true }: { readonly withKey?: boolean } = {},
): LabSeeds {
  const known = readSecrets(privateFolder);
  const missing = labs.filter((lab) => known.seeds[lab] === undefined);
  if (missing.length === 0 && (!withKey || known.pseudonymKey !== undefined)) return known.seeds;
  return changeFolder(privateFolder, () => {
    // Keep seeds that another process has drawn in the meantime.
    const { seeds: old, pseudonymKey = withKey ? drawKey() : undefined } = readSecrets(privateFolder);
    const drawn = missing
      .filter((lab) => old[lab] === undefined)
      .map((lab) => [lab, Array.from({ length: SECRET_SEEDS }, () => randomInt(2 ** 31 - 1))]);
    const seeds: LabSeeds = { ...old, ...Object.fromEntries(drawn) };
    writeJson(join(privateFolder, 'seeds.json'), { ...seeds, pseudonyms: pseudonymKey });
    return seeds;
  });
}
