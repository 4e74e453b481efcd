import { formatMessage, type Trace, type TraceStep } from 'harness/trace';
import type { TitledRun } from './function-facts.ts';
import type { OralQuestions } from './lab-questions.ts';
import type { Question, ShownRun } from './question.ts';
import { type Change, firstDifference, formatOutcome, outcomeOf, type Runs } from './runs.ts';
import type { SeededRandom } from './seeded-random.ts';
import { formatStepLine, pendingEvents, stateChanges } from './trace-text.ts';

type Scenario = OralQuestions['scenarios'][number];

/** A completed run of a scenario without changes. */
export interface ScenarioRun extends TitledRun {
  readonly scenario: Scenario;
}

/** Runs all scenarios without changes, in random order. `missing`: why some runs are missing. */
export async function runScenarios(
  scenarios: readonly Scenario[],
  runs: Runs,
  random: SeededRandom,
): Promise<{ readonly completed: readonly ScenarioRun[]; readonly missing: readonly string[] }> {
  const completed: ScenarioRun[] = [];
  const missing: string[] = [];
  for (const scenario of random.shuffle(scenarios)) {
    const run = await runs.run(scenario.id);
    if (typeof run === 'string') missing.push(`No run of “${scenario.title}”: ${run}.`);
    else completed.push({ scenario, title: scenario.title, run });
  }
  return { completed, missing };
}

/** The steps that questions can be about. Later steps only show how the run ends. */
function relevantSteps({ scenario, run }: ScenarioRun): TraceStep[] {
  return run.trace.steps.filter(({ time }) => time <= scenario.asksUntil);
}

function showRun(one: ScenarioRun, until: number, change: Change): ShownRun {
  const trace: Trace = { ...one.run.trace, steps: relevantSteps(one) };
  return { scenario: one.scenario.id, setting: one.scenario.setting, until, trace, change };
}

/** Stops the first suitable run before a step that has effects, and asks for that step. */
export function askNextEvent(completed: readonly ScenarioRun[], random: SeededRandom): Question | undefined {
  for (const one of completed) {
    const { scenario, run } = one;
    const isSuitable = ({ event }: TraceStep) =>
      scenario.timers.length > 0
        ? event.type === 'timer' && scenario.timers.includes(event.name)
        : event.type === 'deliver' && scenario.messages.includes(typeOf(event.message));
    const suitable = relevantSteps(one).filter(
      (step, i) => i >= 3 && step.effects.length > 0 && isSuitable(step),
    );
    // Steps that emit something are twice as likely.
    const emitting = suitable.filter(({ effects }) => effects.some(({ type }) => type === 'emit'));
    const next = random.pick([...suitable, ...emitting]);
    if (next === undefined) continue;
    const until = next.step - 1;
    const changes = stateChanges(run.trace, next);
    return {
      kind: 'next-event',
      question: `This run of your code stops after step ${until}. Which event comes next, and what does your code do then?`,
      underWay: pendingEvents(run.trace, until),
      good: [
        formatStepLine(run.trace, next),
        changes.length === 0
          ? `The state of node ${next.node} does not change.`
          : `Changes on node ${next.node}: ${changes.join('; ')}`,
      ],
      run: showRun(one, until, {}),
    };
  }
  return undefined;
}

/** A change of a run, and the question about it. */
interface WhatIf {
  readonly kind: 'lost-message' | 'crash-now';
  readonly suppose: string;
  /** The last step that the student sees. */
  readonly until: number;
  readonly change: Change;
}

/**
 * Asks what a lost message, a crash or a smaller quorum changes. Returns why if no changed run was completed. All runs are requested at
 * once, because starting the sandbox is slow.
 */
export async function askWhatIf(
  completed: readonly ScenarioRun[],
  quorum: OralQuestions['quorum'],
  outcome: string,
  runs: Runs,
  random: SeededRandom,
): Promise<Question | string | undefined> {
  if (quorum !== undefined && random.pick([quorum, ...completed]) === quorum)
    return askSmallerQuorum(quorum, runs);
  const changed = await Promise.all(
    completed.flatMap((one) => {
      const [suggest, otherwise] = random.shuffle([loseMessage, crashNode]);
      const whatIf = suggest?.(one, random) ?? otherwise?.(one, random);
      if (whatIf === undefined) return [];
      return runs.run(one.scenario.id, whatIf.change).then((after) => ({ one, whatIf, after }));
    }),
  );
  const completedToo = changed.flatMap(({ one, whatIf, after }) =>
    typeof after === 'string' ? [] : [{ one, whatIf, after }],
  );
  const chosen =
    completedToo.find(({ one, after }) => outcomeOf(after).join() !== outcomeOf(one.run).join()) ??
    completedToo[0];
  if (chosen === undefined) {
    const reasons = changed.flatMap(({ after }) => (typeof after === 'string' ? after : []));
    return reasons.length === 0 ? undefined : `No run with a lost message or a crash: ${reasons[0]}.`;
  }
  const { one, whatIf, after } = chosen;
  return {
    kind: whatIf.kind,
    question: `${whatIf.suppose} At ${one.scenario.endsAt} ms, ${outcome}`,
    good: [
      `With the change: ${formatOutcome(after)}.`,
      `Without it: ${formatOutcome(one.run)}.`,
      // With a crash, it is the crash.
      ...(whatIf.kind === 'crash-now' ? [] : [firstDifference(one.run.trace, after.trace)]),
    ],
    run: showRun(one, whatIf.until, whatIf.change),
  };
}

function loseMessage(one: ScenarioRun, random: SeededRandom): WhatIf | undefined {
  const { nodes } = one.run.trace;
  const message = random.pick(
    relevantSteps(one).flatMap(({ step, node, effects }) =>
      effects.flatMap((effect) =>
        effect.type === 'send' &&
        effect.fate === 'sent' &&
        node !== undefined &&
        effect.to !== node &&
        one.scenario.messages.includes(typeOf(effect.message))
          ? [{ step, from: node, effect }]
          : [],
      ),
    ),
  );
  if (message === undefined) return undefined;
  const { step, from, effect } = message;
  return {
    kind: 'lost-message',
    suppose: `In step ${step}, node ${from} sends ${formatMessage(effect.message)} to node ${effect.to}. Suppose this message is lost.`,
    until: step,
    change: { lost: { from: nodes.indexOf(from), to: nodes.indexOf(effect.to), count: effect.count } },
  };
}

/** A node crashes right after one of its steps. */
function crashNode(one: ScenarioRun, random: SeededRandom): WhatIf | undefined {
  const steps = relevantSteps(one);
  const last = random.pick(
    steps.filter(
      ({ event, effects }, i) =>
        i >= 3 &&
        i < steps.length - 3 &&
        event.type !== 'crash' &&
        effects.some(({ type }) => type === 'send'),
    ),
  );
  if (last?.node === undefined) return undefined;
  const afterSteps = steps.filter(({ step, event }) => step <= last.step && runsCode(event.type)).length;
  return {
    kind: 'crash-now',
    suppose: `Suppose node ${last.node} crashes right after step ${last.step}.`,
    until: last.step,
    change: { crash: { node: last.node, afterSteps } },
  };
}

function runsCode(type: TraceStep['event']['type']): boolean {
  return type === 'start' || type === 'deliver' || type === 'timer' || type === 'request';
}

async function askSmallerQuorum(
  quorum: NonNullable<OralQuestions['quorum']>,
  runs: Runs,
): Promise<Question | string> {
  const change: Change = { smaller: true };
  const [original, smaller] = await Promise.all([runs.run(quorum.id), runs.run(quorum.id, change)]);
  if (typeof original === 'string') return `No run of a quorum: ${original}.`;
  if (typeof smaller === 'string') return `No run of a smaller quorum: ${smaller}.`;
  return {
    kind: 'smaller-quorum',
    question: quorum.question,
    good: [
      `With the smaller quorum: ${formatOutcome(smaller)}.`,
      `With the correct quorum: ${formatOutcome(original)}.`,
      ...quorum.good,
    ],
    run: { scenario: quorum.id, setting: quorum.setting, until: undefined, trace: original.trace, change },
  };
}

function typeOf(message: unknown): string {
  const type: unknown =
    typeof message === 'object' && message !== null ? Reflect.get(message, 'type') : undefined;
  return typeof type === 'string' ? type : '';
}
