import fc from 'fast-check';
import { expect, it } from 'vitest';
import { expectLinearizable, NotLinearizable } from '../../src/linearizability/history-report.ts';
import { closedByReturn, reach } from './brute-force.ts';
import { mutatedHistories, subjects } from './subjects.ts';

it.each(subjects)('names answers that contradict each other, and needs each of them: $name', (subject) => {
  const { model, objectOf } = subject;
  const isLegal = (history) => reach(model, history, objectOf) === closedByReturn(history).length;
  const only = (history, ids) =>
    history.map((one) => (ids.includes(one.id) ? one : { ...one, return: undefined, output: undefined }));
  let illegalCount = 0;
  const law = fc.property(mutatedHistories(subject, 6), fc.boolean(), (history, hasObserves) => {
    try {
      expectLinearizable('L', hasObserves ? model : { ...model, observes: undefined }, history);
    } catch (error) {
      if (!(error instanceof NotLinearizable)) throw error;
      illegalCount++;
      const { text, operations } = error.conflict();
      const named = operations.filter(({ name }) => name !== undefined).reverse();
      const ids = named.map(({ id }) => id);
      expect(isLegal(only(history, ids))).toBe(false);
      for (const i of ids.keys()) expect(isLegal(only(history, ids.toSpliced(i, 1)))).toBe(true);
      const labels = named.map(({ name, client }) => (named.length === 1 ? `client ${client}` : `(${name})`));
      expect(text.match(/client \d+|\([A-Z]\)/g)).toEqual(labels);
      expect(text.match(/then|meanwhile/g) ?? []).toEqual(
        named.slice(1).map(({ call }, i) => (named[i].return < call ? 'then' : 'meanwhile')),
      );
    }
  });
  fc.assert(law, { seed: 1, numRuns: 300 });
  expect(illegalCount).toBeGreaterThan(10);
});
