import { expect, it } from 'vitest';
import { readMistakes } from '../../bench/lines/mistakes.ts';
import { baseOf } from '../../src/authoring/audit/lines.ts';
import { mutated } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { readCourseHere } from '../../src/course/course-here.ts';
import { withScratch } from '../../src/files/scratch.ts';
import { writeTree } from '../../src/files/write.ts';
import { judgeSubmission } from '../../src/judging/judging.ts';

it('tells of a failing stage before a check of a later stage starts', async () => {
  const lab = readLab(3);
  const mistake = readMistakes(lab).find(({ name }) => name === 'observers-get-old-leader');
  const events = [];
  await withScratch('early', (folder) => {
    const files = mutated(baseOf(lab, mistake), mistake);
    writeTree(
      folder,
      files.map(({ path, text }) => [path, text]),
    );
    const options = { folder, workers: 1, shrinksOnlyNext: true };
    return judgeSubmission(lab, readCourseHere(), options, ({ type, stage, check }) => {
      if (type === 'started') events.push(lab.manifest.stages.findIndex(({ id }) => id === check.stage) + 1);
      if (type === 'failing') events.push(stage);
    });
  });
  expect([...new Set(events)].slice(0, 4)).toEqual([1, 2, 'stage 2', 3]);
});
