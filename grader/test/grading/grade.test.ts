import { describe, expect, it } from 'vitest';
import type { Lab } from '../../src/course/catalogue.ts';
import type { JailOptions, JailRun } from '../../src/jail/run.ts';
import type { Sandbox } from '../../src/jail/sandbox.ts';
import type { JudgingRequest } from '../../src/judging/result/judging-records.ts';
import type { Result } from '../../src/judging/result/schema.ts';
import { gradeLab } from '../../src/term/grading/grade.ts';
import { overlay, provenance, SECRET, lab as simulatedLab, terms } from './sample-results.ts';

/** Its submissions run in processes of their own. */
const lab = { ...simulatedLab, manifest: { ...simulatedLab.manifest, processes: ['**/*.ts'] } };
const PUBLIC = 'highest-leads';
const HIDDEN = 'leader-always-right';

/** One run of the sandbox: what it reports, and how it ends. */
interface Run {
  readonly records: readonly unknown[];
  readonly ending?: JailRun['ending'];
}

/** A sandbox that replays these runs, and collects the requests. */
function fakeSandbox(runs: readonly Run[]) {
  const requests: JudgingRequest[] = [];
  const sandbox: Sandbox = {
    kind: 'bubblewrap',
    tree: '',
    launcher: undefined,
    remove: () => {},
    run: async (_, { input = '', onRecord }: JailOptions) => {
      const { records = [], ending = 'itself' as const } = runs[requests.length] ?? {};
      requests.push(JSON.parse(input));
      for (const record of records) onRecord(record);
      return { ending, exit: 'exit code 1', stderr: 'last words', ms: 1 };
    },
  };
  return { sandbox, requests };
}

const examined = { type: 'examined', problems: [] };
const ended = (id: string, verdict: string, more: { reason?: string; failure?: object } = {}) => ({
  type: 'ended',
  outcome: { id, verdict, runs: 1, ms: 1, output: '', ...more },
});
type Ended = ReturnType<typeof ended>;
const judged = (outcomes: readonly Ended[]) => ({
  type: 'judged',
  declared: lab.expected.map(({ id }) => id),
  outcomes: outcomes.map(({ outcome }) => outcome),
  starts: 1,
});
const finished = (...outcomes: readonly Ended[]): Run => ({ records: [examined, judged(outcomes)] });

/** A lab whose checks depend on a seed. */
const randomLab: Lab = {
  ...lab,
  expected: lab.expected.map((check) => ({ ...check, kind: 'property' as const })),
};

const grade = (...runs: readonly Run[]) => gradeIn(lab, ...runs);

async function gradeIn(lab: Lab, ...runs: readonly Run[]) {
  const { sandbox, requests } = fakeSandbox(runs);
  let aloneCount = 0;
  const provisional: Result[] = [];
  const alone = <T>(run: () => Promise<T>) => {
    aloneCount++;
    return run();
  };
  const graded = await gradeLab(sandbox, lab, overlay, provenance, terms, alone, {
    onOpen: (result) => {
      expect(aloneCount).toBe(0);
      provisional.push(result);
    },
  });
  const sequencesOf = requests.map(({ lab, patience }) => [lab.expected.map(({ id }) => id), patience]);
  return { graded, provisional, requests, runs: sequencesOf, aloneCount };
}

describe('gradeLab', () => {
  it('keeps hidden checks and secret seeds out of the first sandbox', async () => {
    const { graded, requests } = await gradeIn(
      randomLab,
      finished(ended(PUBLIC, 'pass')),
      finished(ended(PUBLIC, 'pass'), ended(HIDDEN, 'pass')),
    );
    const [first, second] = requests;
    expect(requests).toHaveLength(2);
    expect(JSON.stringify(first)).not.toContain(String(SECRET));
    for (const { code } of lab.checks.filter(({ hidden }) => hidden))
      expect(first?.lab.checks.map((file) => file.code)).not.toContain(code);
    expect(first?.lab.expected.map(({ id }) => id)).toEqual([PUBLIC]);
    expect(first?.seeds).toEqual([3]);
    expect(second).toMatchObject({ seeds: [3, SECRET], seedsOf: { [PUBLIC]: [SECRET] } });
    expect(graded).toMatchObject({ points: 4, checks: [{ runs: 2 }, {}], judgeStarts: 2 });
  });

  it('needs one sandbox if submissions have no processes', async () => {
    const { graded, requests } = await gradeIn(
      simulatedLab,
      finished(ended(PUBLIC, 'pass'), ended(HIDDEN, 'pass')),
    );
    expect(requests).toMatchObject([{ seeds: [3, SECRET] }]);
    expect(graded.points).toBe(4);
  });

  it('fails a public check that fails only with a secret seed', async () => {
    const { graded } = await gradeIn(
      randomLab,
      finished(ended(PUBLIC, 'pass')),
      finished(ended(PUBLIC, 'fail'), ended(HIDDEN, 'pass')),
    );
    expect(graded.checks.map(({ verdict }) => verdict)).toEqual(['fail', 'pass']);
  });

  it.each([
    ['failed', randomLab, 'fail'],
    ["isn't random", lab, 'pass'],
  ])('runs a public check only once if it %s', async (_, ofKind, verdict) => {
    const first = finished(ended(PUBLIC, verdict));
    const { runs } = await gradeIn(ofKind, first, finished(ended(HIDDEN, 'pass')));
    expect(runs).toEqual([
      [[PUBLIC], 1],
      [[HIDDEN], 1],
    ]);
  });

  it('repeats a public check that did not finish with the secret seeds', async () => {
    const { graded, runs } = await gradeIn(
      randomLab,
      finished(ended(PUBLIC, 'pass')),
      { records: [examined, ended(HIDDEN, 'pass')], ending: 'silent' },
      finished(ended(PUBLIC, 'pass')),
      finished(ended(PUBLIC, 'fail')),
    );
    expect(runs.slice(2)).toEqual([
      [[PUBLIC], 4],
      [[PUBLIC], 4],
    ]);
    expect(graded).toMatchObject({ points: 2, provisional: false });
  });
});

describe('a check that timed out', () => {
  const first = finished(ended(PUBLIC, 'pass'));
  const timedOut = finished(ended(HIDDEN, 'inconclusive', { reason: 'silent' }));

  it('runs again alone with four times the timeout', async () => {
    const { graded, runs, aloneCount, provisional } = await grade(
      first,
      timedOut,
      finished(ended(HIDDEN, 'pass')),
    );
    expect(runs).toEqual([
      [[PUBLIC], 1],
      [[HIDDEN], 1],
      [[HIDDEN], 4],
    ]);
    expect(aloneCount).toBe(1);
    expect(graded).toMatchObject({ points: 4, provisional: false });
    expect(provisional).toMatchObject([{ points: 2, provisional: true }]);
  });

  it('earns nothing if it times out again, and the result is provisional', async () => {
    const { graded, runs } = await grade(first, timedOut, { records: [examined], ending: 'too-long' });
    expect(runs).toHaveLength(3);
    expect(graded).toMatchObject({ points: 2, provisional: true });
    expect(graded.flags.join()).toContain('2400 s');
  });

  it('runs again if its whole sandbox timed out', async () => {
    const { graded, runs } = await grade(
      first,
      { records: [examined], ending: 'silent' },
      finished(ended(HIDDEN, 'fail')),
    );
    expect(runs[2]).toEqual([[HIDDEN], 4]);
    expect(graded).toMatchObject({ points: 2, provisional: false });
  });
});

describe('a submission that uses up the resources of its jail', () => {
  const started = (id: string) => ({ type: 'started', id });
  const gradeSimulated = (...runs: readonly Run[]) => gradeIn(simulatedLab, ...runs);
  const exhausted = (...records: readonly unknown[]): Run => ({
    records: [examined, ...records],
    ending: 'cpu',
  });

  it('fails the check that was running, and the others run again', async () => {
    const { graded, runs } = await gradeSimulated(
      exhausted(started(PUBLIC), started(HIDDEN)),
      exhausted(started(HIDDEN)),
      finished(ended(PUBLIC, 'pass')),
    );
    expect(runs).toEqual([
      [[PUBLIC, HIDDEN], 1],
      [[PUBLIC, HIDDEN], 4],
      [[PUBLIC], 4],
    ]);
    expect(graded).toMatchObject({
      provisional: false,
      checks: [
        { verdict: 'pass' },
        { verdict: 'fail', failure: { message: expect.stringMatching(/320 s/) } },
      ],
    });
  });

  it('has a final result after three attempts', async () => {
    const { graded, runs } = await gradeSimulated(exhausted(), exhausted(), exhausted(), exhausted());
    expect(runs).toHaveLength(4);
    expect(graded).toMatchObject({ points: 0, provisional: false });
  });
});

describe('a search that reached its limit', () => {
  it('has a final result, and does not run again', async () => {
    const search = ended(PUBLIC, 'inconclusive', { reason: '1,000,000 worlds' });
    const { graded, runs } = await gradeIn(
      simulatedLab,
      finished(
        { ...search, outcome: { ...search.outcome, cause: 'search' } } as Ended,
        ended(HIDDEN, 'pass'),
      ),
    );
    expect(runs).toHaveLength(1);
    expect(graded).toMatchObject({ points: 2, provisional: false });
  });
});

describe('a type check that timed out', () => {
  const why = 'The type check did not end within 60 s.';
  const unexamined = { records: [{ type: 'unexamined', why }] };

  it('runs again with four times the timeout', async () => {
    const { graded, runs } = await grade(
      unexamined,
      finished(ended(PUBLIC, 'pass')),
      finished(ended(HIDDEN, 'pass')),
    );
    expect(runs).toEqual([
      [[PUBLIC], 1],
      [[PUBLIC], 4],
      [[HIDDEN], 4],
    ]);
    expect(graded).toMatchObject({ points: 4, provisional: false, problems: [], flags: [] });
  });

  it('makes the result provisional if it times out again', async () => {
    const { graded } = await grade(unexamined, unexamined);
    expect(graded).toMatchObject({ points: 0, provisional: true, problems: [] });
    expect(new Set(graded.checks.map(({ reason }) => reason))).toEqual(new Set([why]));
  });
});

describe('records from the sandbox', () => {
  const gradeWith = async (...records: unknown[]) => (await grade({ records }, finished())).graded;

  it.each([
    ['before the examination', [ended(PUBLIC, 'pass'), examined, judged([])]],
    ['after the end', [examined, judged([ended(PUBLIC, 'fail')]), ended(PUBLIC, 'pass')]],
    ['about unknown checks', [examined, ended('no-such-check', 'pass'), judged([ended('another', 'pass')])]],
    [
      'if they are malformed',
      [examined, { type: 'ended', outcome: { id: PUBLIC, verdict: 'pass', points: 100 } }, judged([])],
    ],
  ])('are ignored %s', async (_, records) => {
    const { points, checks } = await gradeWith(...records);
    expect(points).toBe(0);
    expect(checks).toHaveLength(2);
  });

  it('about problems in files do not block other checks', async () => {
    const problem = { kind: 'structure', path: 'a.ts', line: 1, column: 1, message: 'eval' };
    const graded = await gradeWith(
      { type: 'examined', problems: [problem] },
      judged([ended(PUBLIC, 'pass')]),
    );
    expect(graded).toMatchObject({ points: 2, problems: [problem] });
  });
});
