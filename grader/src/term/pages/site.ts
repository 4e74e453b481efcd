/**
 * The report for staff.
 *
 * This file gives each page its path and a view of the term. The pages are `overview`, `lab`, `student`, `submission`,
 * `lecture` and `policy`; the files beside them are their sections. `frame/` has what all pages share, `forms/` what staff
 * can enter, and `statistics/` the figures and plots about the class.
 */
import { jsonLines } from '../../files/json-lines.ts';
import { studentPath } from '../grade-report/student-path.ts';
import type { Term } from '../gradebook/gradebook.ts';
import { type Page, pageHtml } from './frame/page.tsx';
import { type View, workPath } from './frame/site-view.tsx';
import { labPage } from './lab.tsx';
import { lecturePage } from './lecture.tsx';
import { overviewPage } from './overview.tsx';
import { policyPage } from './policy.tsx';
import { studentPage } from './student.tsx';
import { submissionPage } from './submission.tsx';

export type SiteOptions = Partial<
  Pick<View, 'privateFolder' | 'repositoryUrl' | 'isServed' | 'given' | 'activity'>
>;

/** The pages of the report, by path. Each is rendered when it is read. They work offline and without a server. */
export function siteOf(
  term: Term,
  policyText: string,
  options: SiteOptions = {},
): ReadonlyMap<string, () => string> {
  const { course } = term.book;
  const labs = course.labs.map(({ id }) => id);
  const top: View = {
    privateFolder: '../',
    repositoryUrl: () => undefined,
    isServed: false,
    ...options,
    term,
    policy: { text: policyText, lines: jsonLines(policyText).lines },
    up: '',
  };
  const below: View = { ...top, up: '../' };
  const pages: (readonly [string, () => Page])[] = [
    ['index.html', () => overviewPage(top)],
    ['lecture.html', () => lecturePage(top)],
    ['policy.html', () => policyPage(top)],
    ...term.labs.map((lab) => [`labs/${lab.id}.html`, () => labPage(below, lab)] as const),
    ...term.labs.flatMap((lab) =>
      lab.owners.map((owner) => [workPath(owner.work), () => submissionPage(below, lab, owner)] as const),
    ),
    ...term.students.map(
      (entry) => [studentPath(entry.student.login), () => studentPage(below, entry)] as const,
    ),
  ];
  return new Map(
    pages.map(
      ([path, page]) => [path, () => pageHtml(path, page(), course.title, labs, options.activity)] as const,
    ),
  );
}
