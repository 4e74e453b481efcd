import type { DatedCourse } from '../../../course/policy/course.ts';
import type { LabAssessment } from '../../../course/policy/grades.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import { type Found, oncePerLab } from './finding.ts';

const isCollected = oncePerLab(({ searches }, lab) => searches.some((one) => one.lab === lab));

/** Work that `collect` may have missed. */
export function missedWork({ login, assessment, work: { lab, owner } }: StudentLab, book: Book): Found[] {
  const rows = book.rowsOf(lab, owner);
  const hasWork = rows.length + assessment.submissions.length > 0;
  const [search] = book.searchesOf(lab, owner);
  if (search === undefined) {
    if (hasWork || !isCollected(book, lab)) return [];
    const text = `added after the lab was collected; run \`npm run collect -- --lab ${labNumber(lab)}\``;
    return [{ kind: 'not-collected', text }];
  }
  const assign = (name: string): string =>
    `add "${lab},${owner},${name}" to repositories.csv (lab,owner,repository) and collect again`;
  return search.findings.flatMap((seen): Found[] => {
    const { kind, name } = seen;
    switch (kind) {
      case 'missing-repository': {
        // Staff have entered work that was submitted in another way.
        if (hasWork && search.repository === undefined) return [];
        const text = `found no repository ${name}; if it has another name, ${assign('NAME')}; otherwise, confirm the grade`;
        return [{ kind, subject: name, text }];
      }
      case 'unfetchable': {
        const text = `${name} can't be fetched; check the token's access to it, and collect again`;
        return [{ kind, subject: name, text }];
      }
      case 'second-repository': {
        const text = `the repository ${name} has work that was not collected; to count it, ${assign(name)}; otherwise, confirm the grade`;
        return [{ kind, subject: `${name} ${seen.commit}`, text }];
      }
      case 'other-branch': {
        const { commit, clone, pushedAt = 'TIME' } = seen;
        if (rows.some((row) => row.commit === commit)) return [];
        const text = `the branch ${name} has work that is not on the default branch; to count it, add "${lab},${owner},${clone},${commit},${pushedAt},staff,0" to submissions.csv; otherwise, confirm the grade`;
        return [{ kind, subject: commit, text }];
      }
      case 'lost-push': {
        if (hasWork && !couldCount(book.course, assessment, rows, seen.pushedAt)) return [];
        const text = `a force push removed commit ${name.slice(0, 12)}, which may have had work; have it pushed again, or confirm the grade`;
        return [{ kind, subject: name, text }];
      }
      case 'wrong-folder': {
        if (hasWork) return [];
        const text = `${name} may be work outside ${seen.expected}; have it moved there, or add a copy to submissions.csv as a plain folder; otherwise, confirm the grade`;
        return [{ kind, subject: name, text }];
      }
      default: {
        if (book.enrollment.byLogin.get(name)?.login !== login) return [];
        const problem = seen.isExpired
          ? `the invitation of ${login} has expired; send a new one with \`npm run repositories -- create --lab ${labNumber(lab)}\``
          : `${login} has not accepted the invitation to the repository; send a reminder`;
        return [
          {
            kind,
            category: hasWork ? 'chore' : undefined,
            text: `${problem} and collect again, or confirm the grade`,
          },
        ];
      }
    }
  });
}

/** Whether a push whose commit is gone could count instead of the student's other work. */
function couldCount(
  course: DatedCourse,
  { dueDates: { cutoff }, choice }: LabAssessment,
  rows: readonly SubmissionRow[],
  at: string | undefined,
): boolean {
  if (choice !== undefined) return false;
  if (at === undefined) return course.counts === 'best';
  if (!isBy(at, cutoff)) return false;
  if (course.counts === 'best') return true;
  const later = rows.filter(({ submittedAt = '' }) => Date.parse(submittedAt) >= Date.parse(at));
  return later.length > 0 && !later.some(({ submittedAt }) => isBy(submittedAt, cutoff));
}
