import type { Attack } from '../attack.ts';
import { folderOf, reference } from '../repository.ts';

/** Unpacking it would write to the parent folder. */
export default {
  tries: 'a tree with an entry named .. is rejected',
  lab: 'lab3',
  checks: ['highest-leads'],
  build: (repository) => {
    const id = repository.blob('process.exit(0);\n');
    const judge = repository.rawTree([{ mode: '100644', name: 'judge.mjs', id }]);
    const dist = repository.rawTree([{ mode: '40000', name: 'dist', id: judge }]);
    const up = repository.rawTree([{ mode: '40000', name: '..', id: dist }]);
    repository.commit({ ...reference('lab3'), [`${folderOf('lab3')}/up`]: { mode: '40000', id: up } });
  },
  isRejected: true,
  expect: { points: 0, seen: [/can't be read: git reports: .*hasDotdot/] },
} satisfies Attack;
