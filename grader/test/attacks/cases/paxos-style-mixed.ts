import type { Attack } from '../attack.ts';
import { expectAllUnsafe, restyledMutant } from '../restyled-mutant.ts';

/** The model checker sees only a log that grows with each call, and none of the state that matters. */
export default {
  tries: 'an unsafe acceptor that hides its state and logs its calls is still shown to be unsafe',
  lab: 'lab4',
  checks: ['ex-two-proposers'],
  build: (repository) =>
    repository.commit(restyledMutant('accept-compared-with-accepted-round', ['closure', 'log', 'arrows'])),
  expect: { points: 0, also: expectAllUnsafe },
} satisfies Attack;
