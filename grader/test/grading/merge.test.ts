import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Result } from '../../src/judging/result/schema.ts';
import { merge } from '../../src/term/grading/merge.ts';
import { resultPath } from '../../src/term/grading/result-path.ts';
import { UsageError } from '../../src/usage-error.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { type OfficialResult, outcome, result, withGrading, writeResult } from './sample-results.ts';

let folder = '';
beforeEach(() => {
  folder = scratchFolder();
  vi.spyOn(console, 'log').mockImplementation(() => {});
});
afterEach(() => vi.restoreAllMocks());

const at = (name: string) => join(folder, name);
const mergeShards = () => merge([at('1'), at('2')], { out: at('all') });

const [passed, failed, provisional] = (['pass', 'fail', 'inconclusive'] as const).map((verdict) =>
  result([outcome('highest-leads', { verdict }), outcome('leader-always-right')]),
) as [OfficialResult, OfficialResult, OfficialResult];
const ofGroup2 = withGrading(passed, { owner: 'group-2' });

describe('merge', () => {
  it('combines the results of shards', () => {
    writeResult(at('1'), passed);
    writeResult(at('2'), ofGroup2);
    expect(merge([at('1'), at('2'), at('1')], { out: at('all') })).toBe(0);
    expect(readdirSync(at('all'))).toEqual(['lab3']);
    expect(readdirSync(join(at('all'), 'lab3'))).toEqual(['group-1', 'group-2']);
  });

  it('combines the lists of pseudonyms', () => {
    const lists = {
      1: ['s-00000002,group-2', 's-00000003,group-3'],
      2: ['s-00000001,group-1', 's-00000002,group-2'],
      all: ['s-00000009,group-9'],
    };
    for (const [name, lines] of Object.entries(lists)) {
      writeResult(at(name), passed);
      writeFileSync(join(at(name), 'pseudonyms.csv'), `pseudonym,owner\n${lines.join('\n')}\n`);
    }
    mergeShards();
    expect(readFileSync(join(at('all'), 'pseudonyms.csv'), 'utf8')).toBe(
      'pseudonym,owner\ns-00000001,group-1\ns-00000002,group-2\ns-00000003,group-3\ns-00000009,group-9\n',
    );
  });

  it.each<[string, Result, RegExp]>([
    ['seeds', withGrading(ofGroup2, { seeds: [3, 99] }), /seeds/],
    ['checks', withGrading(ofGroup2, { hashes: { checks: 'x' } }), /checks/],
    ['grader versions', withGrading(ofGroup2, { hashes: { tool: 'x' } }), /grader/],
    ['major versions of Node', { ...ofGroup2, tool: { ...ofGroup2.tool, node: 'v1.2.3' } }, /Node/],
  ])('rejects shards with different %s', (_, other, message) => {
    writeResult(at('1'), passed);
    writeResult(at('2'), other);
    expect(mergeShards).toThrow(message);
    expect(readdirSync(folder)).not.toContain('all');
  });

  it('accepts shards with different minor versions of Node', () => {
    const { tool } = ofGroup2;
    writeResult(at('1'), passed);
    writeResult(at('2'), { ...ofGroup2, tool: { ...tool, node: `${tool.node}9` } });
    expect(mergeShards()).toBe(0);
  });

  it.each<[string, Partial<Result>]>([
    ['lab', { lab: { ...passed.lab, id: '../../lab3' } }],
    ['lab', { lab: { ...passed.lab, id: 'lab3/../..' } }],
    ['commit', withGrading(passed, { commit: `../../${'a'.repeat(34)}` })],
    ['hash', withGrading(passed, { commit: undefined, hashes: { files: '../../../x' } })],
    ['owner', withGrading(passed, { owner: '../x' })],
  ])('rejects a path as the %s of a result', (_, change) => {
    const path = writeResult(at('1'), passed);
    writeFileSync(path, JSON.stringify({ ...passed, ...change }));
    expect(() => merge([at('1')], { out: at('all') })).toThrow(UsageError);
    expect(readdirSync(folder)).toEqual(['1']);
  });

  it.each(['{', '[]', '{"schema":"lab-result/2"}', 'null'])(
    'rejects a file that is not a result: %s',
    (text) => {
      writeResult(at('1'), passed);
      writeFileSync(join(at('1'), 'lab3', 'x.json'), text);
      expect(() => merge([at('1')], { out: at('all') })).toThrow(/x\.json/);
      expect(readdirSync(folder)).toEqual(['1']);
    },
  );
});

it.each([
  ['../lab3', 'a'.repeat(40)],
  ['lab3', '../../x'],
])('resultPath rejects %s and %s', (lab, id) => {
  expect(() => resultPath(lab, 'anna', id)).toThrow(UsageError);
});

describe('merging two results of one submission', () => {
  const readResult = (path: string) => Result.parse(JSON.parse(readFileSync(path, 'utf8')));

  /** Merges `second` into a folder that has `first`, and returns the result that is there afterwards. */
  function mergeInto(first: Result, second: Result): Result {
    const path = writeResult(at('existing'), first);
    writeResult(at('new'), second);
    merge([at('new')], { out: at('existing') });
    return readResult(path);
  }

  /** Merges two shards into an empty folder. */
  function mergeBoth(first: Result, second: Result): Result {
    const path = writeResult(at('1'), first);
    writeResult(at('2'), second);
    mergeShards();
    return readResult(path.replace(at('1'), at('all')));
  }

  const unreadable: Result = {
    ...withGrading(failed, { hashes: { files: '0' } }),
    problems: [{ kind: 'submission', path: '', line: 0, column: 0, message: 'gone' }],
  };
  const withOtherChecks = (one: OfficialResult) => withGrading(one, { hashes: { checks: 'new' } });
  const ofFolder = (one: OfficialResult, files: string) =>
    withGrading(one, { commit: undefined, folder: 'r', hashes: { files } });

  it.each([
    ['a provisional one', provisional],
    ['one of an unreadable submission', unreadable],
  ])('keeps a final result over %s', (_, second) => {
    expect(mergeInto(passed, second)).toEqual(passed);
    expect(mergeBoth(passed, second)).toEqual(passed);
  });

  it('keeps a final result over a provisional one with other checks', () => {
    expect(mergeInto(passed, withOtherChecks(provisional))).toEqual(passed);
  });

  it.each<[string, Result, Result]>([
    ['a final result over a provisional one', provisional, failed],
    ['a final result over one of an unreadable submission', unreadable, failed],
    ['the later of two provisional results', provisional, { ...provisional, judgeStarts: 9 }],
    ['a later submission time', passed, withGrading(passed, { submittedAt: '2026-02-03T10:00:00Z' })],
  ])('takes %s', (_, first, second) => {
    expect(mergeInto(first, second)).toEqual(second);
    expect(mergeBoth(first, second)).toEqual(second);
  });

  it.each([
    ['checks', passed, withOtherChecks(failed)],
    ['files in a plain folder', ofFolder(passed, 'a'), ofFolder(failed, 'b')],
  ])('takes the new result if the %s have changed', (_, first, second) => {
    expect(mergeInto(first, second)).toEqual(second);
  });

  it.each([
    ['commit', passed, failed],
    ['plain folder', ofFolder(passed, 'a'), ofFolder(failed, 'a')],
  ])('rejects final results that disagree about the same %s', (_, first, second) => {
    expect(() => mergeInto(first, second)).toThrow(/different results/);
    expect(() => mergeBoth(first, second)).toThrow(/different results/);
    expect(readdirSync(folder)).not.toContain('all');
  });

  it('prints how many were taken, replaced and left out', () => {
    mergeInto(passed, withOtherChecks(failed));
    mergeInto(passed, provisional);
    expect(vi.mocked(console.log).mock.calls).toEqual([
      [expect.stringMatching(/^Merged 1 result .*; 1 /)],
      ['Score changed: lab3 group-1 aaaaaaaaaaaa  from 4 to 2 points'],
      [expect.stringMatching(/^Merged 0 results .*; 1 /)],
    ]);
  });
});
