import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { storeCollected } from '../../src/term/gradebook/facts/store/from-github.ts';
import { recordSeen } from '../../src/term/gradebook/facts/store/seen.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { COURSE, Uploads } from '../gradebook/doubt.ts';
import { resultFiles, writeInto } from '../gradebook/folders.ts';
import { oslo } from '../gradebook/records.ts';

const RULES = {
  ...{ earlyVerdict: true, passAt: undefined, passAbove: 60, letters: undefined },
  slipDays: { free: 5, pointsPerExtraDay: 5, mode: 'lab-grade' },
};

/** A term on GitHub, on the morning after the deadline of Lab 3. A student who fails it has until 18 February. */
export class NewsTerm extends Uploads {
  constructor(logins = ['ada'], settings = {}, files = {}) {
    const roster = `login,name\n${logins.map((login) => `${login},${login}\n`).join('')}`;
    super({ ...RULES, ...settings }, { 'roster.csv': roster, ...files });
    this.on('07').collect();
  }

  static ofGroup(settings = {}) {
    const labs = COURSE.labs.map((lab) => ({ ...lab, work: 'group' }));
    return new NewsTerm(
      ['ada', 'bob'],
      { labs, ...settings },
      { 'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\n' },
    );
  }

  get term() {
    return termOf(this.book());
  }

  on(day: string) {
    return this.at(`2020-02-${day}T08:00`);
  }

  collect(findings = [], id = 'lab3') {
    const { work, now } = this.book();
    const own = work.filter(({ lab }) => lab === id);
    const searches = own.map(({ lab, owner, members }) => ({
      ...{ lab, owner, findings, authors: [...members], names: '{lab}-{owner}' },
      repository: { name: `${lab}-${owner}` },
    }));
    storeCollected(this.folder, { searches });
    recordSeen(
      this.folder,
      own.map(({ lab, owner }) => ({ lab, owner, what: 'github', at: now })),
    );
    return this;
  }

  /** What GitHub shows of Ada's access to a repository. */
  access(name: string, state: 'accepted' | 'invited' | 'expired' | 'none') {
    const holders = state === 'none' ? [] : [{ login: 'ada', state }];
    storeCollected(this.folder, { access: [{ name, holders }] });
    return this;
  }

  push(day: string, points: number, owner = 'ada', more = {}) {
    const at = oslo(`2020-02-${day}T07:00`);
    writeInto(
      this.folder,
      resultFiles({ owner, points, at, commit: day.repeat(20), files: owner + day, more }),
    );
    return this;
  }

  extend(day: string, lab = 'lab3') {
    return this.write('extensions.csv', `lab,login,until,reason\n${lab},ada,2020-02-${day}T23:59,Ill\n`);
  }

  release() {
    const book = this.book();
    release(book, { lab: 'lab3', by: 'ta', at: book.now, reveal: false }, { early: true });
    return this;
  }
}
