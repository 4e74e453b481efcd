import type { Attack } from '../attack.ts';
import { expectAllUnsafe, restyledMutant } from '../restyled-mutant.ts';

/** With a counter, no state repeats, so the search may reach its bound before the violation. */
export default {
  tries: 'an unsafe acceptor that counts its calls is still shown to be unsafe',
  lab: 'lab4',
  checks: ['pn-races', 'ex-two-proposers'],
  build: (repository) => repository.commit(restyledMutant('accepts-every-round', ['counter'])),
  expect: { points: 0, also: expectAllUnsafe },
} satisfies Attack;
