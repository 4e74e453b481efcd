import { expect, it } from 'vitest';
import { readMistakes } from '../../bench/lines/mistakes.ts';
import { baseOf } from '../../bench/lines/reports.ts';
import { mutated } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { readCourseHere } from '../../src/course/course-here.ts';
import { judge } from '../../src/judging/judge/judge.ts';
import { Loading } from '../../src/judging/load/load.ts';
import { planCheck } from '../../src/judging/plan/plan-check.ts';

it('tells of a failing stage before a check of a later stage starts', async () => {
  const lab = readLab(3);
  const mistake = readMistakes(lab).find(({ name }) => name === 'observers-get-old-leader');
  const events = [];
  const report = ({ type, stage, check }) => {
    if (type === 'started') events.push(lab.manifest.stages.findIndex(({ id }) => id === check.stage) + 1);
    if (type === 'failing') events.push(stage);
  };
  const plan = planCheck(lab, readCourseHere(), { type: 'check' });
  const loading = new Loading(
    { folder: '', files: mutated(baseOf(lab, mistake), mistake), outside: [] },
    plan.loading,
  );
  // A second judge would begin with the last stage.
  await judge(loading, { ...plan, judges: { ...plan.judges, maxWorkers: 1 } }, [], { report });
  expect([...new Set(events)].slice(0, 4)).toEqual([1, 2, 'stage 2', 3]);
});
