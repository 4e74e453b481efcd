import { labName } from '../../course/policy/lab-id.ts';
import { rulesPage } from '../../feedback/formats/rules-page.ts';
import { type OwnerEntry, type Term, waitsForRules } from '../../term/gradebook/gradebook.ts';
import { newsFor } from '../../term/status/heard.ts';
import { homeOf, repositoryName } from '../../term/status/personal/home.ts';
import { scoresPage } from '../../term/status/personal/scores-page.ts';
import { labPages, type Medium, SCORES, titleOf, verdictPage } from '../feedback/lab-pages.ts';

const INTRODUCTION = `# Feedback

Staff publish your scores and feedback on this branch. Don't change it: your changes would be overwritten. Pushing to it doesn't submit anything.
`;
export const RULES = 'rules.md';

/** The text of a page that is already published. */
export type Published = (path: string) => string | undefined;

/** Replaces the personal page in a student's former home, to which old mentions still link. */
function movedPage({ book }: Term, { work, members: [student] }: OwnerEntry): string | undefined {
  const home = student && homeOf(book, student);
  if (home === undefined || repositoryName(book, home) === repositoryName(book, work)) return undefined;
  return `This page is now on the feedback branch of your repository for ${labName(home.lab)}.\n`;
}

/** The pages to add or replace in one repository, by path. */
export function feedbackPages(
  term: Term,
  labs: readonly string[],
  owner: string,
  repositoryUrl: string,
  published: Published = () => undefined,
): ReadonlyMap<string, string> {
  const pages = new Map<string, string>();
  for (const lab of term.labs.filter(({ id }) => labs.includes(id))) {
    const entry = lab.owners.find((one) => one.work.owner === owner);
    if (entry === undefined) continue;
    if (!waitsForRules(term.book, lab.id)) {
      const medium: Medium = { type: 'github', repositoryUrl };
      const verdict = verdictPage(term, lab, entry, medium, published(`${lab.id}.md`));
      if (verdict !== undefined) pages.set(`${lab.id}.md`, verdict);
      for (const [path, text] of labPages(term, lab, entry, medium)) pages.set(path, text);
    }
    const student = entry.members.find((one) => homeOf(term.book, one) === entry.work);
    // A notification needs a page to link to, even before the first result.
    const hasNews = newsFor(term, entry) !== undefined;
    if (hasNews) pages.set(RULES, rulesPage(term.book.course, ['GitHub']));
    const isPublished = published(SCORES) !== undefined;
    const moved = isPublished && lab.work === 'individual' ? movedPage(term, entry) : undefined;
    const scores = student ? scoresPage(term.book, student, { isPublished, hasNews }) : moved;
    if (scores !== undefined) pages.set(SCORES, scores);
  }
  if (pages.size === 0) return pages;
  pages.set(RULES, rulesPage(term.book.course, ['GitHub']));
  const links = [
    ...term.labs.map((lab) => ({ path: `${lab.id}.md`, title: titleOf(lab) })),
    { path: SCORES, title: 'All scores and late days' },
    { path: RULES, title: 'The rules of the course' },
  ]
    .filter(({ path }) => pages.has(path) || published(path) !== undefined)
    .map(({ path, title }) => `- [${title}](${path})`);
  return pages.set('README.md', `${INTRODUCTION}\n${links.join('\n')}\n`);
}
