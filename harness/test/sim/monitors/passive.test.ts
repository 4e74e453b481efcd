import { expect, it } from 'vitest';
import { Findings } from '../../../src/sim/findings.ts';

it.each([
  [undefined, true],
  [true, false],
])(
  'a wrong step with isPassive %s explains a failure, and endangers the run: %s',
  (isPassive, isEndangered) => {
    const violation = { rule: 'sums', text: 'added wrongly', handlers: [], isPassive };
    const findings = new Findings({ violations: [{ violation, step: 3, time: 20 }] });
    findings.guarded.add('atomicity');
    findings.reignStarts.push(0);
    expect(findings.causeOf({ guarantee: { id: 'atomicity', kind: 'safety' } })?.violation).toBe(violation);
    expect(findings.isEndangered).toBe(isEndangered);
    expect(findings.leads.length > 0).toBe(isEndangered);
  },
);
