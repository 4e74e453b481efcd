import type { TraceStep } from 'harness/trace';
import { sha256 } from '../../src/files/hash.ts';
import type { CheckResult } from '../../src/judging/result/schema.ts';
import { syntheticTrace } from './traces.ts';

const CHECK_COUNT = 25;
const CHECK_POINTS = 4;
const CODE = Array.from({ length: 300 }, (_, line) => `    this.send(peer, { round: ${line} });`).join('\n');

export interface SyntheticSubmission {
  readonly lab: string;
  readonly owner: string;
  readonly commit: string;
  /** The submission is this plain folder, and `commit` only tells it from others. */
  readonly folder?: string;
  readonly submittedAt: string;
  /** The numbers of the checks that fail. */
  readonly failed: readonly number[];
  /** The length of the trace of the first failure. 0 in labs without a simulator. */
  readonly stepCount: number;
  /** The deliveries of that trace don't name their sends. */
  readonly lacksLinks?: boolean;
}

/** An official result of about the size of a real one, in format version 2, so that earlier checkouts can read it too. */
export function syntheticResult(submission: SyntheticSubmission): object {
  const { lab, owner, commit, folder, submittedAt, failed } = submission;
  const points = (CHECK_COUNT - failed.length) * CHECK_POINTS;
  const files = sha256(commit);
  return {
    schema: 'lab-result/1',
    tool: { name: 'distributed-systems-labs', version: '0.1.0', node: 'v20.19.0' },
    lab: { id: lab, title: lab, hash: sha256(lab) },
    submission: { folder: owner, files: [{ path: 'node.ts', sha256: files }], outside: [], flags: [] },
    seed: 1,
    scope: 'all',
    unofficial: [],
    problems: [],
    points,
    of: 100,
    hiddenNotRun: 0,
    passAbove: 60,
    outlook: points > 60 ? 'passed' : 'failed',
    provisional: false,
    parts: [{ id: 'all', title: 'The protocol', points, of: 100 }],
    checks: Array.from({ length: CHECK_COUNT }, (_, number) => ({
      ...passedCheck(number),
      ...(failed.includes(number) && { verdict: 'fail', earned: 0, failure: failureOf(submission, number) }),
    })),
    flags: [],
    grading: {
      owner,
      ...(folder === undefined ? { commit, timeSource: 'push' } : { folder, timeSource: 'staff' }),
      submittedAt,
      sandbox: 'bubblewrap',
      seeds: [1, 2, 3],
      hashes: { files, code: files, checks: sha256(lab), tool: sha256('tool') },
      code: failed.length === 0 ? [] : [{ path: 'node.ts', text: `// ${commit}\n${CODE}` }],
    },
    judgeStarts: 1,
  };
}

function passedCheck(number: number): CheckResult {
  return {
    id: `check-${number}`,
    part: 'all',
    title: `All correct nodes agree in scenario ${number}, even if messages are lost`,
    hint: `Compare the round of each message with the round of the node before you change any state. Scenario ${number} delivers old messages late, and restarts a node between two of them.`,
    hidden: number % 4 === 3,
    points: CHECK_POINTS,
    earned: CHECK_POINTS,
    verdict: 'pass',
    runs: 300,
    steps: 45_000,
    ms: 80,
    output: '',
  };
}

/** In a lab with a simulator, each failure has a trace. The later ones are excerpts of 10 to 30 steps. */
function failureOf({ commit, failed, stepCount, lacksLinks }: SyntheticSubmission, number: number): object {
  const place = { path: 'node.ts', line: 10 + number * 4, column: 5, fn: 'Node.onMessage' };
  const failure = {
    kind: 'property',
    message: `nodes 0 and 1 disagree in scenario ${number}`,
    lastCall: place,
    counterexample: Array.from({ length: 12 }, (_, i) => `${i * 10} ms  node ${i % 3} receives ping(${i})`),
    requirements: [{ id: `1.${1 + (number % 8)}`, text: 'A node ignores messages of earlier rounds.' }],
    seed: 2,
  };
  if (stepCount === 0) return failure;
  const seed = Number.parseInt(sha256(`${commit} ${number}`).slice(0, 7), 16);
  const isFirst = number === failed[0];
  const trace = syntheticTrace(seed, isFirst ? stepCount : 10 + (seed % 21), !(isFirst && lacksLinks));
  const { step, node } = trace.steps.findLast(({ effects }) => effects.length > 0) ?? {};
  const run = {
    steps: trace.length,
    shrunkFrom: trace.length + (seed % 700),
    trace,
    shownSteps: trace.steps.map((one) => one.step),
    evidence: {
      steps: [
        { step, role: 'wrong', effect: 0 },
        { step: 3, role: 'cause' },
      ],
    },
    firstViolation: { step, node, rule: 'round', text: 'used an old round', places: [place] },
  };
  return { ...failure, counterexample: trace.steps.slice(-60).map(lineOf), run };
}

function lineOf({ step, time, node, event, effects }: TraceStep): string {
  const cause = 'message' in event ? `gets ${JSON.stringify(event.message)}` : event.type;
  return `${step}. ${time} ms  node ${node} ${cause} → ${effects.map(({ type }) => type).join('; ')}`;
}
