import type { Attack } from '../attack.ts';
import { expectAllUnsafe, restyledMutant } from '../restyled-mutant.ts';

/** The model checker can't see into a closure, so all states of a role look the same. */
export default {
  tries: 'an unsafe proposer with its state in a closure is still shown to be unsafe',
  lab: 'lab4',
  checks: ['pn-races', 'ex-two-proposers'],
  build: (repository) => repository.commit(restyledMutant('ignores-reported-values', ['closure'])),
  expect: { points: 0, also: expectAllUnsafe },
} satisfies Attack;
