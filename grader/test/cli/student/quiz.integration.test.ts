import { expect, it } from 'vitest';
import { quiz } from '../../../src/cli/student/quiz.ts';
import { readLab } from '../../../src/course/catalogue.ts';

it('says that a lab without simulated checks has no quiz', async () => {
  await expect(quiz(readLab(2), 'skeletons/lab2-networking')).rejects.toThrow('Lab 2 has no quiz');
});
