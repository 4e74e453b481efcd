import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { decide } from '../../src/term/gradebook/decisions/decide.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { folderWith, resultFiles, writeInto } from './folders.ts';
import { oslo } from './records.ts';

export const DEADLINES = { lab3: '2020-02-06T23:59', lab4: '2020-02-20T23:59' };
export const COURSE = {
  ...{ title: 'Course', timeZone: 'Europe/Oslo', year: 2020, lastDay: '2020-02-27T23:59', passAt: 50 },
  labs: Object.entries(DEADLINES).map(([id, deadline]) => ({
    ...{ id, title: id, hours: [1, 2], deadline, weight: 1, work: 'individual', grading: 'points' },
  })),
  slipDays: { free: 2, percentPerExtraDay: 10 },
  finalGrade: { labs: 50, exam: 50 },
  letters: { A: 85, C: 50, F: 0 },
};

/** The term of one student, Ada, who uploads folders. Times are local. */
export class Uploads {
  readonly folder: string;
  readonly uploads = [];

  constructor(settings = {}, files = {}) {
    this.folder = folderWith({
      'course.json': JSON.stringify({ ...COURSE, ...settings }),
      'roster.csv': 'name,studentId,login,email,section\nAda Alder,1,ada,ada@example.org,A\n',
      ...files,
    });
  }

  get course() {
    return readPolicy(this.folder).course;
  }

  at(time: string) {
    vi.setSystemTime(oslo(time));
    return this;
  }

  read(file: string) {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  write(file: string, text: string) {
    writeInto(this.folder, { [file]: text });
    return this;
  }

  /** Without points, it isn't graded yet. */
  upload(lab: string, time: string, points?: number) {
    const one = { lab, at: oslo(time), folder: `uploads/${this.uploads.length}`, points: undefined };
    this.uploads.push(one);
    const rows = this.uploads.map(({ lab, folder, at }) => `${lab},ada,${folder},,${at},staff,0\n`);
    this.write(
      'submissions.csv',
      `lab,owner,repository,commit,submittedAt,timeSource,sequence\n${rows.join('')}`,
    );
    return points === undefined ? this : this.grade(one, points);
  }

  grade(one, points: number) {
    one.points = points;
    writeInto(
      this.folder,
      resultFiles({ ...one, files: one.folder.replace('/', '-'), grading: { timeSource: 'staff' } }),
    );
    return this;
  }

  decide(kind, lab, value, by = 'ta') {
    const at = new Date().toISOString().replace(/\.\d+/, '');
    return decide(this.folder, this.course, { name: 'ada', lab, kind, value, reason: 'why', by, at }).rows[0];
  }

  /** Two assistants each give points in their own copy, and git keeps the lines of both. */
  merge(lab: string, points: string) {
    this.decide('late-registration', lab, '0');
    const before = this.read('adjustments.csv');
    this.decide('points', lab, points, 'one');
    const first = this.read('adjustments.csv');
    const second = this.write('adjustments.csv', before).decide('points', lab, points, 'other');
    this.write('adjustments.csv', first + this.read('adjustments.csv').slice(before.length));
    return second;
  }

  book() {
    return readBook(this.folder, this.course);
  }

  ada() {
    return termOf(this.book()).students[0];
  }

  /** The kinds of the findings that hold her back. */
  held(lab: string) {
    return this.ada()
      .labs.find(({ work }) => work.lab === lab)
      .blockers.map(({ kind }) => kind);
  }
}
