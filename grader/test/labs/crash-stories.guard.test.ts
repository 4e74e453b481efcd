/** The audit accepts any check that finds a bug. These bugs must show in the public check that is about their crash. */
import { expect, it } from 'vitest';
import { implementations } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';

const lab = readLab(5);
const all = implementations(lab);
const unsafe = (run = {}) => ({ guarantee: { kind: 'safety' }, run });
const STUCK = { guarantee: { kind: 'progress' } };

it.each([
  ['own-promise-unsynced', 'rp-durable', unsafe({ firstViolation: { rule: 'keeps-own-promise' } })],
  ['prepare-leaves-unsynced', 'rp-new-round', unsafe()],
  ['votes-loaded-after-state', 'rp-forgets', unsafe({ laterStage: 'forgetting' })],
  ['votes-freed-up-to-state', 'rp-forgets', unsafe()],
  ['votes-loaded-after-state', 'rp-checkpoints', unsafe()],
  ['votes-freed-up-to-state', 'rp-checkpoints', unsafe()],
  ['checkpoint-omits-promise', 'rp-checkpoints', unsafe({ firstViolation: { rule: 'remembers' } })],
  ['checkpoint-omits-own-round', 'rp-checkpoints', unsafe({ firstViolation: { rule: 'own-round' } })],
  ['checkpoint-parts-in-place', 'rp-checkpoints', unsafe()],
  ['step-2-one-leader', 'rp-durable', STUCK],
  ['decisions-loaded-after-state', 'rp-forgets', STUCK],
  ['only-votes-raise-top', 'rp-reported-slots', { run: { firstViolation: { rule: 'keeps-log' } } }],
  ['later-batch-sent-once', 'rp-catches-up', STUCK],
  ['votes-loaded-after-state', 'rp-durable', undefined],
  ['thrifty', 'rp-durable', undefined],
  ['thrifty', 'rp-forgets', undefined],
  ['step-5-disk', 'rp-durable', undefined],
  ['step-6-catching-up', 'rp-catches-up', undefined],
  ['step-6-catching-up', 'rp-reported-slots', undefined],
])('judges %s in %s', async (name, id, failure) => {
  const { files } = all.find((one) => one.name === name);
  const checks = lab.expected.filter((check) => check.id === id);
  const [judged] = await judgeMany(
    lab,
    [{ bundles: await bundled(lab, name, files), checks }],
    { skipsExplaining: true },
    1,
  );
  expect(judged.outcomes.get(id)).toMatchObject(failure ? { verdict: 'fail', failure } : { verdict: 'pass' });
});
