import { checksOf, expect } from 'harness/author';
import type { Lab1 } from './interface.ts';
import { QUESTION_COUNT, tickedBoxes } from './support/questions.ts';

const check = checksOf<Lab1>('questions');

check(
  'questions-ticked',
  {
    title: 'Each question has exactly one ticked box',
    points: 0,
    requires: ['1.62'],
    hint: 'Hidden checks test whether the answers are correct.',
  },
  (student) => {
    const ticked = tickedBoxes(student.QUESTIONS);
    for (let question = 1; question <= QUESTION_COUNT; question++) {
      expect(ticked.get(question)?.length ?? 0, `the number of ticked boxes of question ${question}`).toBe(1);
    }
  },
);
