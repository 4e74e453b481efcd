/** Builds dist/: the tool, and nothing of a course. Labs are built when they are used, by grader/src/course/built-labs.ts. */
import { NOTICES } from '../src/course/tool.ts';
import type { BuiltFile } from './bundle.ts';
import { buildHashes } from './hashes.ts';
import { buildLibrary } from './library.ts';
import { noticesOf } from './notices.ts';
import { buildPages } from './pages.ts';
import { buildPrograms } from './programs.ts';
import { buildForStudents } from './students.ts';
import { writeDist } from './write.ts';

export async function buildDist(): Promise<void> {
  const begun = new Date();
  const [programs, pages, library] = await Promise.all([buildPrograms(), buildPages(), buildLibrary()]);
  const [hashes, forStudents] = await Promise.all([
    buildHashes(programs),
    buildForStudents([...programs, ...pages]),
  ]);
  const notices: BuiltFile = [NOTICES, noticesOf([...programs, ...pages])];
  writeDist([notices, ...programs, ...pages, ...hashes, ...forStudents, ...library], begun);
}
