/** What a student reads in her repositories. */
import type { Play } from '../laws/play.ts';
import type { Login } from '../laws/terms.ts';
import type { LabId, Post } from '../world.ts';

export const labPage = (play: Play, who: Login, lab: LabId): string =>
  play.repositoryOf({ who, lab }).pages.get(`${lab}.md`) ?? '';

export const personalPage = (play: Play, who: Login): string =>
  play.repositoryOf({ who, lab: 'lab3' }).pages.get('scores.md') ?? '';

/** The posts after `since` that GitHub has mailed to her. */
export function mentionsOf({ world }: Play, who: Login, since: number): Post[] {
  return world.posts.filter(
    ({ at, text, repository }) =>
      at > since &&
      new RegExp(`@${who}\\b`, 'i').test(text) &&
      [...repository.readers].some(({ login }) => login === who),
  );
}

/** Whether the tool can reach her pages, and may write to them. */
export function canPublish(play: Play, who: Login): boolean {
  return (
    !play.world.isTokenExpired && play.term.labs.every((lab) => !play.repositoryOf({ who, lab }).isPublic)
  );
}

/** The part of a page from the bold line about a lab to the next one, or to the released scores. */
export function noticeIn(page: string, lab: LabId): string {
  return (
    page.split(/^(?=\*\*Lab \d|#|\| Lab \|)/m).find((one) => one.startsWith(`**Lab ${lab.slice(3)}:`)) ?? ''
  );
}

/** Whether her work passes, apart from approvals and exams. Undefined if no page says it. */
export function verdictOf(play: Play, who: Login, lab: LabId): boolean | undefined {
  const [own, shared] = [personalPage(play, who), labPage(play, who, lab)];
  const [notice] = (noticeIn(own, lab) || noticeIn(shared, lab)).split('\n');
  if (/doesn't pass|not passed/.test(notice)) return false;
  if (/(passes|enough points) so far/.test(notice)) return true;
  if (notice !== '') return undefined;
  const name = `Lab ${lab.slice(3)}`;
  const row = own.split('\n').find((line) => line.startsWith(`| ${name} |`));
  if (row) return !new RegExp(`^Not passed:.*${name}`, 'm').test(own) || row.includes('not approved');
  const [headline] = /^\*\*\S+ of 100 points.*|Not submitted|so nothing counts/m.exec(shared) ?? [];
  return headline === undefined ? undefined : /: passed|approv/.test(headline);
}
