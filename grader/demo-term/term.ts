import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { oralCommand } from '../src/cli/staff/term/oral.ts';
import { commandLine } from '../src/course/command-line.ts';
import type { Course, DatedCourse } from '../src/course/policy/course.ts';
import { quote } from '../src/course/shell-text.ts';
import { demoFolder } from '../src/course-container.ts';
import {
  outsideRepository,
  readBook,
  readPolicy,
  SYNTHETIC_MARKER,
  TERM_FILES,
  termOf,
} from '../src/term/gradebook/gradebook.ts';
import { batch } from '../src/term/grading/batch.ts';
import { writeTermReport } from '../src/term/report/report.ts';
import { UsageError } from '../src/usage-error.ts';
import { termCourse } from './course.ts';
import { examinedStudent } from './exam.ts';
import { planTerm, type TermPlan, type TermSize } from './plan.ts';
import { type Pushed, writePrivateFolder } from './private-folder.ts';
import { type TermLab, termLabs } from './samples.ts';

/** What else commands write in a private folder. Starting over deletes these, and keeps all other files. */
const OTHER_TERM_FILES =
  /^(results|repositories|uploads|starter-code|report|oral|similarity|feedback|(course|format|released-course|term)\.json|declined-rules\.jsonl)$/;

/**
 * Creates a synthetic term in `folder`, without results, and returns the pushes of its students. Throws `UsageError` if the folder
 * contains anything else.
 */
export function createTerm(
  folder: string,
  course: DatedCourse,
  labs: readonly TermLab[],
  size: TermSize,
  plan: TermPlan = planTerm(course, labs, size),
): readonly Pushed[] {
  const marker = join(folder, SYNTHETIC_MARKER);
  if (existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(marker)) {
    throw new UsageError(
      `${folder} contains files that are not from a synthetic term. Choose another folder with --out.`,
    );
  }
  mkdirSync(folder, { recursive: true });
  const description = JSON.stringify({ ...size, logins: plan.students.map(({ login }) => login) });
  const isSame = existsSync(marker) && readFileSync(marker, 'utf8') === description;
  // The same term has the same commits, so their results are still valid.
  const kept = new Set(isSame ? ['results', 'seeds.json'] : []);
  for (const name of readdirSync(folder)) {
    if ((TERM_FILES.test(name) || OTHER_TERM_FILES.test(name)) && !kept.has(name))
      rmSync(join(folder, name), { recursive: true, force: true });
  }
  writeFileSync(marker, description);
  return writePrivateFolder(folder, course, labs, plan, size.seed);
}

/** `npm run demo -- term`. Returns the exit code. */
export async function demoTerm(ownCourse: Course, out: string | undefined, size: TermSize): Promise<number> {
  const folder = outsideRepository(
    out ?? join(demoFolder(), `distributed-systems-labs-term-${process.getuid?.() ?? 0}`),
  );
  const course = termCourse(ownCourse);
  const labs = termLabs(course, size.students);
  const missing = course.labs.filter(({ id }) => !labs.some((lab) => lab.id === id)).map(({ id }) => id);
  console.log(`Creating a term with ${size.students} students and ${size.groups} groups.`);
  if (missing.length > 0)
    console.log(`Without submissions, because they are not in this repository: ${missing.join(', ')}.`);
  createTerm(folder, course, labs, size);
  // The results that a synthetic term keeps are no reason to ask about its checks.
  await batch(course, { private: folder, sandbox: 'bubblewrap', pseudonyms: false, ask: async () => true });
  const book = readBook(folder, course);
  const examined = examinedStudent(termOf(book));
  if (examined !== undefined) {
    console.log(`\nPreparing the oral exam of ${examined.name}.`);
    await oralCommand({ book, student: examined.login, pdf: false, sandbox: 'bubblewrap' });
  }
  const { folder: report, term } = writeTermReport(
    readBook(folder, course),
    readPolicy(folder).text,
    undefined,
  );
  const inTerm = `--private ${quote(folder)}`;
  const login = term.students[0]?.student.login ?? '';
  console.log(`\nReport: ${resolve(report, 'index.html')}`);
  console.log(`Slip days of a student: ${commandLine('slip', `${inTerm} --student ${login}`)}`);
  if (examined === undefined)
    console.log('No oral exam is prepared: no student has points in an examined lab.');
  else {
    // Without --by, the command needs a name in git's settings.
    console.log(`\nTo try the oral exam, run:  ${commandLine('report', `--serve ${inTerm} --by teacher`)}`);
    console.log(`Open the address that it prints, follow "Hold an exam", and choose ${examined.name}.`);
  }
  return 0;
}
