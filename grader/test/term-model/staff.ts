import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { vi } from 'vitest';
import { deadlineCommand } from '../../src/cli/staff/term/deadline.ts';
import { slipText } from '../../src/cli/staff/term/slip.ts';
import { decide } from '../../src/term/gradebook/decisions/decide.ts';
import { openBook } from '../../src/term/gradebook/facts/book/book.ts';
import {
  acceptRules,
  heldEdit,
  type Policy,
  readPolicy,
} from '../../src/term/gradebook/facts/rules/policy.ts';
import { ADJUSTMENT_COLUMNS } from '../../src/term/gradebook/facts/tables/adjustment-rows.ts';
import { batch } from '../../src/term/grading/batch.ts';
import { confirm } from '../gradebook/confirm.ts';
import '../platform-rules.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { utc } from './fakes.ts';
import { DAY, LAST_DAY, type LabId, MARKS, type World } from './world.ts';

/** The files that staff write, and the commands that they run. */
export class Staff {
  readonly folder = scratchFolder();
  readonly #world: World;
  #policy: Policy;
  #hasNewRules = false;
  #typedCount = 0;
  #exportCount = 0;

  constructor(world: World) {
    this.#world = world;
    const { rules, students } = world;
    this.#write('course.json', [JSON.stringify(rules)]);
    const marks = Object.entries(MARKS).filter(([name]) => rules.finalGrade?.[name] !== undefined);
    if (marks.length > 0)
      for (const { login } of students) this.addRow('marks.csv', { login, ...Object.fromEntries(marks) });
    this.#exportGradebook();
    this.writeRoster();
    this.writeGroups();
    this.#policy = readPolicy(this.folder);
  }

  /** Each is a new one, since an export that was filled before can be refused. */
  #exportGradebook() {
    this.#write('export.csv', [
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 (3),Lab 4 (4),Lab grade (5),Quiz (6)',
      `    Points Possible,,,,,100,100,100,${10 + this.#exportCount++}`,
      ...this.#world.students.map(({ id }) => `Student ${id},${id},${id},s${id},A,,,,7`),
    ]);
  }

  switchLimit() {
    const { rules } = this.#world;
    rules.safetyLimit = !rules.safetyLimit;
    this.#hasNewRules = existsSync(join(this.folder, 'submissions.csv'));
    this.#write('course.json', [JSON.stringify(rules)]);
    // Staff say yes if the new limit may lower collected work.
    const held = heldEdit(this.folder);
    if (held) acceptRules(this.folder, held.edited);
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

  /** Returns the id of the new row. */
  typeAdjustment(row: Record<string, string>): string {
    const id = `typed${++this.#typedCount}`;
    const empty = Object.fromEntries(ADJUSTMENT_COLUMNS.map((column) => [column, '']));
    this.addRow('adjustments.csv', { ...empty, ...row, id, by: 'ta', at: utc(this.#world.now) });
    return id;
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
    this.#exportGradebook();
    const log = vi.spyOn(console, 'log').mockImplementation(() => {});
    try {
      if (this.#hasNewRules)
        await batch(this.#policy.course, { private: this.folder, sandbox: 'bubblewrap', pseudonyms: false });
      this.#hasNewRules = false;
      const exitCode = await deadlineCommand(
        this.#policy,
        {
          ...{
            labs: labs.map((lab) => Number(lab.slice(3))),
            org: 'course',
            by: 'ta',
            yes: true,
            early: true,
          },
          ...{ sandbox: 'bubblewrap', private: this.folder, canvas: join(this.folder, 'export.csv') },
        },
        { GITHUB_TOKEN: 'made-up' },
        // Staff agree to release a lab that isn't due.
        async () => true,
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
