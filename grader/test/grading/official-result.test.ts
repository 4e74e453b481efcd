import { describe, expect, it } from 'vitest';
import { checksHash } from '../../src/course/checks-hash.ts';
import { UnreadableSubmission } from '../../src/submissions/selection.ts';
import { officialResult } from '../../src/term/grading/official-result.ts';
import { lab, outcome, overlay, provenance, result, SECRET, terms } from './sample-results.ts';

describe('an official result', () => {
  it('records everything that is needed to repeat it', () => {
    expect(result([outcome('highest-leads')]).grading).toEqual({
      owner: 'group-1',
      commit: 'a'.repeat(40),
      submittedAt: '2026-02-01T10:00:00Z',
      timeSource: 'push',
      sandbox: 'bubblewrap',
      seeds: [3, SECRET],
      hashes: {
        files: overlay.hash,
        syntax: expect.stringMatching(/^[0-9a-f]{64}$/),
        checks: checksHash(lab),
        tool: 'tool',
      },
      code: overlay.files,
    });
  });

  it('keeps the finished checks of a stopped judge, and is provisional', () => {
    const cut = 'stopped: it took longer than 600 s';
    const stopped = result([outcome('highest-leads')], { declared: undefined, cut });
    expect(stopped).toMatchObject({
      points: 2,
      provisional: true,
      checks: [{ verdict: 'pass' }, { verdict: 'inconclusive', reason: cut }],
      flags: [cut],
    });
  });

  it('has 0 points and the reason for an unreadable submission', () => {
    const unreadable = new UnreadableSubmission('no commit');
    expect(officialResult(lab, unreadable, undefined, provenance, terms)).toMatchObject({
      points: 0,
      problems: [{ kind: 'submission', message: 'no commit' }],
    });
  });

  it('is unofficial without the jail', () => {
    const { unofficial } = officialResult(lab, overlay, undefined, provenance, { ...terms, sandbox: 'none' });
    expect(unofficial).toEqual([expect.stringContaining('--sandbox=none')]);
  });

  it('flags truncated output', () => {
    const { flags } = result([outcome('highest-leads', { printed: 3_000_000 })]);
    expect(flags).toEqual([expect.stringContaining('3.0 MB')]);
  });
});

it('hashes the code of a result without its comments', () => {
  const hashOf = (text: string) =>
    officialResult(lab, { ...overlay, files: [{ path: 'own.ts', text }] }, undefined, provenance, terms)
      .grading?.hashes.syntax;
  expect(hashOf('f(1) // One')).toBe(hashOf('f(1);'));
  expect(hashOf('f(2);')).not.toBe(hashOf('f(1);'));
});
