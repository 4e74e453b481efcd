/** Counts what a class is asked, so that the next student gets the questions that the fewest could tell them about. */

import type { Question } from '../../feedback/questions/question.ts';
import { cachedByFile } from '../../files/cached-by-file.ts';
import { unlessInvalid } from '../../usage-error.ts';
import { type Exam, readExam } from './saved-packet.ts';

/** By trait: the number of questions that have it. */
export type Tally = ReadonlyMap<string, number>;

/**
 * What a student can pass on: the line, the topic, what was given, and the answer. Another solution has other lines, but may share the
 * rest, apart from its numbers. An own bug is no secret.
 */
function traitsOf(question: Question): readonly string[] {
  const { kind, subject, topic, given = [] } = question;
  if (kind === 'failed-check') return [];
  return [...new Set([subject, topic, ...given.slice(-1).map(withoutNumbers), ...answersOf(question)])];
}

/** The same knowledge answers two questions that have one of these in common. */
export function answersOf({ kind, subject, topic, requirement, rule, good }: Question): readonly string[] {
  // The last line of a prediction's key is a further question.
  if (kind === 'predict') return [withoutNumbers([topic, ...good.slice(0, -1)].join(' '))];
  // Each lab has its own rules, but a call such as `sync()` is needed for the same reason in all.
  const call = kind === 'needed-line' ? /\w+\(\)(?=;?$)/.exec(subject)?.[0] : undefined;
  const broken = [requirement, rule, call && `${topic}: ${call}`].filter((id) => id !== undefined);
  return broken.length > 0 ? broken : [subject];
}

function withoutNumbers(text: string): string {
  return text.replace(/\d+(, \d+)*/g, '#');
}

export function timesAsked(question: Question, tally: Tally): number {
  return traitsOf(question).reduce((sum, trait) => sum + (tally.get(trait) ?? 0), 0);
}

/** A spare bug doesn't count, since few students see it. */
function traitsIn({ questions, earlier }: Exam): readonly string[] {
  const spare = questions.filter(({ kind }) => kind === 'planted-bug').slice(1);
  return [...earlier, ...questions.filter((one) => !spare.includes(one)).flatMap(traitsOf)];
}

const readTraits = cachedByFile((file) => {
  // The queue reports an unreadable packet. It must not stop the exams of other groups.
  return unlessInvalid(() => {
    const exam = readExam(file);
    return exam && traitsIn(exam);
  });
});

export function tallyOf(packetFiles: readonly string[]): Tally {
  const tally = new Map<string, number>();
  for (const trait of packetFiles.flatMap((file) => readTraits(file) ?? []))
    tally.set(trait, (tally.get(trait) ?? 0) + 1);
  return tally;
}
