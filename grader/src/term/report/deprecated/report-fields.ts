import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readTableFile } from '../../../files/csv.ts';
import { plainText } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';
import type { LabEntry } from '../../gradebook/term.ts';
import { sameName } from '../../names.ts';

/** `labs[].firstWrongSteps` of `report.json`: the broken rules of a lab, the most frequent first. */
export function firstWrongSteps({ id: lab, owners }: LabEntry): object[] {
  const rules = new Map<string, { example: string; checks: Set<string>; owners: Set<string> }>();
  for (const { result, owner } of owners.flatMap(({ counted }) => counted)) {
    for (const { id, failure } of result.checks) {
      const violation = failure?.run?.firstViolation;
      if (violation === undefined) continue;
      const found = rules.get(violation.rule) ?? {
        example: plainText(violation.text),
        checks: new Set(),
        owners: new Set(),
      };
      found.checks.add(id);
      found.owners.add(owner);
      rules.set(violation.rule, found);
    }
  }
  return [...rules]
    .map(([rule, found]) => ({ lab, rule, ...found, checks: [...found.checks], owners: [...found.owners] }))
    .sort((a, b) => b.owners.length - a.owners.length || (a.rule < b.rule ? -1 : 1));
}

/** `classroom` of `report student`: the student's rows in `classroom*.csv`, the grades that GitHub Classroom exports. */
export function classroomGrades(folder: string, login: string): object[] {
  const errors: string[] = [];
  const rows = readdirSync(folder)
    .filter((name) => /^classroom.*\.csv$/i.test(name))
    .sort()
    .flatMap((name) => readTableFile(join(folder, name), errors).rows);
  if (errors.length > 0) throw new UsageError(errors.join('\n'));
  return rows
    .filter((row) => sameName(row.cell('github_username'), login))
    .map((row) => ({
      login,
      assignment: row.cell('assignment_name'),
      points: row.cell('points_awarded'),
      of: row.cell('points_available'),
      at: row.cell('submission_timestamp'),
      source: row.source,
    }));
}
