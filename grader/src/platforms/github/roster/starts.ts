/** When a member first had access to a repository, whoever gave it. */
import {
  type Book,
  type Holder,
  isAccountOf,
  type Member,
  oncePerBook,
  type Search,
} from '../../../term/gradebook/gradebook.ts';
import { byRepository } from '../by-repository.ts';
import type { GitHub, Repository } from '../client.ts';
import { withStart } from '../tenure.ts';

/** A member who gets access for the first time starts now, or with their first push if that was earlier. */
export async function withFirstAccess(
  github: GitHub,
  org: string,
  repository: Repository,
  book: Book,
  lab: string,
  member: Member,
): Promise<Member> {
  const started = withStart(book, lab, member, book.now);
  if (member.hadAccess || started === member) return member;
  const login = book.enrollment.loginNow(member.login);
  // Any push after the starter code may be theirs if GitHub names no one.
  const first = (await github.pushes(org, repository))?.find(({ actor }, index) =>
    actor ? isAccountOf(book, actor, login) : index > 0,
  );
  return first ? withStart(book, lab, member, first.at) : started;
}

const searchesIn = oncePerBook(({ collected }) => byRepository(collected.searches, (one) => one.repository));

/** The searches that found a repository, after its members have gained or lost access. */
export async function followAccess(
  github: GitHub,
  org: string,
  repository: Repository,
  book: Book,
  before: readonly Holder[],
  after: readonly Holder[],
): Promise<Search[]> {
  const follow = async (lab: string, member: Member): Promise<Member> => {
    const isOwn = (one: Holder): boolean => isAccountOf(book, one, book.enrollment.loginNow(member.login));
    const [old, current] = [before.find(isOwn), after.find(isOwn)];
    if (old?.state === 'accepted' && current?.state !== 'accepted') return { ...member, hadAccess: true };
    return current && !old ? withFirstAccess(github, org, repository, book, lab, member) : member;
  };
  const changed: Search[] = [];
  for (const search of searchesIn(book)(repository)) {
    const { lab, members: known = [] } = search;
    const members = await Promise.all(known.map((one) => follow(lab, one)));
    if (members.some((one) => !known.includes(one))) changed.push({ ...search, members });
  }
  return changed;
}
