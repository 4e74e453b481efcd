import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Course } from '../gradebook/policy/course.ts';
import { judgeSubmission } from '../judging/judging.ts';
import type { Result } from '../judging/schema.ts';
import { readStudentFiles } from '../judging/student-files.ts';
import { FULL_POINTS, privateFolder, readLab } from '../labs/catalogue.ts';
import { applyMutant, readMutants } from '../labs/mutants.ts';
import { paperOf } from '../paper.ts';
import { sheet } from '../reports/sheet.ts';
import { UsageError } from '../usage-error.ts';
import { pageOf } from '../viewer/draw-failures.ts';
import { writePicturePage } from '../viewer/failure-page/write.ts';
import { sourceOf } from './lab.ts';

const LAB = 4;
const MUTANT = 'lowest-round-wins';

/**
 * Checks a submission with a bug, then the reference solution, prints both results, and writes a page about the bug. Returns the
 * exit code: 0 if a broken guarantee limits the first score, and the reference solution gets all points.
 */
export async function demo(course: Course): Promise<number> {
  const lab = readLab(LAB);
  if (!lab.staff) {
    throw new UsageError('The demo needs the reference solutions, which are not in this repository.');
  }
  const paper = paperOf(process.stdout);
  const mutant = readMutants(lab).find(({ name }) => name === MUTANT);
  if (mutant === undefined) throw new Error(`lab ${LAB} has no mutant ${MUTANT}`);
  const buggy = mkdtempSync(join(tmpdir(), 'lab-demo-'));
  try {
    applyMutant(lab, mutant, buggy);
    const runs = [
      { title: `A submission with a bug: ${mutant.title}`, folder: buggy },
      { title: 'The reference solution', folder: join(privateFolder(lab), 'solution') },
    ];
    const page = join(tmpdir(), 'distributed-systems-labs-demo.html');
    const results: Result[] = [];
    for (const { title, folder } of runs) {
      console.log(`${'─'.repeat(paper.width)}\n${paper.colour.bold(title)}\n`);
      const result = await judgeSubmission(lab, { ...course, safetyLimit: true }, { folder });
      results.push(result);
      console.log(`${sheet(result, { paper, isReport: true, source: sourceOf(folder, lab) })}\n`);
      const shown = result.checks.find(({ id }) => id === result.limit?.check);
      if (shown?.failure === undefined) continue;
      const code = { folder, files: readStudentFiles(folder, lab).files };
      writePicturePage(page, pageOf(lab, shown.id, shown.failure, { replay: '', code }));
    }
    console.log(`See the bug in your browser:  ${page}`);
    const [withBug, reference] = results;
    return withBug?.limit?.guarantee !== undefined && reference?.points === FULL_POINTS ? 0 : 1;
  } finally {
    rmSync(buggy, { recursive: true, force: true });
  }
}
