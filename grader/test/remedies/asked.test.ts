/** Staff are asked only if their answer matters. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { attentionLines } from '../../src/cli/staff/term/attention.ts';
import { needsOf } from '../../src/cli/staff/term/needs.ts';
import { findingsAbout, isOpen } from '../../src/cli/staff/term/status.ts';
import { canBeSettled } from '../../src/term/gradebook/cases/finding.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { statusOf } from '../../src/term/status/status.ts';
import { B, CASES, findingsIn, LATE, NOW, ON_TIME, result, rows, seen, termIn, termWith } from './cases.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

function stateOf(kind: string, files) {
  const [finding] = findingsIn(termWith({ ...CASES[kind], ...files }), kind);
  return finding.isBlocking ? 'held' : finding.category;
}

describe('a branch', () => {
  it('holds nothing back, and is a case only in a lab that fails', () => {
    const work = [result({ points: 100 }), result({ points: 50 }), result({ points: 49 }), {}];
    expect(work.map((files) => stateOf('other-branch', files))).toEqual([
      'note',
      'note',
      'failure',
      'failure',
    ]);
  });

  it('is no case before the work is graded, or before the deadline', () => {
    expect(stateOf('other-branch', CASES['not-graded'])).toBe('note');
    vi.setSystemTime(ON_TIME);
    expect(stateOf('other-branch', {})).toBe('note');
  });

  it('that version 8 saw merged is no finding', () => {
    const folder = termWith({
      ...rows(`3,ada,clones/ada,${B},${LATE},push,1`),
      ...result({ commit: B, at: LATE }),
      ...seen({ kind: 'merged-branch', name: 'ada', commit: B, pushedAt: ON_TIME }),
      'confirmations.csv': `lab,login,anomaly,reason,by,at\n3,ada,merged-branch ${B},late,ta,2020-03-01\n`,
    });
    expect(findingsIn(folder)).toEqual([]);
  });
});

const uploads = JSON.parse(CASES['unassigned-upload']['uploads.json'] as string).uploads.map((one) => ({
  ...one,
  unassigned: { reason: 'ambiguous', candidates: ['ada'] },
}));
const { statuses } = JSON.parse(CASES['missing-upload']['uploads.json'] as string);
const download = (given) => ({ 'uploads.json': JSON.stringify({ uploads: [], recipients: [], ...given }) });

it.each([
  ['second-repository', 'note', CASES['second-repository']],
  ['unfetchable', 'chore', CASES.unfetchable],
  ['lost-push', 'note', { ...CASES['lost-push'], 'course.json': CASES['costly-favor']['course.json'] }],
  ['unassigned-upload', 'note', download({ uploads })],
  ['missing-upload', 'note', download({ statuses })],
])('holds back for %s only work that lacks points or is late', (kind, harmless, files) => {
  const states = [{ points: 100 }, { points: 99 }, { points: 100, at: LATE }].map((given) => {
    const [{ findings, assessment }] = termIn(termWith({ ...files, ...result(given) })).students[0].labs;
    return [findings.find((one) => one.kind === kind).category, assessment.isOpen];
  });
  expect(states).toEqual([
    [harmless, false],
    ['anomaly', true],
    ['anomaly', true],
  ]);
});

describe('waiting', () => {
  it.each([
    'running-attempt',
    'undecided-days',
    'not-graded',
    'punctual-not-graded',
    'other-conditions',
    'not-searched',
    'not-collected',
  ])('for %s holds the score back, and needs no attention', (kind) => {
    const folder = termWith(CASES[kind]);
    const [term, [finding]] = [termIn(folder), findingsIn(folder, kind)];
    expect([finding.isBlocking, canBeSettled(finding)]).toEqual([true, false]);
    const printed = attentionLines(term.book, [finding], {}).join('\n');
    expect(printed).toContain(finding.text);
    expect(printed).not.toContain('Needs attention');
    const page = siteOf(term, '', { isServed: true }).get('index.html')();
    expect(page.split('<h2>Held back for now').map((part) => part.includes(`data-kind="${kind}"`))).toEqual([
      false,
      true,
    ]);
  });

  it('for an extension in an earlier lab is in no mail or exit code', () => {
    const term = termIn(termWith({ ...CASES['undecided-days'], ...CASES['running-attempt'] }));
    const listed = findingsAbout(term);
    expect(listed.map(({ kind }) => kind)).toEqual(['running-attempt', 'undecided-days']);
    expect([isOpen(term), needsOf(term, listed, {})]).toEqual([false, []]);
    expect(statusOf(term).labs[1].summary).toBe('waits for an earlier lab');
  });

  it('becomes a case if a run has not ended it', () => {
    expect(isOpen(termIn(termWith(CASES['not-graded'])))).toBe(true);
    const failure = { lab: 'lab3', what: 'failed', owner: 'ada', at: LATE, tasks: ['grade'] };
    const folder = termWith({ ...CASES['not-graded'], 'seen.jsonl': JSON.stringify(failure) });
    expect(findingsIn(folder).map(canBeSettled)).toEqual([true]);
  });
});
