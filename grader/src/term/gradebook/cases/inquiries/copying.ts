import { isSanction } from '../../../../course/policy/adjustments.ts';
import { byLabNumber } from '../../../../course/policy/lab-id.ts';
import { labNames } from '../../../../course/rules/conditions.ts';
import { byOwner, groupBy } from '../../../lookup.ts';
import type { Book, OwnerWork } from '../../facts/book/book.ts';
import { groupsLeft } from '../../facts/book/membership.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import { workOfOwners } from '../../facts/book/rows-of.ts';
import { findIdentical, formatIdentical } from '../../facts/results/identical.ts';
import type { Graded } from '../../facts/results/results.ts';
import { readComparison } from '../../facts/results/saved-pairs.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';

type Shared = Found & { readonly owners: readonly string[] };

export function identicalCode(one: StudentLab, book: Book): Shared[] {
  if (isDecided(one)) return [];
  const { work, graded, assessment } = one;
  const found = identicalIn(book, work.lab)(work.owner);
  if (!assessment.resit?.followsSanction) return found;
  // The sanction has settled the earlier work.
  const hasSameCode = (other: OwnerWork): boolean =>
    other !== work && other.graded.some(({ grading }) => grading.hashes.code === graded?.grading.hashes.code);
  return found.filter(({ owners }) => workOfOwners(book, work.lab, owners).some(hasSameCode));
}

/** The first submission of an owner that has some code. */
export interface Copy {
  readonly owner: string;
  readonly graded: Graded;
  readonly at: string | undefined;
}

/** The submissions behind a finding of identical code, one for each owner, the earliest first. */
export function identicalCopies(book: Book, lab: string, owners: readonly string[]): Copy[] {
  const timeOf = ({ at }: Copy): number => (at === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(at));
  const all = workOfOwners(book, lab, owners)
    .flatMap(({ owner, graded, submissions }) =>
      graded.map((one): Copy => {
        const id = one.grading.commit ?? one.key;
        const push = submissions.flatMap(({ pushes }) => pushes).find(({ commit }) => commit === id);
        return { owner, graded: one, at: push?.at };
      }),
    )
    .filter(({ graded }) => graded.grading.hashes.code !== undefined)
    .sort((a, b) => timeOf(a) - timeOf(b));
  const shared = [...groupBy(all, ({ graded }) => graded.grading.hashes.code ?? '').values()]
    .map((same) => [...groupBy(same, ({ owner }) => owner).values()].map(([first]) => first))
    .filter((copies) => copies.length === owners.length);
  // Of several shared versions, the last is the most complete.
  return shared.at(-1) ?? [];
}

/** The pairs above the threshold of the last `similarity`, unless their code is identical. */
export function similarCode(one: StudentLab, book: Book): Shared[] {
  if (isDecided(one)) return [];
  const identical = identicalCode(one, book);
  const similarTo = similarIn(book, one.work.lab);
  return similarTo(one.work.owner).filter(
    ({ owners }) => !identical.some((same) => owners.every((owner) => same.owners.includes(owner))),
  );
}

/** A decision on one student says nothing about the others, whose code may be the original, or about a later resit. */
function isDecided({ assessment: { adjustment } }: StudentLab): boolean {
  return adjustment.setTo !== undefined && adjustment.rows.some(isSanction);
}

function sharedCode(
  book: Book,
  lab: string,
  kind: 'identical-code' | 'similar-code',
  owners: readonly string[],
  text: string,
): Shared {
  const remedies: Remedy[] = [{ type: 'dismiss', pair: owners.join() }, { type: 'misconduct' }];
  const partners = formerPartners(
    book,
    lab,
    workOfOwners(book, lab, owners).map(({ members }) => members),
  );
  return {
    kind,
    subject: owners.join(' '),
    text: [text, ...partners].join('; '),
    partners,
    owners,
    remedies,
  };
}

/** Such as `ada and bob were partners in Lab 3`. Their common code may come from that lab. */
export function formerPartners(book: Book, lab: string, groups: readonly (readonly string[])[]): string[] {
  const earlier = book.course.labs.filter(({ id, work }) => work === 'group' && byLabNumber(id, lab) < 0);
  return groups.flatMap((members, index) =>
    members.flatMap((login) =>
      groups
        .slice(index + 1)
        .flat()
        .flatMap((other) => {
          const labs = earlier.filter(({ id }) =>
            groupsIn(book, id, login).some((group) => groupsIn(book, id, other).includes(group)),
          );
          return labs.length === 0 ? [] : `${login} and ${other} were partners in ${labNames(labs)}`;
        }),
    ),
  );
}

/** The groups in which she did a lab, even if groups.csv now has another. */
function groupsIn(book: Book, lab: string, login: string): string[] {
  const owner = book.workOf(login).find((work) => work.lab === lab)?.owner ?? login;
  const left = groupsLeft(book, lab, owner, login);
  return left.length > 0 ? left : [owner];
}

const identicalIn = oncePerLab((book, lab) => {
  const submitted = book.work
    .filter((one) => one.lab === lab)
    .flatMap(({ owner, graded }) => graded.map(({ result }) => ({ lab, owner, name: owner, result })));
  const found = findIdentical(submitted).map((same) =>
    sharedCode(book, lab, 'identical-code', same.names, formatIdentical(same)),
  );
  return forEachOwner(lab, found);
});

export const comparisonOf = oncePerLab(({ folder }, lab) => readComparison(folder, lab));

const similarIn = oncePerLab((book, lab) => {
  const { pairs = [], threshold = 1 } = comparisonOf(book, lab) ?? {};
  const found = new Map<string, Shared>();
  for (const pair of pairs.filter(({ similarity }) => similarity >= threshold)) {
    const owners = [pair.left, pair.right].map((name) => name.replace(/ \(.*/, '')).sort();
    const subject = owners.join(' ');
    const text = `${Math.floor(pair.similarity * 100)}% of the code is the same, without starter code`;
    // Owners with several submissions have several pairs. The most similar one is first.
    if (!found.has(subject))
      found.set(subject, { ...sharedCode(book, lab, 'similar-code', owners, text), pair });
  }
  return forEachOwner(lab, [...found.values()]);
});

function forEachOwner(lab: string, all: readonly Shared[]): (owner: string) => Shared[] {
  const rowsOf = byOwner(all.flatMap((found) => found.owners.map((owner) => ({ lab, owner, found }))));
  return (owner) => rowsOf(lab, owner).map(({ found }) => found);
}
