/** Notifies students of the news on pages that were just pushed, and records it. */

import { formatCount } from '../../plain-text.ts';
import {
  type OwnerEntry,
  recordSeen,
  type Seen,
  type StudentEntry,
  type Term,
} from '../../term/gradebook/gradebook.ts';
import { heardLine, newsFor } from '../../term/status/heard.ts';
import { Refused } from './api.ts';
import type { GitHub, Repository } from './client.ts';
import type { Pushed } from './feedback-branch.ts';
import { postNews } from './news-issue.ts';

/** A repository that has the current pages of its owners. */
export interface Delivery extends Pushed {
  readonly repository: Repository;
  readonly owners: readonly OwnerEntry[];
}

/** A repository that refuses the post is reported, and stops no other. The next run tries it again. */
export async function notify(
  github: GitHub,
  org: string,
  term: Term,
  deliveries: readonly Delivery[],
  report: (repository: Repository, cause: string, problem: string) => void,
): Promise<void> {
  const lines: Seen[] = [];
  const notified = new Set<StudentEntry>();
  for (const { repository, branch, owners } of deliveries) {
    for (const owner of owners) {
      const news = newsFor(term, owner);
      if (news === undefined) continue;
      try {
        if (await postNews(github, org, repository, branch, term.book, news))
          for (const student of news.students) notified.add(student);
        lines.push(heardLine(term, owner, news.topics));
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        const logins = news.students.map(({ student }) => student.login);
        report(
          repository,
          'notify',
          `the page is published, but can't notify ${logins.join(', ')}: ${error.message}`,
        );
      }
    }
  }
  if (lines.length > 0) recordSeen(term.book.folder, lines);
  if (notified.size > 0) console.log(`${formatCount(notified.size, 'student')} notified`);
}
