/**
 * What an examiner has entered during an exam. It is saved after each change.
 *
 * A draft belongs to one attempt, and ends when any examiner records an outcome. But if its own outcome was refused for that reason, it
 * stays until its examiner records or discards it. Otherwise the next draft keeps it, and it is back if that outcome is undone.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../../files/hash.ts';
import { writeJson } from '../../../files/json.ts';
import { changeFolder } from '../../gradebook/tables/change.ts';
import { type Draft, draftFolder, readDraftFile, restored, SCHEMA } from '../saved-drafts.ts';
import type { Examinee } from './queue.ts';

export const BLANK = { seconds: 0, answers: {}, note: '', comment: '', outcome: '' } as const;

/** One examiner's exam of one student. */
export interface Sitting {
  /** The private folder. */
  readonly folder: string;
  readonly by: string;
  readonly examinee: Examinee;
  /** The ids of the attempts that the examiner's page shows. By default, all. */
  readonly shown?: readonly string[];
}

export function readDraft(sitting: Sitting): Draft {
  const known = sitting.examinee.attempts.map(({ id }) => id);
  const file = fileOf(sitting);
  const saved = existsSync(file) ? readDraftFile(file) : undefined;
  const blank: Draft = { schema: SCHEMA, by: sitting.by, known, ...BLANK };
  if (saved === undefined || known.includes(saved.recordedAs ?? '')) return blank;
  if (saved.isRefused || !isOvertaken(saved, sitting)) return restored(saved, sitting.examinee.attempts);
  const { overtaken = [], ...ended } = saved;
  return { ...blank, overtaken: [...overtaken, ended] };
}

/** Whether the examiner's page shows an outcome that was recorded after the draft began. */
export function isOvertaken({ known }: Draft, { examinee, shown }: Sitting): boolean {
  return examinee.attempts.some(({ id }) => !known.includes(id) && (shown?.includes(id) ?? true));
}

/** Starts from the file, which another tab may have changed. */
export function changeDraft(sitting: Sitting, change: (draft: Draft) => Partial<Draft>): Draft {
  return changeFolder(sitting.folder, () => {
    const old = readDraft(sitting);
    const draft = { ...old, ...change(old) };
    writeJson(fileOf(sitting), draft);
    return draft;
  });
}

/** Git never has to merge the drafts of two examiners. */
function fileOf({ folder, by, examinee }: Sitting): string {
  return join(draftFolder(folder, examinee.entry.student.login), `${sha256(by).slice(0, 12)}.json`);
}
