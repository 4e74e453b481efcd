import { join } from 'node:path';
import * as z from 'zod';
import { HINTS, type Question } from '../../feedback/questions/question.ts';
import { upgradeDraft } from '../../files/formats/draft.ts';
import { anyVersion } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { readJson } from '../../files/json.ts';
import {
  type Attempt,
  adjustmentsOf,
  attemptsIn,
  type Book,
  childrenOf,
  JudgedRepair,
  MARKS,
} from '../gradebook/gradebook.ts';

export const SCHEMA = 'oral-draft/8';

const Answer = z.object({
  /** As the record names the question, which may be gone by then. */
  topic: z.string(),
  mark: z.enum(MARKS).optional(),
  hints: z.array(z.enum(HINTS)).readonly(),
  repair: JudgedRepair.optional(),
});
export type Answer = z.infer<typeof Answer>;

const SingleDraft = z.object({
  schema: z.literal(SCHEMA),
  by: z.string(),
  /** The ids of the attempts that were recorded when it began. */
  known: z.array(z.string()).readonly(),
  /** The id of its attempt. If that is undone, the draft is back. */
  recordedAs: z.string().optional(),
  /** Its outcome was not recorded, because another one came first. */
  isRefused: z.literal(true).optional(),
  seconds: z.number(),
  /** By the id of the question. */
  answers: z.record(z.string(), Answer),
  note: z.string(),
  comment: z.string(),
  outcome: z.string(),
});

const Draft = SingleDraft.extend({
  /** Earlier drafts that an outcome ended, their own or a colleague's, the oldest first. That outcome may yet be undone. */
  overtaken: z.array(SingleDraft).readonly().optional(),
});
export type Draft = z.infer<typeof Draft>;

export function questionId(lab: string, { question, given, change }: Question): string {
  return sha256(JSON.stringify([lab, question, given, change])).slice(0, 12);
}

/** The drafts of all examiners about a student. */
export function draftsOf(folder: string, login: string): readonly Draft[] {
  const own = draftFolder(folder, login);
  return childrenOf(own).flatMap((name) => (name.endsWith('.json') ? readDraftFile(join(own, name)) : []));
}

export function readDraftFile(file: string): Draft {
  return readJson(file, z.preprocess(upgradeDraft, anyVersion(SCHEMA, Draft)), {
    advice: 'Move it out of this folder to start the exam again.',
  });
}

export function draftFolder(folder: string, login: string): string {
  return join(folder, 'oral', 'drafts', login);
}

/** A look at the code only starts the clock. */
export function isBegun({ answers, note, comment, outcome }: Draft): boolean {
  return Object.keys(answers).length > 0 || note + comment + outcome !== '';
}

/** Takes back each overtaken draft that no outcome ends any more. Texts are joined, and of two marks the later one counts. */
export function restored({ overtaken = [], ...draft }: Draft, attempts: readonly Attempt[]): Draft {
  const back = overtaken.filter((one) => isCurrent(one, attempts));
  return { ...back.reduceRight(joined, draft), overtaken: overtaken.filter((one) => !back.includes(one)) };
}

function joined(later: Draft, earlier: Draft): Draft {
  const answers = { ...earlier.answers };
  for (const [id, answer] of Object.entries(later.answers)) {
    const hints = [...new Set([...(answers[id]?.hints ?? []), ...answer.hints])];
    answers[id] = { ...answers[id], ...answer, hints };
  }
  return {
    ...later,
    answers,
    seconds: earlier.seconds + later.seconds,
    note: [earlier.note, later.note].filter(Boolean).join('\n'),
    comment: [earlier.comment, later.comment].filter(Boolean).join('\n'),
    outcome: later.outcome || earlier.outcome,
  };
}

/** The drafts of an attempt of this student that has begun, and has no outcome yet. */
export function openDrafts(book: Book, login: string): readonly Draft[] {
  return unfinishedDrafts(book, login).filter(
    (draft) => isBegun(draft) && isCurrent(draft, examsOf(book, login)),
  );
}

/** The drafts whose outcome can still be recorded. */
export function unfinishedDrafts(book: Book, login: string): readonly Draft[] {
  const attempts = examsOf(book, login);
  return draftsOf(book.folder, login)
    .map((draft) => restored(draft, attempts))
    .filter((draft) => draft.isRefused || isCurrent(draft, attempts));
}

/** Whether no outcome was recorded since the draft began. */
function isCurrent({ known }: Draft, attempts: readonly Attempt[]): boolean {
  return attempts.every(({ id }) => known.includes(id));
}

function examsOf(book: Book, login: string): readonly Attempt[] {
  return attemptsIn(adjustmentsOf(book, login)).filter(({ isOral }) => isOral);
}
