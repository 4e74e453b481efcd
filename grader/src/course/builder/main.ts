/** `dist/lab-builder.cjs FOLDER PART`: builds one part of a lab of the course in the working directory. */
import { writeFileSync } from 'node:fs';
import { LabBundler } from './bundler.ts';
import { givenFromOriginals, givenFromSolution } from './given-imports.ts';
import { buildPart } from './parts.ts';
import { formatProblem } from './problem.ts';
import { ANSWER_FD, type Answer, type Part } from './protocol.ts';

async function answer(folder: string, part: Part): Promise<Answer> {
  const bundler = new LabBundler(part === 'manifest' ? givenFromSolution : givenFromOriginals);
  try {
    return { text: await buildPart(bundler, folder, part), inputs: bundler.inputs.fingerprints };
  } catch (error) {
    return { problem: formatProblem(error, bundler.sourceMaps) };
  }
}

// The line of the lab may be far below the line that throws.
Error.stackTraceLimit = 100;
const [folder, part] = process.argv.slice(2) as [string, Part];
void answer(folder, part).then((result) => {
  writeFileSync(ANSWER_FD, JSON.stringify(result));
  // A lab may have left a timer running.
  process.exit(0);
});
