import type { Body } from '../../src/checks/lab-test.ts';
import { diagnose } from '../../src/diagnose/diagnose.ts';
import type { DiagnosisRequest } from '../../src/diagnose/records.ts';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { loadFactory } from '../../src/load/realm.ts';
import { Subject } from '../../src/run/subject.ts';

/** Diagnoses the check `id` for a submission with the one file `a.ts`. Like the judge, it records no stacks. */
export async function diagnoseText(
  text: string,
  names: readonly string[],
  bodies: ReadonlyMap<string, Body<unknown>>,
  id: string,
  fields: Partial<DiagnosisRequest> = {},
) {
  const exports = Object.fromEntries(names.map((name) => [name, 'a.ts']));
  const { code, map } = await bundleSubmission([{ path: 'a.ts', text }], exports);
  const others = [...bodies.keys()].filter((other) => other !== id);
  const request = { target: { id }, alsoFailed: [], others, map, paths: ['a.ts'], focus: [], ...fields };
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return await diagnose(request, code, bodies, 1, (changed, counter) => {
      const factory = loadFactory(changed, exports, { locked: false, promises: false }, counter);
      return () => new Subject(factory, exports, 'simulated');
    });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
