import { commandLine } from '../../../course/command-line.ts';
import { hasCommit } from '../../../course/policy/limit.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Book } from '../facts/book/book.ts';
import { studentLab } from '../grades/student-lab.ts';

/**
 * The rows that lift the limit for those of the students who have one: of `commit`, or of the submission that counts if it is
 * empty. Throws `UsageError` if there are none.
 */
export function liftsFor(
  book: Book,
  logins: readonly string[],
  lab: string,
  commit: string,
): { login: string; value: string }[] {
  const lifts = logins.flatMap((login) => {
    const { submissions, counted } = studentLab(book, login, lab).assessment;
    const submission = commit === '' ? counted.submission : submissions.find((one) => hasCommit(one, commit));
    return submission?.first.limit === undefined ? [] : [{ login, value: commit || submission.first.commit }];
  });
  if (lifts.length > 0) return lifts;
  const which = commit === '' ? 'that counts' : `with the commit ${commit}`;
  throw new UsageError(
    `Nothing to lift: ${lab} has no limited submission ${which} for ${logins.join(', ')}. \`${commandLine('report')}\` lists the graded submissions.`,
  );
}
