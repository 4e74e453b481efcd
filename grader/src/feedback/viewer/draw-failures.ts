import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import type { Explained } from '../../judging/explain/explain.ts';
import { nextFailure } from '../../judging/points/next-failure.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';
import { editorUrlOf } from './code/editor-url.ts';
import { writePicturePage } from './failure-page/write.ts';
import { failuresWithPages, pageOf } from './page-of.ts';

/** Writes a page for each failed check and each wrong step that costs points, next to its saved failure. */
export function drawFailures(
  lab: Pick<Lab, 'manifest' | 'expected'>,
  { result, judged, recording: recordingOfNext }: Explained,
  again: (check: string) => string,
): void {
  const { folder } = result.submission;
  const memory = new SavedFailures(lab.manifest.id, folder);
  const failed = failuresWithPages(result);
  if (failed.size === 0) return;
  const code = { editorUrl: editorUrlOf(resolve(folder)), files: readStudentFiles(folder, lab).files };
  const { hints, warnings } = result;
  for (const [name, { id, failure }] of failed) {
    const path = memory.pictureOf(name);
    const recording = name === nextFailure(result)?.name ? recordingOfNext : undefined;
    // A replay shrinks such a run and draws it. Until then, the page of an earlier failure would mislead.
    if (failure.run?.isUnshrunk) rmSync(path, { force: true });
    else
      writePicturePage(
        path,
        pageOf(lab, id, failure, { replay: again(name), code, judged, hints, warnings, recording }),
      );
  }
}
