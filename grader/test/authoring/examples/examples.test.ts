import { readFileSync } from 'node:fs';
import { Trace } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { exampleFile, labNumbers, readLab } from '../../../src/course/catalogue.ts';
import { labelIn, messagesIn } from '../../../src/feedback/explanation/message-labels.ts';

describe.each(labNumbers())('the example run of Lab %i', (number) => {
  const lab = readLab(number);
  const trace = Trace.parse(JSON.parse(readFileSync(exampleFile(lab), 'utf8')));
  const { steps } = trace;

  it('has a title and at most 40 steps', () => {
    expect(lab.manifest.example?.title).toBeDefined();
    expect(steps.length).toBeLessThanOrEqual(40);
  });

  it('has a label for each message, request and indication', () => {
    expect(messagesIn(trace).filter((one) => labelIn(lab.manifest.id, one) === undefined)).toEqual([]);
  });

  it('shows no functions of the solution, and nothing that it stores', () => {
    for (const { details = {}, effects } of steps) {
      expect(Object.keys(details).filter((field) => field !== 'state')).toEqual([]);
      expect(effects.filter(({ type }) => type === 'put' || type === 'sync')).toEqual([]);
    }
  });
});
