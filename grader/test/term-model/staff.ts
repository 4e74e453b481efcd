import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { vi } from 'vitest';
import { deadlineCommand } from '../../src/cli/deadline.ts';
import { slipText } from '../../src/cli/slip.ts';
import { openBook } from '../../src/gradebook/book.ts';
import { confirm } from '../../src/gradebook/confirm.ts';
import { decide } from '../../src/gradebook/decide.ts';
import { type Policy, readPolicy } from '../../src/gradebook/policy.ts';
import { batch } from '../../src/grading/batch.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { utc } from './fakes.ts';
import { isPassFail } from './model.ts';
import {
  DAY,
  DUE,
  LABS,
  LAST_DAY,
  type LabId,
  MINUTE,
  POINTS_PER_DAY,
  WEIGHTS,
  type World,
} from './world.ts';

/** Oslo in winter. */
export const localTime = (time: number) => utc(time + 60 * MINUTE).slice(0, 16);

/** The files that staff write, and the commands that they run. */
export class Staff {
  readonly folder = scratchFolder();
  readonly #world: World;
  #policy: Policy;
  #hasNewRules = false;

  constructor(world: World) {
    this.#world = world;
    const { rules, students } = world;
    const course = {
      ...{ title: 'Course', textbook: 'Book', timeZone: 'Europe/Oslo', passAbove: 60, year: 2020 },
      ...{ lastDay: localTime(LAST_DAY), oralExam: localTime(LAST_DAY + DAY).slice(0, 10) },
      labs: LABS.map((id) => ({
        ...{ id, title: id, hours: [1, 2], deadline: localTime(DUE[id]) },
        work: id === 'lab3' ? 'individual' : 'group',
        ...(isPassFail(rules, id) ? { grading: 'pass-fail' } : { grading: 'points', weight: WEIGHTS[id] }),
      })),
      slipDays: {
        free: rules.freeDays,
        pointsPerExtraDay: POINTS_PER_DAY,
        mode: rules.mode,
        graceMinutes: 0,
      },
      safetyLimit: rules.safetyLimit,
      finalGrade: { labs: 30, project: 10, exam: 60 },
    };
    this.#write('course.json', [JSON.stringify(course)]);
    this.#write('export.csv', [
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 (3),Lab 4 (4),Lab grade (5),Quiz (6)',
      '    Points Possible,,,,,100,100,100,10',
      ...students.map(({ id }) => `Student ${id},${id},${id},s${id},A,,,,7`),
    ]);
    this.writeRoster();
    this.writeGroups();
    this.#policy = readPolicy(this.folder);
  }

  switchLimit() {
    const { rules } = this.#world;
    rules.safetyLimit = !rules.safetyLimit;
    this.#hasNewRules = existsSync(join(this.folder, 'submissions.csv'));
    this.#write('course.json', [JSON.stringify({ ...this.#policy.course, safetyLimit: rules.safetyLimit })]);
    this.#policy = readPolicy(this.folder);
  }

  writeRoster() {
    const rows = this.#world.students.map(
      ({ id, login }) => `Student ${id},${id},${login},s${id}@example.edu,A`,
    );
    this.#write('roster.csv', ['name,studentId,login,email,section', ...rows]);
  }

  writeGroups() {
    const rows = this.#world.students.map(
      ({ login, repository }) => `lab4,${repository.lab4.group},${login}`,
    );
    this.#write('groups.csv', ['lab,group,login', ...rows]);
  }

  addRow(file: string, row: Record<string, string>) {
    if (!existsSync(join(this.folder, file))) this.#write(file, [Object.keys(row).join()]);
    appendFileSync(join(this.folder, file), `${Object.values(row).join()}\n`);
  }

  adjust(decision: Omit<Parameters<typeof decide>[2], 'by' | 'at'>) {
    return decide(this.folder, this.#policy.course, { ...decision, by: 'ta', at: utc(this.#world.now) }).rows;
  }

  confirm(logins: string[], lab: LabId) {
    confirm(openBook(this.folder, this.#policy.course), logins, {
      lab,
      reason: 'Asked',
      by: 'ta',
      at: utc(this.#world.now),
    });
  }

  slip(login: string) {
    const afterTerm = Temporal.Instant.fromEpochMilliseconds(LAST_DAY + 30 * DAY);
    return slipText(openBook(this.folder, this.#policy.course), login, afterTerm).join('\n');
  }

  async deadline(labs: readonly LabId[]) {
    vi.setSystemTime(this.#world.now);
    const log = vi.spyOn(console, 'log').mockImplementation(() => {});
    try {
      if (this.#hasNewRules)
        await batch(this.#policy.course, { private: this.folder, sandbox: 'bubblewrap', pseudonyms: false });
      this.#hasNewRules = false;
      const exitCode = await deadlineCommand(
        this.#policy,
        {
          ...{ labs: labs.map((lab) => Number(lab.slice(3))), org: 'course', by: 'ta', yes: true },
          ...{ sandbox: 'bubblewrap', private: this.folder, canvas: join(this.folder, 'export.csv') },
        },
        { GITHUB_TOKEN: 'made-up' },
      );
      return { exitCode, printed: log.mock.calls.join('\n') };
    } finally {
      log.mockRestore();
    }
  }

  #write(file: string, lines: string[]) {
    writeFileSync(join(this.folder, file), `${lines.join('\n')}\n`);
  }
}
