import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { LAB_ID } from '../../course/policy/lab-id.ts';
import { readExactFile, tableFiles } from '../../files/csv.ts';
import { requireKnownVersion } from '../../files/formats/versions.ts';
import { parseValidJson } from '../../files/json.ts';
import { readInput } from '../../files/limits.ts';
import { draftsOf } from '../exam/saved-drafts.ts';
import {
  type Book,
  childrenOf,
  comparisonOf,
  comparisonPath,
  type Identity,
  type IdentityField,
  isOf,
  type OwnerWork,
  packetPath,
} from '../gradebook/gradebook.ts';
import { sameName } from '../names.ts';

/** The parts of a packet that are only about its student. The other parts contain names and code of the group. */
const Packet = z.object({
  id: z.string(),
  seed: z.int(),
  questions: z.array(z.unknown()),
  written: z.object({ share: z.unknown() }).optional(),
});

/** The data about the oral exams of one student: rows of the marking sheet, packets without data about others, and drafts. */
export function oralOf({ folder, enrollment }: Book, login: string): readonly object[] {
  const marking = tableFiles(join(folder, 'oral', 'marking.csv')).flatMap(
    (path) => readExactFile(path, []).rows,
  );
  const rows = marking.flatMap((row) => {
    const packet = row.cell('packet');
    if (!sameName(enrollment.ids.loginFor(packet.split('/')[2] ?? ''), login)) return [];
    const entered = ['outcome', 'points', 'reason', 'by', 'at'].map((column) => [column, row.cell(column)]);
    return [{ packet, ...Object.fromEntries(entered), source: row.source }];
  });
  const labs = childrenOf(join(folder, 'oral')).filter((lab) => LAB_ID.test(lab));
  const packets = labs.flatMap((lab) =>
    childrenOf(join(folder, 'oral', lab)).flatMap((group) => {
      const file = `${packetPath('oral', { lab, group, login })}.json`;
      if (!existsSync(join(folder, file))) return [];
      const json = parseValidJson(
        readInput(join(folder, file), 'result', file).toString(),
        z.looseObject({}),
      );
      requireKnownVersion(json?.schema, file);
      const packet = Packet.safeParse(json).data;
      if (packet === undefined) return [{ file }];
      const { id, seed, questions, written } = packet;
      return [{ packet: id, file, seed, questions: questions.length, written: written?.share }];
    }),
  );
  return [...rows, ...packets, ...draftsOf(folder, login)];
}

/** The similarity of a student's submissions to others, without their names. */
export function similarityOf(book: Book, works: readonly OwnerWork[]): readonly object[] {
  return works.flatMap(({ lab, owner }): readonly object[] => {
    const file = comparisonPath(lab);
    if (!existsSync(join(book.folder, file))) return [];
    const comparison = comparisonOf(book, lab);
    if (comparison === undefined) return [{ lab, file }];
    return comparison.pairs
      .filter(({ left, right }) => isOf(left, owner) !== isOf(right, owner))
      .map(({ left, right, similarity, overlap }) => {
        const [own, other] = isOf(left, owner) ? [left, right] : [right, left];
        const year = other.includes('/') ? 'an earlier year' : 'this year';
        return { lab, work: own, similarity, overlap, with: `a submission from ${year}` };
      });
  });
}

/** The rows that the roster had for a student before today's, without an id or address that is another student's. */
export function earlierRowsOf({ enrollment: { ids, notedLogins } }: Book, login: string): Identity[] {
  const ownIn = (entry: Identity, field: IdentityField): string =>
    ids.othersWith(field, entry[field], login).length === 0 ? entry[field] : '';
  return [...new Set(notedLogins)]
    .flatMap((one) => ids.earlierWith(one))
    .filter((entry) => ids.successorsOf(entry).self === login)
    .map((entry) => ({
      login: entry.login,
      studentId: ownIn(entry, 'studentId'),
      email: ownIn(entry, 'email'),
      name: entry.name,
    }));
}
