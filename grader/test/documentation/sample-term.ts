/** The term in the manual's examples: `labs/course.json` in 2027. The commands are real, while GitHub, the judge and the clock are fakes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { Temporal } from 'temporal-polyfill';
import { expect, onTestFinished, vi } from 'vitest';
import * as questions from '../../src/cli/staff/ask.ts';
import { editions } from '../term-model/editions.ts';
import { showWorld } from '../term-model/fakes.ts';
import { codeOf } from '../term-model/laws/downloads.ts';
import { Office } from '../term-model/laws/office.ts';
import { wordsOf } from '../term-model/laws/screen.ts';
import { plainTerm } from '../term-model/lazy/rare-terms.ts';
import { MINUTE, POINTS, World } from '../term-model/world.ts';
import { root } from './pages.ts';

const course = { ...JSON.parse(readFileSync(join(root, 'labs/course.json'), 'utf8')), year: 2027 };

/** A part of a command on a page, and what happens before that command. */
type Scene = [string, () => unknown];

export class SampleTerm {
  readonly office = new Office(plainTerm([]).arrangement);
  readonly world = new World(course);

  constructor(groups: Record<string, string[]> = { north: ['ada', 'bob'], south: ['eve'] }) {
    const { office, world } = this;
    showWorld(world);
    editions.course = JSON.stringify(course);
    world.students.length = world.accounts.length = world.repositories.length = 0;
    this.on('01-11 10:00');
    office.write('roster.csv', ['name,studentId,login,email']);
    for (const login of Object.values(groups).flat()) this.enroll(login);
    const rows = Object.entries(groups).flatMap(([name, logins]) => logins.map((one) => `${name},${one}`));
    office.write('groups.csv', ['group,login', ...rows]);
    vi.stubEnv('GIT_CONFIG_GLOBAL', office.write('../gitconfig', ['[user]', 'name = Tove']));
    vi.spyOn(questions, 'askInTerminal').mockImplementation(async (question) => {
      console.log(`${question} [y/N] y`);
      return true;
    });
    onTestFinished(() => office.close());
  }

  on(time: string): void {
    this.world.now = Temporal.ZonedDateTime.from(`2027-${time}[${course.timeZone}]`).epochMilliseconds;
    vi.setSystemTime(this.world.now);
  }

  enroll(login: string): void {
    const { office, world } = this;
    const { id } = world.enrol(login);
    // `enrol` creates two repositories, but here only `handOut` does.
    world.repositories.splice(-2);
    const row = `${login[0].toUpperCase()}${login.slice(1)} Example,${900 + id},${login},${login}@example.org`;
    office.write('roster.csv', `${office.read('roster.csv')}${row}\n`);
  }

  /** Stands in for `repositories create`, which the fake GitHub can't serve. */
  handOut(...labs): void {
    for (const lab of labs) {
      const isForGroups = course.labs.find(({ id }) => id === lab).work === 'group';
      const rows = isForGroups
        ? this.office.table('groups.csv').filter((row) => (row.lab ?? lab) === lab)
        : [];
      for (const student of this.world.students) {
        const owner = rows.find(({ login }) => login === student.login)?.group ?? student.login;
        (this.repository(lab, owner) ?? this.world.create(lab, owner)).readers.add(student);
      }
    }
  }

  repository(lab: string, owner: string) {
    return this.world.repositories.find(({ name }) => name === `${lab}-${owner}`);
  }

  push(time: string, lab, pointsByOwner: Record<string, number>): void {
    const { world } = this;
    this.on(time);
    for (const [owner, points] of Object.entries(pointsByOwner)) {
      const { pushes, readers } = this.repository(lab, owner);
      const commit = world.commit(lab, POINTS.indexOf(points), 0, false, world.commits.size);
      pushes.push({ ...commit, by: [...readers][0] });
    }
  }

  requestRegrade(lab: string, owner: string): void {
    const { requests, readers } = this.repository(lab, owner);
    const unanswered = { isOpen: true, isCollected: false, comments: [], answers: [], unnamed: [] };
    requests.push({ number: 1, at: this.world.now, by: [...readers][0], ...unanswered });
  }

  /** Writes `submissions.zip`. A platform names the author of a file in a prefix. */
  download(lab, pointsByPrefix: Record<string, number>): void {
    const files = Object.entries(pointsByPrefix).map(([prefix, points], index) => [
      `${prefix}work.zip`,
      zipSync(codeOf({ lab, code: POINTS.indexOf(points), revision: index + 1 })),
    ]);
    this.office.write('../submissions.zip', zipSync(Object.fromEntries(files)));
  }

  async type(command: string): Promise<string> {
    const { office, world } = this;
    world.now += MINUTE;
    vi.setSystemTime(world.now);
    const args = wordsOf(command.replaceAll('"', "'")).map((word) => word.replace(/^\.\./, office.home));
    // `repositories create` would have saved the organization.
    if (args[0] === 'deadline' && world.repositories.length > 0) args.push('--org', 'course');
    const { printed, exitCode } = await office.atTerminal(() => office.run(...args), { isAnswering: true });
    expect.soft(exitCode, `${command}\n${printed}`).not.toBe(2);
    return printed;
  }

  deadline(time: string): Promise<string> {
    this.on(time);
    return this.type('npm run deadline');
  }

  /** The reader for `followPage`. Each scene happens once, in order. */
  reader(...scenes: Scene[]) {
    onTestFinished(() => expect(scenes).toEqual([]));
    return {
      save: (name: string, text: string) => this.office.write(name, text),
      run: async (command: string) => {
        if (scenes.length > 0 && command.includes(scenes[0][0])) await scenes.shift()[1]();
        return this.type(command);
      },
    };
  }
}
