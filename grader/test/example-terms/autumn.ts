import { type ExampleTerm, pushed } from './term.ts';

/**
 * Labs are due on October 28, November 11, December 2 and 30, and January 27. They weigh 10, 10, 20, 25 and 35 %.
 * The final grade is 50 % labs, 20 % midterm and 30 % exam. A lab is passed with 61 points, and the exam with 50.
 */
export const AUTUMN: ExampleTerm = {
  policy: 'autumn',
  year: 2021,
  mark: { passAbove: 60, passAt: 61 },
  markText: 'at least 61',
  passFailLabs: [],
  files: {
    'extensions.csv': ['lab,login,until,reason', 'lab4,jon,2021-12-31T23:59,Ill'],
    'marks.csv': [
      'login,midterm,exam',
      ...['ada,90,90', 'bob,90,89.99', 'cleo,0,72.5', 'dan,70,70', 'eve,22.5,50', 'finn,22,50'],
      ...['gus,100,100', 'hal,100,100', 'ida,100,100', 'jon,100,49', 'kim,100,'],
    ],
  },
  students: {
    // Exactly the bound of A. Week 4 is in the next year.
    ada: {
      work: [90, 90, 90, 90, [pushed(90, '2022-01-27T23:59+01:00')]],
      scores: [90, 90, 90, 90, 90],
      grades: { labGrade: '90.00', finalGrade: '90.00', letter: 'A', all: 'passed' },
    },
    // 45 + 18 + 26.997 = 89.997 is not rounded up.
    bob: {
      work: [90, 90, 90, 90, 90],
      scores: [90, 90, 90, 90, 90],
      grades: { labGrade: '90.00', finalGrade: '89.99', letter: 'B', all: 'passed' },
    },
    // The end of day 3, across the end of summer time and across New Year: 100 − 30 % = 70.
    // 7 + 8 + 16 + 17.5 + 28 = 76.5; 38.25 + 0 + 21.75 = 60. The midterm need not be passed.
    cleo: {
      work: [
        [pushed(100, '2021-10-31T23:59+01:00')],
        80,
        80,
        [{ points: 61 }, pushed(100, '2022-01-02T23:59+01:00')],
        80,
      ],
      scores: [70, 80, 80, 70, 80],
      grades: {
        extraDays: '6',
        labGrade: '76.50',
        midterm: '0.00',
        finalGrade: '60.00',
        letter: 'D',
        all: 'passed',
      },
    },
    // 10 + 9 + 14.4 + 15.25 + 26.775 = 75.425; 37.7125 + 14 + 21 = 72.7125.
    dan: {
      work: [
        // 100 beats a later 40.
        [{ points: 100 }, { points: 40 }],
        // 95 − 10 % = 85.5 < 90.
        [{ points: 90 }, pushed(95, '2021-11-12T12:00+01:00')],
        // 80 − 10 % = 72 is a tie, so the punctual one counts.
        [{ points: 72 }, pushed(80, '2021-12-03T12:00+01:00')],
        // Day 4 is too late, so the earlier push counts.
        [{ points: 61 }, pushed(100, '2022-01-03T00:00+01:00')],
        // 85 − 10 % = 76.5.
        [pushed(85, '2022-01-28T00:00+01:00')],
      ],
      scores: [100, 90, 72, 61, 76.5],
      grades: { lab3DaysLate: '0', labGrade: '75.42', finalGrade: '72.71', letter: 'C', all: 'passed' },
    },
    // Exactly the mark everywhere. Lab 4: (75 + 1.25) − 20 % = 61. 30.5 + 4.5 + 15 = 50.
    eve: {
      work: [61, 61, 61, [pushed(75, '2022-01-01T00:00+01:00')], 61],
      commands: ['adjust --lab 4 --points +1.25'],
      scores: [61, 61, 61, 61, 61],
      grades: { labGrade: '61.00', finalGrade: '50.00', letter: 'E', all: 'passed' },
    },
    // Each part is passed, but 30.5 + 4.4 + 15 = 49.9.
    finn: {
      work: [61, 61, 61, 61, 61],
      scores: [61, 61, 61, 61, 61],
      failedWith: '49.90',
      grades: {
        labGrade: '61.00',
        labPart: 'passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'too few points for a passing letter',
        letter: 'F',
        all: 'not passed',
      },
    },
    // 67 − 10 % = 60.3 is not passed. 75 + 15.075 = 90.075; 45.0375 + 50 = 95.0375.
    gus: {
      work: [100, 100, 100, [pushed(67, '2021-12-31T23:59+01:00')], 100],
      scores: [100, 100, 100, 60.3, 100],
      failed: [4],
      failedWith: '95.03',
      grades: {
        labGrade: '90.07',
        labPart: 'not passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'Lab 4 has too many late days',
        letter: 'F',
      },
    },
    // The only push is on day 4. 100 − 25 = 75; 37.5 + 50 = 87.5.
    hal: {
      work: [100, 100, 100, [pushed(100, '2022-01-03T00:00+01:00')], 100],
      scores: [100, 100, 100, undefined, 100],
      failed: [4],
      failedWith: '87.50',
      grades: {
        extraDays: '0',
        labGrade: '75.00',
        labPart: 'not passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'Lab 4 has no submission that counts',
        letter: 'F',
      },
    },
    // A safe 70 beats a limited 95. Lab 5: 60 − 10 % = 54. 20 + 14 + 25 + 18.9 = 77.9; 38.95 + 50.
    ida: {
      work: [
        100,
        100,
        [{ points: 70 }, { points: 60, limitedFrom: 95 }],
        100,
        [{ points: 60, limitedFrom: 95, at: '2022-01-28T12:00+01:00' }],
      ],
      scores: [100, 100, 70, 100, 54],
      failed: [5],
      failedWith: '88.95',
      grades: {
        labGrade: '77.90',
        labPart: 'not passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'Lab 5 has 54.00 points, and needs at least 61',
        letter: 'F',
      },
    },
    // Day 3 after an extension. 75 + 17.5 = 92.5; 46.25 + 20 + 14.7 = 80.95, but the exam is not passed.
    jon: {
      work: [100, 100, 100, [pushed(100, '2022-01-03T23:59+01:00')], 100],
      scores: [100, 100, 100, 70, 100],
      failedWith: '80.95',
      grades: {
        labGrade: '92.50',
        labPart: 'passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'the exam score is 49.00%, and must be at least 50%',
        letter: 'F',
        all: 'not passed',
      },
    },
    // 2 of 5 days are forgiven. 7 + 90 = 97. There is no letter before the exam.
    kim: {
      work: [[pushed(100, '2021-11-02T23:59+01:00')], 100, 100, 100, 100],
      commands: ['adjust --lab 1 --kind late-registration --value 2'],
      scores: [70, 100, 100, 100, 100],
      grades: { labGrade: '97.00', finalGrade: '', letter: '', all: 'open' },
    },
  },
};
