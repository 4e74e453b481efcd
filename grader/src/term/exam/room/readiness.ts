import { join } from 'node:path';
import { UsageError } from '../../../usage-error.ts';
import type { Book } from '../../gradebook/gradebook.ts';
import { isCurrent, packetFile } from '../draw.ts';
import { openDrafts } from '../saved-drafts.ts';
import { readOccasion } from '../saved-packet.ts';
import type { Examinee } from './queue.ts';

export function isPrepared(book: Book, { labs }: Pick<Examinee, 'labs'>): boolean {
  const folder = join(book.folder, 'oral');
  return labs.every((own) => isCurrent(readOccasion(packetFile(folder, own)), book, own));
}

/** What the queue says about a student's next exam. */
export function formatReadiness(book: Book, { entry, labs, isPassed }: Examinee): string {
  try {
    const examiners = openDrafts(book, entry.student.login).map(({ by }) => by);
    if (examiners.length > 0) return `interrupted or in progress (${examiners.join(', ')})`;
    if (isPassed || labs.length === 0) return '';
    return isPrepared(book, { labs }) ? 'prepared' : 'not prepared';
  } catch (error) {
    // One unreadable file must not stop the exams of the others.
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}
