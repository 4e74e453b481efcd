import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { vi } from 'vitest';
import { listFiles } from '../../src/files/list.ts';
import { collectDownload } from '../../src/platforms/downloads/collect.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { COURSE, Uploads } from '../gradebook/doubt.ts';
import { folderWith, resultFiles, writeInto } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';

export const zip = (files) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [path, typeof text === 'string' ? strToU8(text) : text]),
    ),
  );

export const ROSTER = `name,studentId,login,email,section,canvasId
Ada Alder,1,ada,ada@example.org,A,11
Bo Birch,2,bo,bo@example.org,A,22
Cy Cedar,3,cy,cy@example.org,A,33
`;

/** Each row has an id, a name, a group, and optionally a time, a status and a login for the address. */
export const worksheetOfGroup = (...rows) =>
  `Identifier,Full name,Email address,Status,Group,Last modified (submission)\n${rows
    .map(
      ([
        id,
        name,
        group,
        time = '2020-02-06 20:00',
        status = time === '-' ? 'No submission' : 'Submitted for grading',
        login = name.split(' ')[0],
      ]) => `Participant ${id},${name},${login.toLowerCase()}@example.org,${status},${group},${time}\n`,
    )
    .join('')}`;

/** Like `worksheetOfGroup`, but the rest of the roster gets rows without a submission. */
export const worksheet = (...rows) =>
  worksheetOfGroup(
    ...rows,
    ...['Ada Alder', 'Bo Birch', 'Cy Cedar'].flatMap((name, i) =>
      rows.some((row) => row[1] === name) ? [] : [[91 + i, name, '', '-']],
    ),
  );

/** Lab 3 of three students, from downloads. An upload gets the points that its file `a.ts` names. */
export class DownloadTerm extends Uploads {
  constructor(groups = '', files = {}) {
    const labs = COURSE.labs.map((lab) => ({ ...lab, work: groups ? 'group' : 'individual' }));
    super(
      { labs },
      { 'roster.csv': ROSTER, ...(groups && { 'groups.csv': `lab,group,login\n${groups}` }), ...files },
    );
    this.at('2020-03-01T12:00');
  }

  run(...args) {
    return runCommand(this.folder, ...args, '--private', this.folder);
  }

  /** With `isWhole`, a person then says that those whom it leaves out have no work. */
  async collect(files, times = undefined, { downloaded = 'now', isWhole = true } = {}) {
    const input = folderWith({ 'all.zip': zip(files), 'times.csv': times ?? '' });
    const given = {
      from: join(input, 'all.zip'),
      times: times && join(input, 'times.csv'),
      downloaded: downloaded || undefined,
    };
    const options = Object.entries(given).flatMap(([name, value]) => (value ? [`--${name}`, value] : []));
    const run = await this.run('collect', '--lab', '3', ...options);
    if (isWhole && run.exitCode !== 2)
      await this.answering({ ...given, early: true }, (question) => /nothing/.test(question));
    this.gradeAll();
    return run;
  }

  /** Collects with a person at the terminal. Returns the questions. */
  async answering(download, answer, time = undefined) {
    const questions: string[] = [];
    const asking = (reply) => async (question) => {
      questions.push(question);
      return reply(question);
    };
    const log = vi.spyOn(console, 'log').mockImplementation(() => {});
    await collectDownload(this.folder, this.course, [3], download, {
      ask: asking(answer),
      askLine: asking(() => time),
    }).finally(() => log.mockRestore());
    this.gradeAll();
    return questions;
  }

  gradeAll() {
    for (const { lab, owner, repository, submittedAt, timeSource } of this.book().work.flatMap(
      (one) => one.ungraded,
    )) {
      const file = listFiles(join(this.folder, repository)).find((path) => /(^|\/)a\.ts$/.test(path));
      const points = file ? Number(this.read(`${repository}/${file}`)) : 0;
      const more = file
        ? {}
        : { problems: [{ kind: 'submission', path: '', line: 1, column: 1, message: 'No code.' }] };
      const given = { lab, owner, folder: repository, at: submittedAt, points, files: `files-${points}` };
      writeInto(this.folder, resultFiles({ ...given, more, grading: { timeSource } }));
    }
  }

  lab(login: string) {
    return termOf(this.book()).students.find(({ student }) => student.login === login).labs[0];
  }

  /** For each student, the kinds of the findings that hold them back, or else the points. */
  outcome() {
    return termOf(this.book()).students.map(
      ({ labs: [{ blockers, graded }] }) =>
        blockers.map(({ kind }) => kind).join(' ') || graded?.result.points,
    );
  }

  files(under = '') {
    const folder = join(this.folder, under);
    return Object.fromEntries(
      listFiles(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]),
    );
  }

  async publish() {
    await this.run('release', '--lab', '3', '--early', '--by', 'ta');
    return this.run('publish', '--lab', '3');
  }
}
