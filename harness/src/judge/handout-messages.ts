/** A message is one of the handout's if the lab has a label for it. In a lab without labels, all messages count. */
import { loadBundledFile } from '../checks/load-checks.ts';
import type { MessageTest } from '../diagnose/questions/prediction.ts';
import type { Value } from '../node/node.ts';
import { fromJson } from '../sim/traces/trace.ts';

/** `labels` is the lab's `labels.ts` as CommonJS, and `author` the module `harness/author`. */
export function handoutTest(labels: string | undefined, author: object): MessageTest {
  if (labels === undefined) return () => true;
  const exported = loadBundledFile({ name: 'labels.ts', code: labels }, author);
  const labelOf: (message: Value, isDetailed: boolean) => string | undefined = Reflect.get(
    exported,
    'default',
  );
  return (message) => {
    try {
      return labelOf(fromJson(message), true) !== undefined;
    } catch {
      // It has a type of the handout, but other fields.
      return false;
    }
  };
}
