import { readFileSync } from 'node:fs';
import { Play } from '../laws/play.ts';
import { type Sender, STUDENTS } from '../laws/terms.ts';
import { plainTerm } from '../lazy/rare-terms.ts';
import type { LabId } from '../world.ts';

const course = JSON.parse(readFileSync(new URL('../../../../labs/course.json', import.meta.url), 'utf8'));
const groupLabs: LabId[] = course.labs.filter(({ work }) => work === 'group').map(({ id }) => id);

/** The term of `labs/course.json` in 2020, on GitHub. It starts without repositories and marks. */
export class DefaultTerm extends Play {
  constructor() {
    super({ ...plainTerm([]), platform: 'github', rules: { ...course, year: 2020 } });
    this.world.repositories.length = 0;
    const rows = groupLabs.flatMap((lab) => STUDENTS.map((who) => [lab, this.ownerOf(who, lab), who].join()));
    this.office.writeTable('groups.csv', 'lab,group,login', rows);
  }

  override writeMarks(): void {
    // The transcript writes them after the exam.
  }

  override ownerOf(who: Sender, lab: LabId): string {
    if (!groupLabs.includes(lab)) return who;
    return who === 'cyd' ? 'south' : 'north';
  }
}

/** Stands in for `repositories create`, which the fake GitHub can't serve. */
export function handOut(play: Play, lab: LabId): void {
  const owners = Object.fromEntries(STUDENTS.map((who) => [who, play.ownerOf(who, lab)]));
  for (const owner of new Set(Object.values(owners))) {
    const { readers } = play.world.create(lab, owner);
    for (const student of play.world.students) if (owners[student.login] === owner) readers.add(student);
  }
}
