import type { DatedCourse } from '../../../course/policy/course.ts';
import type { LabAssessment } from '../../../course/policy/grades.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { sameName } from '../../names.ts';
import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import type { Found } from './finding.ts';
import type { Remedy } from './remedy.ts';

const isCollected = oncePerLab(({ searches }, lab) => searches.some((one) => one.lab === lab));

/** Work that `collect` may have missed. */
export function missedWork({ login, assessment, work: { lab, owner } }: StudentLab, book: Book): Found[] {
  const rows = book.rowsOf(lab, owner);
  const hasWork = rows.length + assessment.submissions.length > 0;
  const [search] = book.searchesOf(lab, owner);
  if (search === undefined) {
    if (hasWork || !isCollected(book, lab)) return [];
    return [
      { kind: 'not-collected', text: 'added after the lab was collected', remedies: [{ type: 'collect' }] },
    ];
  }
  const assigned = book.assignedRepository(lab, owner);
  const notCollected = (name: string): Found[] => [
    {
      kind: 'not-collected',
      subject: name,
      text: `the repository ${name} was entered, but is not collected yet`,
      remedies: [{ type: 'collect' }],
    },
  ];
  return search.findings.flatMap((seen): Found[] => {
    const { kind, name } = seen;
    switch (kind) {
      case 'missing-repository': {
        // Staff have entered work that was submitted in another way.
        if (hasWork && search.repository === undefined) return [];
        if (assigned !== undefined && !sameName(assigned, name)) return notCollected(assigned);
        const remedies: Remedy[] = [{ type: 'repository' }, { type: 'confirm', label: 'There is none' }];
        return [{ kind, subject: name, text: `found no repository ${name}`, remedies }];
      }
      case 'unfetchable': {
        const text = `${name} can't be fetched; the token may have no access to it`;
        return [{ kind, subject: name, text, remedies: [{ type: 'collect' }] }];
      }
      case 'second-repository': {
        if (assigned !== undefined && sameName(assigned, name)) return notCollected(assigned);
        const text = `the repository ${name} has work that was not collected`;
        const remedies: Remedy[] = [
          { type: 'repository', repository: name, label: `Use ${name}` },
          { type: 'confirm', label: 'Ignore it' },
        ];
        return [{ kind, subject: `${name} ${seen.commit}`, text, remedies }];
      }
      case 'other-branch': {
        const { commit, clone, pushedAt } = seen;
        if (rows.some((row) => row.commit === commit)) return [];
        const text = `the branch “${name}” has work that is not on the default branch`;
        const remedies: Remedy[] = [
          { type: 'submission', repository: clone, commit, at: pushedAt, label: `Grade “${name}”` },
          { type: 'confirm', label: 'Ignore the branch' },
        ];
        return [{ kind, subject: commit, text, remedies }];
      }
      case 'lost-push': {
        if (hasWork && !couldCount(book.course, assessment, rows, seen.pushedAt)) return [];
        const text = `a force push removed commit ${name.slice(0, 12)}, which may have had work; it counts if it is pushed again`;
        return [{ kind, subject: name, text }];
      }
      case 'wrong-folder': {
        if (hasWork) return [];
        const text = `${name} may be work outside ${seen.expected}`;
        const remedies: Remedy[] = [
          { type: 'submission', repository: '', commit: '', label: 'Grade a corrected copy' },
        ];
        return [{ kind, subject: name, text, remedies }];
      }
      default: {
        if (book.enrollment.byLogin.get(name)?.login !== login) return [];
        const text = seen.isExpired
          ? `the invitation of ${login} has expired`
          : `${login} has not accepted the invitation to the repository`;
        const remedies: Remedy[] = seen.isExpired ? [{ type: 'invite' }] : [];
        return [{ kind, category: hasWork ? 'chore' : undefined, text, remedies }];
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
