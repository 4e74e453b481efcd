import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../src/course/policy/course.ts';
import { formatCsv } from '../src/files/csv.ts';
import { SeededRandom } from '../src/term/exam/seeded-random.ts';
import type { PlannedPush, TermPlan } from './plan.ts';
import { writeRepository } from './repository.ts';
import type { TermLab } from './samples.ts';

/** A push that was written to a repository. */
export interface Pushed extends PlannedPush {
  readonly commit: string;
  /** Relative to the private folder. */
  readonly repository: string;
}

/** Writes the private folder of a synthetic term, including repositories, but without results. */
export function writePrivateFolder(
  folder: string,
  course: DatedCourse,
  labs: readonly TermLab[],
  plan: TermPlan,
  seed: number,
): readonly Pushed[] {
  mkdirSync(folder, { recursive: true });
  const write = (name: string, rows: readonly (readonly string[])[]) =>
    writeFileSync(join(folder, name), formatCsv(rows));
  writeFileSync(join(folder, 'course.json'), `${JSON.stringify(course, null, 2)}\n`);
  write('roster.csv', [
    ['name', 'studentId', 'login', 'email', 'section'],
    ...plan.students.map(({ name, studentId, login, email, section }) => [
      name,
      studentId,
      login,
      email,
      section,
    ]),
  ]);
  write('groups.csv', [
    ['lab', 'group', 'login'],
    ...[...plan.groups].flatMap(([lab, groups]) =>
      groups.flatMap(({ group, members }) => members.map((login) => [lab, group, login])),
    ),
  ]);
  const pushed = writeRepositories(folder, labs, plan);
  write('submissions.csv', [
    ['lab', 'owner', 'repository', 'commit', 'submittedAt', 'timeSource', 'sequence'],
    ...pushed.map(({ lab, owner, repository, commit, at, timeSource, sequence }) => [
      lab,
      owner,
      repository,
      commit,
      timeSource === 'none' ? '' : at.toString(),
      timeSource,
      String(sequence),
    ]),
  ]);
  write('choices.csv', [
    ['lab', 'owner', 'commit', 'reason'],
    ...pushed.flatMap(({ lab, commit, chosenFor }) =>
      chosenFor === undefined ? [] : [[lab, chosenFor, commit, 'agreed with the group']],
    ),
  ]);
  for (const [name, text] of Object.entries(staffFiles(plan, seed))) writeFileSync(join(folder, name), text);
  return pushed;
}

/** Writes one repository per student or group. */
function writeRepositories(folder: string, labs: readonly TermLab[], { pushes }: TermPlan): Pushed[] {
  const owners = [...new Set(pushes.map(({ owner }) => owner))].sort();
  return owners.flatMap((owner) => {
    const repository = `repositories/${owner}.git`;
    const own = pushes
      .filter((push) => push.owner === owner)
      .sort((a, b) => Temporal.Instant.compare(a.at, b.at) || a.sequence - b.sequence);
    const commits = writeRepository(
      join(folder, repository),
      labs,
      own.map(({ lab, sample, at, by }) => ({
        folder: labs.find(({ id }) => id === lab)?.folder ?? lab,
        files: sample.files,
        // Students commit some time before they push.
        at: Math.floor(at.epochMilliseconds / 1000) - 600,
        by,
      })),
    );
    return own.map((push, index) => ({ ...push, repository, commit: commits[index] ?? '' }));
  });
}

/** The files that staff maintain, with every kind of extension, exemption and adjustment. */
function staffFiles({ students }: TermPlan, seed: number): Readonly<Record<string, string>> {
  const random = new SeededRandom(seed + 1);
  const login = (index: number) => students[(index + seed) % students.length]?.login ?? '';
  const marks = students.map(({ login: own }, index) => {
    const exam = 45 + random.below(56);
    return `${own},${55 + random.below(46)},${index % 9 === 8 ? '' : exam}\n`;
  });
  return {
    'extensions.csv': `lab,login,until,reason
lab3,${login(2)},2020-02-22T23:59,ill
lab3,${login(2)},2020-02-23T23:59,still ill
lab1,${login(3)},2020-01-27T12:00,registered late
lab5,${login(13)},2020-04-25T23:59,birth of a child
lab4,${login(7)},2020-03-10T23:59,earlier than the deadline
`,
    'exemptions.csv': `lab,login,reason
lab3,${login(5)},passed last year
lab3,${login(10)},exchange student
lab4,${login(10)},exchange student
lab5,${login(10)},exchange student
lab4,${login(0)},passed last year
`,
    'adjustments.csv': `id,login,lab,kind,value,reason,by,at
a1,${login(12)},,oral-not-passed,,did not attend,ta,2020-04-24
a2,${login(15)},lab4,points,-7.5,could not explain the acceptor,ta,2020-04-24
a3,${login(16)},lab5,misconduct,,copied code,ta,2020-04-24
a4,${login(17)},lab3,oral-not-passed,,second attempt agreed,ta,2020-04-24
a5,${login(17)},,revoke,a4,passed the second attempt,ta,2020-04-24
a6,${login(19)},lab1,late-registration,3,registered on 27 January,ta,2020-04-24
a7,${login(20)},lab3,misconduct,0,decided by the board,ta,2020-04-24
`,
    'marks.csv': `login,project,exam\n${marks.join('')}`,
  };
}
