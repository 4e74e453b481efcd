/** What an examiner has entered during an exam. It is saved after each change. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { HINTS } from '../../../feedback/questions/question.ts';
import { anyVersion } from '../../../files/formats/versions.ts';
import { sha256 } from '../../../files/hash.ts';
import { readJson, writeJson } from '../../../files/json.ts';
import { childrenOf } from '../../gradebook/actions/archive.ts';
import { MARKS } from '../../gradebook/tables/attempts.ts';
import { changeFolder } from '../../gradebook/tables/change.ts';
import type { Examinee } from './queue.ts';

const SCHEMA = 'oral-draft/5';

const Answer = z.object({
  /** As the record names the question, which may be gone by then. */
  topic: z.string(),
  mark: z.enum(MARKS).optional(),
  hints: z.array(z.enum(HINTS)).readonly(),
  /** The last repair, and what came of it. */
  repair: z.object({ line: z.string(), verdict: z.string(), isRight: z.boolean().optional() }).optional(),
});
export type Answer = z.infer<typeof Answer>;

const Draft = z.object({
  schema: z.literal(SCHEMA),
  by: z.string(),
  /** The ids of the attempts that were recorded when it began. */
  known: z.array(z.string()).readonly(),
  /** The id of its attempt. If that is undone, the draft is back. */
  recordedAs: z.string().optional(),
  seconds: z.number(),
  /** By the id of the question. */
  answers: z.record(z.string(), Answer),
  note: z.string(),
  comment: z.string(),
  outcome: z.string(),
});
export type Draft = z.infer<typeof Draft>;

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
  const saved = existsSync(file) ? readFile(file) : undefined;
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

/** The drafts of all examiners about a student. */
export function draftsOf(folder: string, login: string): readonly Draft[] {
  const own = folderOf(folder, login);
  return childrenOf(own).flatMap((name) => (name.endsWith('.json') ? readFile(join(own, name)) : []));
}

function readFile(file: string): Draft {
  return readJson(file, anyVersion(SCHEMA, Draft), {
    advice: 'Move it out of this folder to start the exam again.',
  });
}

function folderOf(folder: string, login: string): string {
  return join(folder, 'oral', 'drafts', login);
}

/** Git never has to merge the drafts of two examiners. */
function fileOf({ folder, by, examinee }: Sitting): string {
  return join(folderOf(folder, examinee.entry.student.login), `${sha256(by).slice(0, 12)}.json`);
}
