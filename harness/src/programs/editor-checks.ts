/**
 * Turns each `labTest` into a Vitest test, for the editor. The submission is the lab's folder in `skeletons/`, or LAB_IMPL. It is loaded as
 * in the judge, in a locked realm.
 */
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Vitest from 'vitest';
import { setRegistrar } from '../checks/lab-test.ts';
import { LabManifest, type Mode } from '../checks/manifest.ts';
import { bundleForModes, exportsFor, problemsIn } from '../judge/bundles.ts';
import { judgeTask } from '../judge/judge-processes.ts';
import { runBody } from '../judge/run-body.ts';
import { loadFactory } from '../load/realm.ts';
import { dropSecretVariables, secretsInReach } from '../load/source/foreign-code.ts';
import { withOriginals } from '../load/source/given.ts';
import { builtFile, courseRoot } from '../load/source/installation.ts';
import { readSubmission } from '../load/source/read-submission.ts';
import { SourceMap } from '../load/source-map.ts';
import type { Failure } from '../run/failure.ts';
import { RunFailed, Subject } from '../run/subject.ts';

/** The limit of each wait in a check with processes. */
const WAIT_MS = 3000;

/** Vitest and its `import`, which reads TypeScript, are arguments because students get this file in a CommonJS bundle. */
export async function registerChecks(
  { expect, test }: typeof Vitest,
  importFile: (url: string) => Promise<{ default: unknown }>,
): Promise<void> {
  const root = courseRoot();
  const testPath = relative(root, expect.getState().testPath ?? '');
  const labFolder = /[\\/](lab\d+-[a-z0-9-]+)[\\/]/.exec(testPath)?.[1];
  if (labFolder === undefined) throw new Error('Check files must be in labs/labN-…/checks/.');
  const manifestModule = await importFile(pathToFileURL(join(root, 'labs', labFolder, 'lab.ts')).href);
  const manifest = LabManifest.parse(manifestModule.default);
  const folder = resolve(process.env.LAB_IMPL ?? join(root, 'skeletons', manifest.folder));
  const secrets = manifest.processes && secretsInReach(folder, manifest.folder);
  if (secrets)
    throw new Error(`The code in ${folder} could read ${secrets}. Use \`grade\`, which has a jail.`);
  dropSecretVariables();
  const files = withOriginals(readSubmission(folder, manifest.files).files, manifest);
  const bundles = await bundleForModes(files, manifest);
  const [problem] = problemsIn(bundles);
  if (problem !== undefined) {
    throw new Error(`${join(folder, problem.path)}:${problem.line}:${problem.column} ${problem.message}`);
  }
  const subjects = new Map<Mode, { readonly subject: Subject; readonly map: SourceMap }>(
    [...bundles].flatMap(([mode, { code, map }]) => {
      if (mode === 'processes') return [];
      const exports = exportsFor(manifest, mode);
      const factory = loadFactory(code, exports, {
        locked: true,
        promises: mode !== 'simulated',
        stacks: 'unsafe-debug',
      });
      const subject = new Subject(factory, exports, mode, false, manifest.returns);
      return [[mode, { subject, map: new SourceMap(map) }] as const];
    }),
  );

  /** The submission, loaded for a mode. */
  function subjectOf(mode: Mode) {
    const found = subjects.get(mode) ?? subjects.values().next().value;
    if (found === undefined) throw new Error('the lab has no parts');
    return found;
  }

  setRegistrar((id, body, spec) => {
    const mode = manifest.parts.find((part) => part.id === spec?.part)?.mode ?? 'simulated';
    test(id, async () => {
      const program = bundles.get('processes');
      if (mode === 'processes' && program !== undefined) {
        const options = {
          exports: exportsFor(manifest, 'processes'),
          returns: manifest.returns,
          seeds: [manifest.seed],
        };
        const task = { id, check: id, code: program.code };
        const { outcome } = await judgeTask(task, body, options, builtFile('runner.cjs'), WAIT_MS);
        if (outcome.failure !== undefined) throw toError(outcome.failure, new SourceMap(program.map), folder);
        if (outcome.verdict === 'inconclusive') throw new Error(outcome.reason);
        return;
      }
      const { subject, map } = subjectOf(mode);
      const usage = { runs: 0, steps: 0, worlds: 0 };
      try {
        await runBody(body, subject, { seeds: [manifest.seed] }, usage);
      } catch (error) {
        if (error instanceof RunFailed) throw toError(error.failure, map, folder);
        throw error;
      }
    });
  });
}

/** Converts a failure to an error with a stack that points to the student's line. */
function toError(failure: Failure, map: SourceMap, folder: string): Error {
  const values =
    failure.expected === undefined ? '' : `: expected ${failure.expected}, was ${failure.received}`;
  const wrong = failure.run?.firstViolation;
  const step =
    wrong === undefined
      ? ''
      : `\n${failure.hasEarlierViolation ? 'Wrong' : 'First wrong'} step: ${wrong.step}. node ${wrong.node} ${wrong.text}`;
  const error = new Error(`${failure.message}${values}${step}\n\n${failure.counterexample.join('\n')}`);
  const place = map.place(failure.frames) ?? map.place(wrong?.frames ?? []);
  if (place !== undefined) {
    const at = `${join(folder, place.path)}:${place.line}:${place.column}`;
    error.stack = `${error.name}: ${error.message}\n    at ${place.fn} (${at})`;
  } else if (failure.kind === 'check' && failure.stack !== undefined) error.stack = failure.stack;
  return error;
}
