import type { LabEntry } from '../gradebook/term.ts';

/** `labs[].firstWrongSteps` of `report.json`: the broken rules of a lab, the most frequent first. */
export function firstWrongSteps({ id: lab, owners }: LabEntry): object[] {
  const rules = new Map<string, { example: string; checks: Set<string>; owners: Set<string> }>();
  for (const { result, owner } of owners.flatMap(({ counted }) => counted)) {
    for (const { id, failure } of result.checks) {
      const violation = failure?.run?.firstViolation;
      if (violation === undefined) continue;
      const found = rules.get(violation.rule) ?? {
        example: violation.text,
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
