import { expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { labelIn } from '../../src/feedback/explanation/message-labels.ts';

it('gives no label to a message whose field is missing or of the wrong kind', () => {
  const { id } = readLab(4).manifest;
  const labels = [{ value: 'a' }, {}, { value: null }, { value: { val: 'a' } }].map((fields) =>
    labelIn(id, { type: 'decide', ...fields }),
  );
  expect(labels).toEqual(['decides "a"', undefined, undefined, undefined]);
});
