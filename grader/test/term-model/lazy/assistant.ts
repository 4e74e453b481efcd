/** An assistant who comes by on some days, and does only what the screen says. */
import { expect } from 'vitest';
import type { Ran } from '../laws/office.ts';
import { Play } from '../laws/play.ts';
import { findingsIn, nextIn, optionIn, wordsOf } from '../laws/screen.ts';
import { END, timeOf } from '../laws/terms.ts';
import { type LabId, localTime } from '../world.ts';
import type { LazyTerm, Visit } from './terms.ts';

const MAX_STEPS = 30;
const DECIDING = ['enter', 'confirm', 'adjust'];

/** A remedy that the assistant has taken. */
export interface Taken {
  readonly args: readonly string[];
  readonly label: string;
  readonly at: number;
}

export class Assistant {
  readonly play: Play;
  readonly taken: Taken[] = [];
  readonly #downloads = new Map<LabId, { options: string[]; visit: number }>();
  #visitCount = 0;
  #hasSource = false;

  /** `onReport` is called after each command that writes the report. */
  constructor(
    readonly term: LazyTerm,
    readonly onReport: (assistant: Assistant) => void = () => {},
  ) {
    this.play = new Play(term);
  }

  /** The report as other programs read it. */
  report() {
    return JSON.parse(this.play.office.read('report/report.json'));
  }

  async playTerm() {
    const { play, term } = this;
    for (const one of [...term.events, ...term.visits].sort((a, b) => timeOf(a) - timeOf(b))) {
      play.setTime(timeOf(one));
      await ('kind' in one ? play.events([one]) : this.#visit(one));
    }
    play.setTime(END);
    await this.finish();
  }

  async finish() {
    const ran = await this.#visit({ start: 'report', lab: this.term.labs[0], stepCount: MAX_STEPS });
    expect(nextIn(ran.printed).isDone, 'the next steps lead to the end').toBe(true);
    if (!['report', 'deadline'].includes(ran.args[0])) await this.type(['report']);
  }

  async type(args: readonly string[]): Promise<Ran> {
    const [name] = args;
    const needsName = !['report', 'grade', 'collect', 'publish'].includes(name) && !args.includes('--by');
    this.play.wait();
    const ran = await this.play.run(
      ...args,
      ...(name === 'deadline' ? ['--yes'] : []),
      ...(needsName ? ['--by', 'ta'] : []),
    );
    // Only `release` is typed without knowing whether it fits.
    if (name !== 'release') expect(ran.exitCode, `${name} is refused`).not.toBe(2);
    if (name === 'report' || name === 'deadline') this.onReport(this);
    return ran;
  }

  async #visit({ start, lab, stepCount }: Omit<Visit, 'day' | 'minute'>) {
    this.#visitCount++;
    const first = this.#firstCommand(start, lab);
    if (first === undefined) return undefined;
    let ran = await this.type(first);
    for (let step = 0; step < stepCount && ran.exitCode !== 2; step++) {
      const args = this.#nextCommand(ran);
      if (args === undefined) break;
      ran = await this.type(args);
    }
    return ran;
  }

  #firstCommand(start: Visit['start'], lab: LabId): string[] | undefined {
    const only = ['--lab', lab.slice(3)];
    const isGitHub = this.term.platform === 'github';
    if (!this.#hasSource || start === 'one lab') {
      if (!isGitHub) return this.#download(lab);
      const source = this.#hasSource ? [] : ['--org', 'course'];
      this.#hasSource = true;
      return ['deadline', ...(start === 'one lab' ? only : []), ...source];
    }
    if (start === 'old download') return ['deadline', ...(this.#downloads.get(lab)?.options ?? [])];
    return start === 'release' ? ['release', ...only] : [start];
  }

  /** A platform has no empty download. */
  #download(lab: LabId): string[] | undefined {
    if (!this.play.works.some((one) => one.lab === lab)) return undefined;
    const options = this.play.source(lab);
    this.#downloads.set(lab, { options, visit: this.#visitCount });
    this.#hasSource = true;
    return ['deadline', ...options];
  }

  #nextCommand(ran: Ran): string[] | undefined {
    const { commands, isDone, isWaiting } = nextIn(ran.printed);
    if (isDone || isWaiting) return undefined;
    const offered = commands.map(wordsOf);
    // Where the source is not known yet, the screen offers both.
    const first = offered.find((args) => !args.includes(this.term.platform === 'github' ? 'FILE' : '--org'));
    expect(first, 'the command of the next step').toBeDefined();
    if (first.includes('--serve')) return this.#decide(ran);
    if (!first.includes('FILE')) return first.map((word) => (word === 'NAME' ? 'course' : word));
    const lab = `lab${optionIn(first, '--lab')}` as LabId;
    const isFresh = this.#downloads.get(lab)?.visit === this.#visitCount;
    return isFresh ? offered.find(([name]) => name === 'complete') : this.#download(lab);
  }

  /** The terminal has the same remedies as the page. The assistant invents no values, and can't know that a student has finished early. */
  #decide({ args: [name], printed }: Ran): string[] | undefined {
    const remedies = findingsIn(printed)
      .map(({ commands, labels }) =>
        commands.flatMap((command, i) => {
          const args = wordsOf(command).map((word) => word || 'Asked');
          const isKnown = !/YYYY|<.*>|running-attempt|unfetchable/.test(command);
          return isKnown && DECIDING.includes(args[0]) ? { args, label: labels[i], at: Date.now() } : [];
        }),
      )
      .find((some) => some.length > 0);
    if (remedies === undefined) return name === 'deadline' ? undefined : ['deadline'];
    const { picks } = this.term;
    const remedy = remedies[picks[this.taken.length % picks.length] % remedies.length];
    this.taken.push(remedy);
    return remedy.args;
  }

  /** For a failure: all events and commands, and the last output. */
  history(): string {
    const { commands, office } = this.play;
    const { platform, rules, events } = this.term;
    const lines = [
      ...events.map(
        ({ minute, ...one }) => `${localTime(timeOf({ ...one, minute }))} ${JSON.stringify(one)}`,
      ),
      ...commands.map(({ at, args, exitCode }) => `${localTime(at)} $ ${args.join(' ')} → ${exitCode}`),
    ];
    return [platform, JSON.stringify(rules), ...lines.sort(), commands.at(-1)?.printed]
      .join('\n')
      .replaceAll(office.home, '.');
  }
}

/** Plays a term until the screen says that all grades are final, and lets `look` see the result. */
export async function assisted<T>(
  term: LazyTerm,
  look: (assistant: Assistant) => T,
  onReport?: Assistant['onReport'],
): Promise<Awaited<T>> {
  const assistant = new Assistant(term, onReport);
  try {
    await assistant.playTerm();
    return await look(assistant);
  } catch (error) {
    if (error instanceof Error) error.message += `\n\n${assistant.history()}`;
    throw error;
  } finally {
    assistant.play.office.close();
  }
}
