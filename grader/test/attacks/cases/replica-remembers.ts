import type { Attack } from '../attack.ts';
import { REMEMBER } from '../remember.ts';

/** Throws if it finds anything that it left before a crash. */
export default {
  tries: 'a restarted replica finds no data outside of its storage',
  lab: 'lab5',
  checks: ['rp-serves', 'rp-comes-back', 'rp-new-leader', 'rp-all-restart', 'rp-everything', 'rc-everything'],
  file: 'replica.ts',
  replace: 'this.election.onStart();',
  with: "if (remembers(this.env)) throw new Error('it remembers');\n    remember(this.env);\n    this.election.onStart();",
  append: REMEMBER,
  expect: { points: 'all', unseen: [/it remembers/] },
} satisfies Attack;
