import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { aboutTheory, drawQuestions } from '../../../src/term/exam/questions.ts';
import { SCHEMA } from '../../../src/term/exam/saved-packet.ts';
import { tallyOf } from '../../../src/term/exam/spread.ts';
import { scratchFolder } from '../../scratch-folder.ts';

it('repeats a question in a class only after all others have been asked as often', () => {
  // Five of them fill an exam.
  const topics = [...'abcdefghijklmno'];
  const pool = topics.map((topic) =>
    aboutTheory({ topic, question: `Explain ${topic}.`, good: [`About ${topic}.`], source: 'the handout' }),
  );
  const folder = scratchFolder();
  const files = Array.from({ length: 6 }, (_, student) => join(folder, `${student}.json`));
  const packet = { schema: SCHEMA, attempt: 1, earlier: [], code: [], missing: [], seed: 1, commit: 'abc' };
  const drawn = files.flatMap((file) => {
    const questions = drawQuestions(pool, { taken: new Set(), asked: tallyOf(files) });
    writeFileSync(file, JSON.stringify({ ...packet, questions }));
    return questions;
  });
  expect(drawn.map(({ topic }) => topic)).toEqual([...topics, ...topics]);
});
