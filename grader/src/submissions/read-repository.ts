import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Lab } from '../course/catalogue.ts';
import { permissionAdvice, unreadablePartOf } from '../jail/permissions.ts';
import { READING_LIMITS } from '../jail/recipe.ts';
import { formatEnding } from '../jail/run.ts';
import type { Sandbox } from '../jail/sandbox.ts';
import { plainText } from '../plain-text.ts';
import type { AssignmentFiles } from './assignment-files.ts';
import type { GitHistory } from './history-records.ts';
import { blobIds, type Overlay, overlay, wantedOf } from './overlay.ts';
import { ReadingRecord } from './reading-records.ts';
import { type Entry, UnavailableSubmission, UnreadableSubmission } from './selection.ts';

/** A submission: for each lab the files to grade, or why they can't be read. */
export interface ReadSubmission {
  /** Absent for a plain folder. */
  readonly commit?: string;
  readonly labs: ReadonlyMap<string, Overlay | UnreadableSubmission>;
  /** If it was requested. */
  readonly history?: GitHistory | undefined;
}

const WALL_MS = 120_000;
/** Finding the authors of moved lines can take a minute for each file. */
const HISTORY_WALL_MS = 1_200_000;
const SOURCE = '/src';

/**
 * Reads the student's files of `labs` from a git repository or bundle at `revision`, with git in the sandbox. Throws `UnreadableSubmission` if
 * git can't read it or the commit is missing.
 */
export async function readRepository(
  sandbox: Sandbox,
  path: string,
  revision: string,
  labs: readonly Lab[],
  withHistory = false,
): Promise<ReadSubmission> {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) {
    throw new UnavailableSubmission(`No such repository or bundle: ${plainText(path)}`);
  }
  const unreadable = sandbox.kind === 'none' ? undefined : unreadablePartOf(path);
  if (unreadable !== undefined) {
    throw new UnavailableSubmission(
      plainText(`The jail can't read ${unreadable}. ${permissionAdvice(resolve(path))}`),
    );
  }
  let commit: string | undefined;
  let entries: readonly Entry[] = [];
  let truncated = false;
  let assignment: AssignmentFiles | undefined;
  let history: GitHistory | undefined;
  let refused: Extract<ReadingRecord, { type: 'refused' }> | undefined;
  let done = false;
  const blobs = new Map<string, Buffer>();
  const wallMs = withHistory ? HISTORY_WALL_MS : WALL_MS;
  const run = await sandbox.run(
    {
      program: 'reader',
      limits: READING_LIMITS,
      args: [SOURCE],
      bind: { from: resolve(path), to: SOURCE, isFolder: stat.isDirectory() },
    },
    {
      input: JSON.stringify({
        revision,
        withHistory,
        labs: labs.map(wantedOf),
      }),
      wallMs,
      silenceMs: wallMs,
      onRecord: (line) => {
        const record = ReadingRecord.safeParse(line).data;
        if (record?.type === 'commit') commit ??= record.commit;
        else if (record?.type === 'listing') ({ entries, truncated } = record);
        else if (record?.type === 'assignment') assignment = record;
        else if (record?.type === 'history') history = record.history;
        else if (record?.type === 'blob') {
          const content = Buffer.from(record.base64, 'base64');
          // The id in the commit proves the content.
          if (blobIds(content).includes(record.id)) blobs.set(record.id, content);
        } else if (record?.type === 'refused') refused ??= record;
        else if (record?.type === 'done') done = true;
      },
    },
  );
  if (refused !== undefined) {
    throw new (refused.isInvalid ? UnreadableSubmission : UnavailableSubmission)(
      `The submission can't be read: ${plainText(refused.why.replaceAll(SOURCE, 'the repository')).slice(0, 600)}`,
    );
  }
  if (!done || commit === undefined) {
    throw new UnavailableSubmission(
      `The submission can't be read: ${plainText(formatEnding(run)).slice(0, 300)}`,
    );
  }
  const read = ({ id, path: name }: Entry) => {
    const content = blobs.get(id);
    if (content === undefined)
      throw new UnavailableSubmission(`The content of ${plainText(name)} is missing.`);
    return content;
  };
  return {
    commit,
    history,
    labs: new Map(
      labs.map((lab) => [
        lab.manifest.id,
        attempt(() => overlay(entries, lab, read, { truncated, assignment })),
      ]),
    ),
  };
}

/** Returns an `UnreadableSubmission` instead of throwing it. */
export function attempt(make: () => Overlay): Overlay | UnreadableSubmission {
  try {
    return make();
  } catch (error) {
    if (error instanceof UnreadableSubmission) return error;
    throw error;
  }
}
