import { type ExampleTerm, pushed } from './term.ts';

const ORAL = 'adjust --kind oral-passed';

/** Labs are due on January 23 and 30, February 20, March 19 and April 16. Labs 3 to 5 weigh 20, 30 and 40. */
export const POINTS: ExampleTerm = {
  policy: 'points',
  year: 2020,
  mark: { passAbove: 60 },
  markText: 'more than 60',
  passFailLabs: [1, 2],
  files: {
    'groups.csv': ['lab,group,login', 'lab4,north,ada', 'lab4,north,bob'],
    'exemptions.csv': ['lab,login,reason', 'lab4,finn,Passed last year'],
    'marks.csv': ['login,project,exam', 'ada,80,70', 'bob,61,60', 'cleo,100,100'],
  },
  groupWork: { north: { 4: [pushed(80, '2020-03-22T23:59+01:00')] } },
  students: {
    // 2 + 3 days, all free. (20 × 90 + 30 × 80 + 40 × 70) / 90 = 77.77; 23.33 + 8 + 42 = 73.33.
    ada: {
      work: [100, 61, [pushed(90, '2020-02-22T00:00+01:00')], [], 70],
      commands: [ORAL],
      scores: [100, 61, 90, 80, 70],
      grades: { extraDays: '0', labGrade: '77.77', labPart: 'passed', finalGrade: '73.33', all: 'passed' },
    },
    // 3 + 3 days: 77.77 − 5 = 72.77; 21.83 + 6.1 + 36 = 63.93. An exam with exactly 60 is not passed.
    bob: {
      work: [[pushed(100, '2020-01-26T12:00+01:00')], 100, 90, [], 70],
      commands: [ORAL],
      scores: [100, 100, 90, 80, 70],
      failedWith: '63.93',
      grades: {
        extraDays: '1',
        labGrade: '72.77',
        labPart: 'passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'the exam score is 60.00%, and must be more than 60%',
        all: 'not passed',
      },
    },
    // The last push counts, and exactly 60 is not passed.
    cleo: {
      work: [[{ points: 100 }, { points: 60 }], 100, 100, 100, 100],
      scores: [60, 100, 100, 100, 100],
      failed: [1],
      failedWith: '100.00',
      grades: {
        labGrade: '100.00',
        labPart: 'not passed',
        finalGrade: '',
        outcome: 'not passed',
        reason: 'Lab 1 has 60.00 points, and needs more than 60',
        all: 'not passed',
      },
    },
    // Points don't lift the limit. (20 × 60 + 70 × 90) / 90 = 83.33.
    dan: {
      work: [100, 100, [{ points: 60, limitedFrom: 91 }], 90, 90],
      commands: ['adjust --lab 3 --points +5', 'confirm --lab 3'],
      refused: ['approve --lab 3'],
      scores: [100, 100, 60, 90, 90],
      failed: [3],
      grades: { labGrade: '83.33', labPart: 'not passed', finalGrade: '' },
    },
    // The last minute of the course is 6 days late, and the next one too late. 65 − 5 = 60 is not passed.
    eve: {
      work: [100, 100, 65, 65, [pushed(65, '2020-04-22T23:59+02:00'), pushed(100, '2020-04-23T00:00+02:00')]],
      scores: [100, 100, 65, 65, 65],
      grades: { lab5DaysLate: '6', labGrade: '60.00', labPart: 'not passed' },
    },
    // (20 × 91 + 40 × 70) / 60 = 77. The project and the exam are missing.
    finn: {
      work: [100, 100, [{ points: 60, limitedFrom: 91 }], [], 70],
      commands: ['adjust --lab 3 --kind lift-limit', ORAL],
      scores: [100, 100, 91, 'EX', 70],
      grades: { labGrade: '77.00', labPart: 'passed', finalGrade: '', all: 'open' },
    },
  },
};
