/**
 * What an examiner has entered during an exam. It is saved after each change.
 *
 * A draft belongs to one attempt, and ends with its own outcome. If a colleague records one first, it stays until its examiner records it as
 * another attempt, or starts a new one. The next draft keeps a draft that has ended either way, and it is back if that outcome is undone.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../../files/hash.ts';
import { writeJson } from '../../../files/json.ts';
import { UsageError } from '../../../usage-error.ts';
import { changeFolder } from '../../gradebook/gradebook.ts';
import { type Draft, draftFolder, isBegun, readDraftFile, restored, SCHEMA } from '../saved-drafts.ts';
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
  /** The entries of the draft that the examiner's page was loaded with, or has made. A program has no page. */
  readonly seen?: Entries | undefined;
}

/** What a draft adds to the record: the note, the comment, and each question's mark, hints and repaired line by its id. None is empty. */
export type Entries = Map<string, string>;

export const UNSEEN = 'This exam was changed in another tab. Reload this page: your text stays.';

export function entriesOf({ note, comment, answers }: Draft): Entries {
  const marks = Object.entries(answers).map(
    ([id, { mark = '', hints, repair }]) => [id, mark + hints.join() + (repair?.line ?? '')] as const,
  );
  return new Map(
    [['note', note] as const, ['comment', comment] as const, ...marks].filter(([, text]) => text),
  );
}

/** The names of the entries that differ. */
export function differences(a: Entries, b: Entries): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name));
}

/** Whether the page hasn't seen one of these entries of the draft. By default, all. */
export function hasUnseen({ seen }: Sitting, draft: Draft, names?: readonly string[]): boolean {
  return (
    seen !== undefined && differences(seen, entriesOf(draft)).some((name) => names?.includes(name) ?? true)
  );
}

export function requireSeen(sitting: Sitting, draft: Draft, names?: readonly string[]): void {
  if (hasUnseen(sitting, draft, names)) throw new UsageError(`Not saved. ${UNSEEN}`);
}

export function readDraft(sitting: Sitting): Draft {
  const known = sitting.examinee.attempts.map(({ id }) => id);
  const file = fileOf(sitting);
  const saved = existsSync(file) ? readDraftFile(file) : undefined;
  const blank: Draft = { schema: SCHEMA, by: sitting.by, known, ...BLANK };
  if (saved === undefined) return blank;
  const { overtaken = [], ...last } = saved;
  if (known.includes(last.recordedAs ?? '')) return { ...blank, overtaken: [...overtaken, last] };
  if (isBegun(saved) || !isOvertaken(saved, sitting)) return restored(saved, sitting.examinee.attempts);
  return { ...blank, overtaken };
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
