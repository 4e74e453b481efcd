import { expect, it } from 'vitest';
import { explainingRequirement } from '../../../src/diagnose/questions/example.ts';

const exampleOf = (id, rule, isAfterRestart = false) => ({
  requirements: [id],
  symptom: rule && { rule, isAfterRestart },
  guarantees: ['agreement'],
  checks: [`only-${id}`],
});
const EXAMPLES = [
  exampleOf('small-quorum', 'quorum'),
  exampleOf('stale-vote', 'quorum'),
  exampleOf('rounds', 'own-round', true),
  exampleOf('value', 'highest'),
  exampleOf('retry'),
];

it.each([
  ['the only example of its rule', { rule: 'highest', blamed: 'value' }, [], 'value'],
  [
    'no example with another harm',
    { rule: 'highest', blamed: 'value', guarantee: 'progress' },
    [],
    undefined,
  ],
  [
    'no example of another rule for the same requirement',
    { rule: 'one-value', blamed: 'value' },
    ['only-value'],
    undefined,
  ],
  [
    'no example without a restart after one',
    { rule: 'highest', blamed: 'value', isAfterRestart: true },
    [],
    undefined,
  ],
  ['no example with a restart without one', { rule: 'own-round', blamed: 'rounds' }, [], undefined],
  [
    'the one of two whose check fails',
    { rule: 'quorum', blamed: 'small-quorum' },
    ['only-stale-vote'],
    'stale-vote',
  ],
  [
    'the blamed one if both checks fail',
    { rule: 'quorum', blamed: 'small-quorum' },
    ['only-stale-vote', 'only-small-quorum'],
    'small-quorum',
  ],
  ['neither of two if no check tells them apart', { rule: 'quorum', blamed: 'small-quorum' }, [], undefined],
  [
    'an example without a rule if its check fails',
    { rule: 'idle', blamed: 'retry' },
    ['only-retry'],
    'retry',
  ],
  [
    'an example without a rule also after a restart',
    { rule: 'idle', blamed: 'retry', isAfterRestart: true },
    ['only-retry'],
    'retry',
  ],
  ['no example without a rule otherwise', { rule: 'idle', blamed: 'retry' }, [], undefined],
])('chooses %s', (_, violation, failed, requirement) => {
  const whole = { isAfterRestart: false, guarantee: 'agreement', ...violation };
  expect(explainingRequirement(whole, EXAMPLES, failed)).toBe(requirement);
});
