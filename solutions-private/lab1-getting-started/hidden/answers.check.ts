import { checksOf, expect } from 'harness/author';
import type { Lab1 } from '../../../labs/lab1-getting-started/checks/interface.ts';
import { tickedBoxes } from '../../../labs/lab1-getting-started/checks/support/questions.ts';

/** The position of the correct box of each question. The text of a box can change without changing grades. */
const ANSWERS = [2, 3, 2, 4, 1, 3, 2, 3, 2, 2];

const PROPERTIES: Readonly<Record<string, string>> = {
  agreement: 'safety',
  // Two seconds without an answer violate it for good.
  deadline: 'safety',
  'mutual exclusion': 'safety',
  'no creation': 'safety',
  'no duplication': 'safety',
  'reliable delivery': 'liveness',
  'starvation freedom': 'liveness',
  'strong completeness': 'liveness',
  termination: 'liveness',
  validity: 'safety',
};

const FAILURES: Readonly<Record<string, string>> = {
  'bit flip': 'fail-arbitrary',
  'no bound': 'fail-silent',
  'power cut': 'fail-stop',
  reboot: 'fail-recovery',
  'slow network': 'fail-noisy',
  'stolen key': 'fail-arbitrary',
  supervisor: 'fail-stop',
};

// No message contains an answer, because the same questions are used every year.

const numbers = checksOf<Lab1>('numbers');
const questions = checksOf<Lab1>('questions');

numbers(
  'safety-liveness',
  {
    title: 'All properties have the correct class',
    points: 1,
    requires: ['1.51'],
    hint: 'It is safety if a finite run can violate the property for good.',
  },
  (student) => {
    const wrong = Object.keys(PROPERTIES).filter(
      (name) => student.classifyProperty(name) !== PROPERTIES[name],
    );
    expect(wrong.length, 'the number of properties with the wrong class').toBe(0);
  },
);

numbers(
  'failure-models',
  {
    title: 'All failures have the correct failure model',
    points: 1,
    requires: ['1.52'],
    hint: 'Ask what the faulty process can still do, and whether the others can detect the failure.',
  },
  (student) => {
    const wrong = Object.keys(FAILURES).filter((name) => student.classifyFailure(name) !== FAILURES[name]);
    expect(wrong.length, 'the number of failures with the wrong model').toBe(0);
  },
);

for (const [i, answer] of ANSWERS.entries()) {
  const question = i + 1;
  questions(
    `question-${question}`,
    {
      title: `Question ${question} has the correct answer`,
      points: 1,
      requires: ['1.63'],
      hint: 'Try it on your computer, or read the manual.',
    },
    (student) => {
      const ticked = tickedBoxes(student.QUESTIONS).get(question) ?? [];
      expect(ticked.length === 1 && ticked[0] === answer, `whether question ${question} is correct`).toBe(
        true,
      );
    },
  );
}
