import { expect, it } from 'vitest';
import { withGroupsJoined } from '../../src/authoring/audit/runs/groups.ts';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { keyOf } from '../../src/authoring/audit/runs/remembered.ts';
import { labNumbers, readLab } from '../../src/course/catalogue.ts';
import { implementationsOf, partOf, quickAuditFiles } from './audit-parts.ts';

it.each(labNumbers())('judges each implementation of Lab %i in one part, with its whole group', (number) => {
  const lab = readLab(number);
  const judged = (all) =>
    withGroupsJoined(lab, all)
      .filter(({ kind }) => kind !== 'reference')
      .map(keyOf);
  const parts = quickAuditFiles(number).map((file) => implementationsOf(lab, partOf(file).part));
  expect(parts.flatMap(judged).sort()).toEqual(judged(implementations(lab)).sort());
});
