import { type ExampleTerm, pushed } from './term.ts';

const approve = (...labs: number[]) => labs.map((lab) => `approve --lab ${lab}`);
const reject = (...labs: number[]) => labs.map((lab) => `approve --lab ${lab} --reject`);
const FULL = [100, 100, 100, 100, 100];
const ending = (verdict: string) => ({ labGrade: '', labPart: verdict, finalGrade: '', all: verdict });

/** Labs are due on January 23 and 30, February 20, March 19 and April 16. A lab has 2 attempts, and the term 3 retries. */
export const APPROVAL: ExampleTerm = {
  policy: 'approval',
  year: 2020,
  mark: { passAbove: 89, passAt: 90 },
  markText: 'at least 90',
  passFailLabs: [1, 2, 3, 4, 5],
  files: {
    'groups.csv': ['lab,group,login', 'lab4,north,ada', 'lab4,north,bob'],
    'exemptions.csv': ['lab,login,reason', 'lab1,finn,Passed last year'],
  },
  groupWork: { north: { 4: [pushed(95, '2020-03-23T23:59+01:00')] } },
  students: {
    // Exactly 90 points, exactly 3 + 4 = 7 slip days, and Lab 2 approved at the last attempt.
    ada: {
      work: [[pushed(90, '2020-01-26T23:59+01:00')], 90, 90, [], 90],
      commands: [...reject(2), ...approve(1, 2, 3, 4, 5)],
      scores: [90, 90, 90, 95, 90],
      grades: { extraDays: '0', ...ending('passed') },
    },
    // One minute later: 4 + 4 = 8 days. Lab 4 keeps its score, and the punctual Lab 5 is passed.
    bob: {
      work: [[pushed(90, '2020-01-27T00:00+01:00')], 90, 90, [], 90],
      commands: approve(1, 2, 3, 5),
      refused: approve(4),
      scores: [90, 90, 90, 95, 90],
      failed: [4],
      grades: { extraDays: '1', ...ending('not passed') },
    },
    // Approval doesn't replace points. 89 + 0.5 < 90; 89 + 1 = 90; the limit stays at 89 despite +5.
    cleo: {
      work: [89, 89, [{ points: 89, limitedFrom: 97 }], 100, 89],
      commands: [
        'adjust --lab 1 --points +0.5',
        'adjust --lab 2 --points +1',
        'adjust --lab 3 --points +5',
        'confirm --lab 3',
        ...approve(2, 4),
      ],
      refused: approve(1, 3),
      scores: [89.5, 90, 89, 100, 89],
      failed: [1, 3, 5],
      grades: {
        ...ending('not passed'),
        reason:
          'Lab 1 has 89.50 points, and needs at least 90; Lab 3 has 89.00 points, and needs at least 90; Lab 5 has 89.00 points, and needs at least 90',
      },
    },
    // There is no third attempt.
    dan: {
      work: FULL,
      commands: reject(3, 3),
      refused: approve(3),
      scores: FULL,
      failed: [3],
      waiting: [1, 2, 4, 5],
      grades: { ...ending('not passed'), reason: 'Lab 3 was not approved' },
    },
    // Labs 1 to 3 use all retries, so Lab 4 has one attempt. The first one of Lab 5 needs no retry.
    eve: {
      work: FULL,
      commands: [...reject(1, 2, 3), ...approve(1, 2, 3), ...reject(4), ...approve(5)],
      refused: approve(4),
      scores: FULL,
      failed: [4],
      grades: { ...ending('not passed'), reason: 'Lab 4 was not approved' },
    },
    // An exempt lab needs no approval. Lab 4 has one attempt left, and Lab 5 both.
    finn: {
      work: [[], 100, 100, 100, 100],
      commands: [...approve(2, 3), ...reject(4)],
      scores: ['EX', 100, 100, 100, 100],
      waiting: [4, 5],
      grades: { ...ending('open'), outcome: 'not final', reason: 'waits for the approval of Labs 4, 5' },
    },
  },
};
