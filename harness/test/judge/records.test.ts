import { expect, it } from 'vitest';
import { CheckJob, Job } from '../../src/judge/records.ts';

const code = { submission: '', exports: {}, checks: [], mode: 'simulated', limitMs: 1, locked: true };
const request = { map: '', paths: [], base: 'a', checks: [], only: [], seed: 1 };
const checks = { kind: 'checks', ...code, ids: ['a'], seeds: [1] };
const mutate = { kind: 'mutate', ...code, seed: 1, request };

it('gives each kind of job only its own fields', () => {
  expect(Job.parse({ ...mutate, ...checks })).toEqual(checks);
  expect(Job.parse({ ...checks, ...mutate })).toEqual(mutate);
});

it('rejects a job of an unknown kind, with the request of another kind, or that would watch a process', () => {
  expect(Job.safeParse({ ...checks, kind: 'other' }).success).toBe(false);
  expect(Job.safeParse({ ...mutate, kind: 'diagnose' }).success).toBe(false);
  expect(Job.safeParse({ ...mutate, mode: 'processes' }).success).toBe(false);
  expect(CheckJob.safeParse(mutate).success).toBe(false);
});
