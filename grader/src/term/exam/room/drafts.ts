/** What an examiner has entered during an exam. It is saved after each change. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../../files/hash.ts';
import { writeJson } from '../../../files/json.ts';
import { changeFolder } from '../../gradebook/tables/change.ts';
import { type Draft, draftFolder, readDraftFile, SCHEMA } from '../saved-drafts.ts';
import type { Examinee } from './queue.ts';

export const BLANK = { seconds: 0, answers: {}, note: '', comment: '', outcome: '' } as const;

/** One examiner's exam of one student. */
export interface Sitting {
  /** The private folder. */
  readonly folder: string;
  readonly by: string;
  readonly examinee: Examinee;
}

export function readDraft(sitting: Sitting): Draft {
  const known = sitting.examinee.attempts.map(({ id }) => id);
  const file = fileOf(sitting);
  const saved = existsSync(file) ? readDraftFile(file) : undefined;
  if (saved !== undefined && !known.includes(saved.recordedAs ?? '')) return saved;
  return { schema: SCHEMA, by: sitting.by, known, ...BLANK };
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
