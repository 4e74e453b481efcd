import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { inspectStructure, readSubmission } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { linesImplementing } from '../../src/term/exam/questions.ts';
import { oralOf } from './runs.ts';
import { ROOT } from './term.ts';

/** By lab and submission: for each rule, the functions with lines that implement it. */
const EXPECTED: Readonly<Record<number, Readonly<Record<string, readonly string[]>>>> = {
  3: {
    solution: ['onTimer', 'onTimer', 'onTimer', 'highest'],
    'variants/pure-rounds': ['', '', 'onTimer', 'leader'],
    'variants/round-numbers': ['onTimer', 'onTimer', 'onTimer', 'leader'],
  },
  4: {
    solution: ['handlePrepare', 'handleAccept', 'chooseValue', 'handleLearn', 'onPrepare'],
    'variants/rejected-rounds': ['handlePrepare', 'handleAccept', 'chooseValue', 'handleLearn', 'onPrepare'],
    'variants/spread-news': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', ''],
    'alternatives/arrays': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'onMessage'],
    'alternatives/guards': ['promise', 'handleAccept', 'bound', 'handleLearn', 'answer'],
    'alternatives/loops': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'onMessage'],
    'alternatives/tables': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'save'],
    'alternatives/tallies': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'onMessage'],
  },
  5: {
    solution: ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'execute'],
    'variants/gossip': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'refusal'],
    'variants/separate-machine': ['handlePrepare', 'handleAccept', 'handlePromise', 'handleLearn', 'execute'],
  },
  6: {
    solution: ['onMessage', 'handleRequestVote', 'handleAppendEntries', 'handleAppendEntries'],
    'variants/outbox-core': ['', '', '', ''],
    'variants/ticks-and-deadlines': ['onMessage', 'onRequestVote', '', ''],
  },
};

describe.each([3, 4, 5, 6])('the rules of Lab %i', (number) => {
  const lab = readLab(number);
  const folder = join(ROOT, 'solutions-private', lab.manifest.folder);

  /** The functions that implement each rule. */
  async function functionsIn(submission: string): Promise<string[]> {
    const { files } = readSubmission(submission, lab.manifest.files);
    const { outline } = await inspectStructure(files);
    return oralOf(lab).questions.rules.map((rule) => {
      const lines = linesImplementing(rule, { files, outline, authorship: undefined });
      return [...new Set(lines.map(({ place }) => place.name.split('.').at(-1)))].join();
    });
  }

  it('are found in the functions of all correct submissions that implement them', async () => {
    const submissions = ['variants', 'alternatives']
      .filter((kind) => existsSync(join(folder, kind)))
      .flatMap((kind) => readdirSync(join(folder, kind)).map((name) => `${kind}/${name}`));
    const found: Record<string, string[]> = {};
    for (const name of ['solution', ...submissions]) found[name] = await functionsIn(join(folder, name));
    expect(found).toEqual(EXPECTED[number]);
  });

  it('are not found in the starter code', async () => {
    expect((await functionsIn(join(ROOT, 'skeletons', lab.manifest.folder))).join('')).toBe('');
  });
});
