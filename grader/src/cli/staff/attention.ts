import { plainText } from '../../plain-text.ts';
import type { Book } from '../../term/gradebook/book.ts';
import { HOW_TO_CONFIRM, openAnomalies } from '../../term/gradebook/confirm.ts';
import { groupBy } from '../../term/gradebook/lookup.ts';
import type { Flag } from '../../term/gradebook/review.ts';
import type { Term } from '../../term/gradebook/term.ts';

/** Something that staff should look at. */
interface Item {
  readonly lab: string;
  readonly owner: string;
  readonly text: string;
  readonly kind: Flag['kind'] | 'blocker';
}

/** These can mean that a wrong grade is released, so none is left out. */
const URGENT: readonly Item['kind'][] = ['anomaly', 'late', 'limit', 'changed'];
const MAX_SHOWN = 12;

/** The anomalies of some labs, which need not be graded yet. */
export function anomalyItems(book: Book, labs: readonly string[]): Item[] {
  return book.work
    .filter(({ lab }) => labs.includes(lab))
    .flatMap(({ lab, owner, members }) =>
      members
        .flatMap((login) => openAnomalies(book, login, lab))
        .map(({ text }): Item => ({ lab, owner, text, kind: 'anomaly' })),
    );
}

/** The blockers and flags of some labs. Identical submissions are reported when they are graded. */
export function termItems({ students }: Term, labs: readonly string[]): Item[] {
  return students.flatMap(({ student: { login }, labs: own }) =>
    own.flatMap(({ standing: { lab }, work, blockers, flags, anomalies }): Item[] => {
      const about = { lab, owner: work?.owner ?? login };
      const isChosen = labs.includes(lab);
      // The late days of one lab can change the released score of another.
      const shown = flags.filter(({ kind }) => (isChosen ? kind !== 'identical' : kind === 'changed'));
      return [
        ...(isChosen ? blockers : []).map((text) => ({
          ...about,
          text,
          kind: anomalies.length > 0 ? ('anomaly' as const) : ('blocker' as const),
        })),
        ...shown.map(({ kind, text }) => ({ ...about, kind, text })),
      ];
    }),
  );
}

/** Prints the folder's warnings, and one line for each reason, the most urgent first. Returns whether there were any. */
export function printAttention(book: Book, items: readonly Item[]): boolean {
  for (const note of book.departures()) console.log(`Note: ${plainText(note)}`);
  const warnings = book.warnings();
  if (warnings.length + items.length === 0) return false;
  const urgent = linesOf(items.filter(({ kind }) => URGENT.includes(kind)));
  const lines = linesOf(items.filter(({ kind }) => !URGENT.includes(kind)));
  console.log('\n— Needs attention');
  for (const line of [...warnings, ...urgent, ...lines.slice(0, MAX_SHOWN)]) console.log(plainText(line));
  if (lines.length > MAX_SHOWN) console.log(`… and ${lines.length - MAX_SHOWN} more in the report`);
  if (items.some(({ kind }) => kind === 'anomaly')) console.log(HOW_TO_CONFIRM);
  return true;
}

function linesOf(items: readonly Item[]): string[] {
  return [...groupBy(items, ({ text }) => text)].flatMap(([text, same]) => {
    const ofLabs = [...groupBy(same, ({ lab }) => lab)].map(([lab, own]) => ({
      lab,
      owners: [...new Set(own.map(({ owner }) => owner))].join(', '),
    }));
    return [...groupBy(ofLabs, ({ owners }) => owners)].map(
      ([owners, own]) => `${owners}, ${own.map(({ lab }) => lab).join(', ')}: ${text}`,
    );
  });
}
