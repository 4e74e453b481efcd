/** The manual's line for cron: standard output goes to a log that no one reads, and standard error is mailed. */
import { reading } from '../../editions.ts';
import type { Ran } from '../../laws/office.ts';
import type { Play } from '../../laws/play.ts';
import { type Fault, timeOf } from '../../laws/terms.ts';
import { DAY } from '../../world.ts';

const COMMAND = ['deadline', '--org', 'course', '--yes'];

export class Cron {
  readonly runs: Ran[] = [];
  killCount = 0;

  constructor(readonly play: Play) {}

  /** A run that is killed is repeated at once. */
  async run(): Promise<Ran> {
    reading.overview = this.play.world.isTokenExpired;
    const ran = (await this.#runUnlessKilled()) ?? (await this.play.run(...COMMAND));
    reading.overview = false;
    this.runs.push(ran);
    return ran;
  }

  /** A killed process handles no error, so whatever the tool writes afterwards is taken back. */
  async #runUnlessKilled(): Promise<Ran | undefined> {
    const { play } = this;
    let restore: (() => void) | undefined;
    play.world.onStored = () => {
      if (--play.writesUntilKill > 0) return;
      restore ??= play.office.save();
      throw new Error('Killed');
    };
    const ran = await play.run(...COMMAND).catch((error): undefined => {
      if (restore === undefined) throw error;
    });
    play.world.onStored = undefined;
    if (restore === undefined) return ran;
    restore();
    play.writesUntilKill = Infinity;
    this.killCount++;
    return undefined;
  }

  mailsSince(time: number): Ran[] {
    return this.runs.filter(({ at, errors }) => at > time && errors !== '');
  }

  mailsAbout(fault: Fault): Ran[] {
    const { name } = this.play.repositoryOf(fault);
    const words = {
      'expired token': /token/,
      'bad marks': /marks\.csv/,
      'public repository': new RegExp(`${name}.*public|public.*${name}`),
      'disabled issues': new RegExp(`${name}.*Issues`),
    }[fault.kind];
    return this.mailsSince(timeOf(fault)).filter(({ errors }) => words.test(errors));
  }

  /** Returns whether staff have fixed something today. */
  fixMailedFaults(): boolean {
    const due = [...this.play.faults].filter((fault) =>
      this.mailsAbout(fault).some(({ at }) => at + fault.days * DAY <= Date.now()),
    );
    for (const fault of due) this.play.setFault(fault, false);
    return due.length > 0;
  }
}
