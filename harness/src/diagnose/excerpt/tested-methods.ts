/**
 * Finds the methods that checks of earlier stages called directly and found right. An excerpt leaves them out: such a method usually only
 * works on what its caller gave it. No manifest says what a check calls, so those checks are repeated with a recorder.
 */
import type { AnyNode } from 'acorn';
import fc from 'fast-check';
import type { Body } from '../../checks/lab-test.ts';
import { groupsOf } from '../../evidence/steps.ts';
import type { SubjectBody } from '../../run/subject.ts';
import { type RecordedRun, withRecorder } from '../graph/record.ts';
import type { Call, Evaluation } from '../graph/recorder.ts';
import type { DiagnosisRequest } from '../records.ts';
import { isInside, type Site, type Sites } from '../sites.ts';
import type { Load } from '../trials.ts';
import { stackOf } from './trail.ts';

/** In steps, for each check. Later steps rarely call another method. */
const MAX_COST = 100;

interface Tested {
  /** Whether an expression ran in such a method. */
  readonly isRight: (one: Evaluation) => boolean;
  /** Whether the place that a rule gave for its wrong step is in such a method. */
  readonly isPlaceTested: boolean;
}

/**
 * `quoted` is the code that the excerpt may show, and `passed` are the checks of those stages. The class that the failing check itself
 * tests never counts, because each stage adds to it.
 */
export async function testedMethods(
  quoted: readonly Evaluation[],
  { place, editedFiles = [] }: DiagnosisRequest,
  run: RecordedRun,
  passed: readonly Body<unknown>[],
  load: Load,
): Promise<Tested> {
  const unchanged = { isRight: () => false, isPlaceTested: false };
  if (run.hasThrown || passed.length === 0) return unchanged;
  const { sites } = run.graph;
  const underTest = classesUnderTest(run);
  const mayBeTested = ({ owner, path }: Site): boolean =>
    owner !== undefined && !underTest.has(owner) && !editedFiles.includes(path);
  const methodsOf = (one: Evaluation): readonly AnyNode[] =>
    mayBeTested(one.site) ? functionsAround(one) : [];
  const atPlace = sites.all.find((site) => {
    if (!site.isEntry || site.path !== place?.path || !mayBeTested(site)) return false;
    const { line, endLine } = sites.linesAround(site);
    return line <= place.line && place.line <= endLine;
  })?.fn;
  if (atPlace === undefined && quoted.flatMap(methodsOf).length === 0) return unchanged;
  const tested = await calledMethods(passed, underTest, sites, load);
  return {
    isRight: (one) => methodsOf(one).some((method) => tested.has(method)),
    isPlaceTested: atPlace !== undefined && tested.has(atPlace),
  };
}

/** The classes in which the steps of a run begin. */
function classesUnderTest({ graph, run }: RecordedRun): ReadonlySet<AnyNode | undefined> {
  const calls = graph.recorder.calls.filter((call) => call.run === run && isDirect(call));
  return new Set(groupsOf(calls, ({ step }) => String(step)).map(([first]) => classOf(first)));
}

/** A check that runs a class under test doesn't count: through its callbacks, it may call methods that the student added. */
function calledMethods(
  checks: readonly Body<unknown>[],
  underTest: ReadonlySet<AnyNode | undefined>,
  sites: Sites,
  load: Load,
): Promise<ReadonlySet<AnyNode>> {
  return withRecorder(sites, load, async ({ recorder, subject, trials }) => {
    const methods = new Set<AnyNode>();
    for (const body of checks.flatMap(oneRunOf)) {
      const start = recorder.calls.length;
      const calls = (): readonly Call[] => recorder.calls.slice(start).filter(isDirect);
      const counts = (): boolean => !calls().some((call) => underTest.has(classOf(call)));
      await trials.run(subject, body, MAX_COST, {
        onSimulation: (simulation) =>
          simulation.afterEachStep(() => {
            if (!counts()) throw new Error('the rest of this run is not needed');
          }),
      });
      if (counts()) for (const { routine } of calls()) methods.add(routine);
    }
    return methods;
  });
}

function oneRunOf(body: Body<unknown>): readonly SubjectBody[] {
  if (typeof body === 'function') return [body];
  if (body.kind === 'exploration') return [];
  const [values = []] = body.fixedValues ?? fc.sample(fc.tuple(...body.arbitraries), { seed: 0, numRuns: 1 });
  return [(student) => body.run(student, ...values)];
}

/** A call of a method from outside the student's code. The initial value of a field is no method. */
function isDirect(call: Call): boolean {
  return call.caller === undefined && 'params' in call.routine && classOf(call) !== undefined;
}

function classOf({ evaluations }: Call): AnyNode | undefined {
  return evaluations[0]?.site.owner;
}

/** A callback belongs to the method around it, while that method runs. */
function functionsAround(one: Evaluation): readonly AnyNode[] {
  return stackOf(one)
    .map(({ call }) => call.routine)
    .filter((routine) => isInside(one.site.node, routine));
}
