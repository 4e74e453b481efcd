import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { anyVersion } from '../../files/formats/versions.ts';
import { parseValidJson, readJson } from '../../files/json.ts';
import { readInput } from '../../files/limits.ts';
import { listFiles } from '../../files/list.ts';

const PushEvent = z.looseObject({ before: z.string().regex(/^[0-9a-f]{40}([0-9a-f]{24})?$/) });
const Manifest = z.looseObject({ files: z.record(z.string(), z.string()) });

/** The labs to check. */
export interface ChosenLabs {
  readonly labs: readonly Lab[];
  /** Describes the choice: `Labs changed since 1234567`. */
  readonly title: string;
}

/**
 * Finds the labs that a push changed since the previous commit, which the file `eventPath` contains. After
 * the first push of a branch or a force push, there is no such commit: then finds the labs that differ from
 * the starter code.
 */
export function changedLabs(root: string, all: readonly Lab[], eventPath: string | undefined): ChosenLabs {
  const before = commitBefore(eventPath);
  const changed = before === undefined ? undefined : changedSince(root, before);
  if (changed !== undefined) {
    const labs = all.filter((lab) => changed.some((path) => path.startsWith(`${folderOf(lab)}/`)));
    return { labs, title: `Labs changed since ${before?.slice(0, 12)}` };
  }
  return {
    labs: all.filter((lab) => differsFromStarterCode(root, lab)),
    title: 'Labs that differ from the starter code',
  };
}

function folderOf(lab: Lab): string {
  return `skeletons/${lab.manifest.folder}`;
}

function commitBefore(eventPath: string | undefined): string | undefined {
  if (eventPath === undefined || !existsSync(eventPath)) return undefined;
  const before = parseValidJson(readInput(eventPath, 'log').toString('utf8'), PushEvent)?.before ?? '';
  return /^0*$/.test(before) ? undefined : before;
}

/** The files that differ between a commit and HEAD. Undefined if the commit is missing or not an ancestor of HEAD. */
function changedSince(root: string, before: string): string[] | undefined {
  const run = (...args: string[]) =>
    spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });
  if (run('merge-base', '--is-ancestor', before, 'HEAD').status !== 0) return undefined;
  const { status, stdout } = run('diff', '--name-only', '-z', '--no-renames', before, 'HEAD');
  return status === 0 ? stdout.split('\0') : undefined;
}

function differsFromStarterCode(root: string, lab: Lab): boolean {
  const path = join(root, 'handout.json');
  if (!existsSync(path)) return true;
  const { files } = readJson(path, anyVersion('lab-handout/1', Manifest));
  const under = folderOf(lab);
  const present = listFiles(join(root, under)).map((file) => `${under}/${file}`);
  const known = Object.keys(files).filter((file) => file.startsWith(`${under}/`));
  const hash = (file: string) =>
    createHash('sha256')
      .update(readFileSync(join(root, file)))
      .digest('hex');
  return known.some((file) => !present.includes(file)) || present.some((file) => files[file] !== hash(file));
}
