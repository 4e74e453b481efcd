/** An assistant who comes by on some days, and does only what the screen says. */
import { expect } from 'vitest';
import type { Ran } from '../laws/office.ts';
import { Play } from '../laws/play.ts';
import { findingsIn, nextIn, optionIn, timeIn, wordsOf } from '../laws/screen.ts';
import { END, type Event, timed, timeOf } from '../laws/terms.ts';
import { DAY, DUE, type LabId, localTime, MINUTE } from '../world.ts';
import { doChores } from './chores.ts';
import { Cron } from './cron/cron.ts';
import { mentionsOf } from './pages.ts';
import { pairsWith, type Step, workOf } from './pairs.ts';
import { studentsWith } from './students.ts';
import type { LazyTerm, Visit } from './terms.ts';

const MAX_STEPS = 40;
const DECIDING = ['enter', 'confirm', 'adjust', 'similarity'];
/** These wait for the end of the term. */
const LAST_CHORES = /^Next: .*(marks\.csv|oral exam|roster)/;
/** At 8, on the day before the first deadline. */
const FIRST_MORNING = DUE.lab3 - 2 * DAY + 481 * MINUTE;

export interface Observer {
  /** Called after each command that writes the report. */
  readonly onReport?: (assistant: Assistant) => void;
  /** Called after the assistant has done what the screen `before` said. */
  readonly onStep?: (before: Ran, after: Ran) => void;
  /** Called after cron's run, before the assistant reads its mail. */
  readonly onCron?: (assistant: Assistant) => void;
  /** Called on each morning, when students read their pages. */
  readonly onMorning?: (assistant: Assistant) => void;
}

/** A remedy that the assistant has taken. */
export interface Taken {
  readonly args: readonly string[];
  readonly label: string;
  readonly at: number;
}

export class Assistant {
  readonly play: Play;
  readonly cron: Cron;
  readonly taken: Taken[] = [];
  readonly #downloads = new Map<LabId, { options: string[]; visit: number }>();
  #visitCount = 0;
  #hasSource = false;
  /** When a diligent assistant is needed again. */
  #neededAt = 0;
  /** With what students have decided to do so far. */
  readonly term: LazyTerm & { readonly events: Event[] };

  constructor(
    term: LazyTerm,
    readonly observer: Observer = {},
  ) {
    this.term = { ...term, events: [...term.events] };
    this.play = new Play(this.term);
    this.cron = new Cron(this.play);
    if (term.hasNoShow) {
      this.play.marks.ann.exam = '';
      this.play.writeMarks();
    }
  }

  /** The report as other programs read it. */
  report() {
    return JSON.parse(this.play.office.read('report/report.json'));
  }

  async playTerm() {
    const { play, term } = this;
    const readPages = studentsWith(
      term.habits ?? [],
      play,
      (who) => !term.hasCron || mentionsOf(play, who, Date.now() - DAY).length > 0,
    );
    const stepsOfPairs = pairsWith(term.pairs ?? [], play);
    for (let morning = FIRST_MORNING; morning < END - DAY; morning += DAY) {
      play.setTime(morning);
      if (term.isDiligent && this.#neededAt <= morning) await this.#comeAsTold();
      if (term.hasCron) await this.#comeIfMailed();
      play.setTime(morning + 120 * MINUTE);
      this.observer.onMorning?.(this);
      term.events.push(...readPages());
      const today = [...term.events, ...term.visits, ...stepsOfPairs()].filter(
        (one) => morning <= timeOf(one) && timeOf(one) < morning + DAY,
      );
      for (const one of today.sort((a, b) => timeOf(a) - timeOf(b))) {
        play.setTime(timeOf(one));
        if ('does' in one) await this.#push(one);
        else await ('kind' in one ? play.events([one]) : this.#visit(one));
        if ('kind' in one && !['work', 'request', 'outage'].includes(one.kind)) this.#neededAt = 0;
      }
    }
    play.setTime(END);
    for (const fault of play.faults) play.setFault(fault, false);
    await this.#finish('report');
    for (const one of readPages().filter(({ kind }) => kind === 'request'))
      await play.events([{ ...one, ...timed(one.lab, Date.now() + MINUTE) }]);
    if (play.world.repositories.some(({ requests }) => requests.some(({ isOpen }) => isOpen)))
      await this.#finish('deadline');
  }

  async #push(step: Step): Promise<void> {
    const work = workOf(this.play, step);
    if (work === undefined) return;
    this.term.events.push(work);
    await this.play.events([work]);
  }

  async #comeAsTold() {
    const ran = await this.#visit({ start: 'deadline', lab: this.term.labs[0], stepCount: MAX_STEPS });
    const { text, isDone, isWaiting } = nextIn(ran.printed);
    if (isDone || LAST_CHORES.test(text)) this.#neededAt = Infinity;
    else if (isWaiting && !text.startsWith('Next, tomorrow')) this.#neededAt = timeIn(text);
  }

  async #comeIfMailed() {
    const { errors: mail } = await this.cron.run();
    this.observer.onCron?.(this);
    const hasFixed = this.cron.fixMailedFaults();
    if ((mail !== '' || hasFixed) && !this.play.world.isTokenExpired)
      await this.#visit({ start: 'deadline', lab: this.term.labs[0], stepCount: MAX_STEPS });
  }

  async #finish(start: Visit['start']) {
    const ran = await this.#visit({ start, lab: this.term.labs[0], stepCount: MAX_STEPS });
    expect(nextIn(ran.printed).isDone, 'the next steps lead to the end').toBe(true);
    if (!['report', 'deadline'].includes(ran.args[0])) await this.type(['report']);
  }

  async type(args: readonly string[]): Promise<Ran> {
    const [name] = args;
    const needsName = !['report', 'grade', 'collect', 'publish'].includes(name) && !args.includes('--by');
    this.play.wait();
    const words = [...args, ...(needsName ? ['--by', 'ta'] : [])];
    // `--yes` never says whether a moved deadline applies.
    const isAnswering = this.term.hasCron;
    if (name === 'deadline' && !isAnswering) words.push('--yes');
    const ran = await this.play.office.atTerminal(() => this.play.run(...words), { isAnswering });
    // Only `release` is typed without knowing whether it fits.
    if (name !== 'release') expect(ran.exitCode, `${name} is refused`).not.toBe(2);
    if (name === 'report' || name === 'deadline') this.observer.onReport?.(this);
    return ran;
  }

  async #visit({ start, lab, stepCount }: Omit<Visit, 'day' | 'minute'>) {
    this.#visitCount++;
    const first = this.#firstCommand(start, lab);
    if (first === undefined) return undefined;
    let ran = await this.type(first);
    for (let step = 0; step < stepCount && ran.exitCode !== 2; step++) {
      const hasWorked = ['deadline', 'report'].includes(ran.args[0]) && (await doChores(this, ran.printed));
      const args = hasWorked ? ['deadline'] : this.#nextCommand(ran);
      if (args === undefined) break;
      const before = ran;
      ran = await this.type(args);
      if (hasWorked) continue;
      this.observer.onStep?.(before, ran);
      if (ran.printed === before.printed) break;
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
    const { text, commands, isDone, isWaiting } = nextIn(ran.printed);
    if (isDone || isWaiting) return undefined;
    if (Date.now() < END && LAST_CHORES.test(text)) return undefined;
    const offered = commands.map(wordsOf);
    // Where the source is not known yet, the screen offers both.
    const first = offered.find(
      (args) => !args.includes(this.term.platform === 'github' ? '--from' : '--org'),
    );
    expect(first, 'the command of the next step').toBeDefined();
    if (first.includes('--serve')) return this.#decide(ran);
    if (!first.includes('--from')) return first.map((word) => (word === 'NAME' ? 'course' : word));
    const lab = `lab${optionIn(first, '--lab')}` as LabId;
    const isFresh = this.#downloads.get(lab)?.visit === this.#visitCount;
    return isFresh ? offered.find(([name]) => name === 'complete') : this.#download(lab);
  }

  /** The terminal has the same remedies as the page. The assistant invents no values, and can't know that a student has finished early. */
  #decide({ args: [name], printed }: Ran): string[] | undefined {
    const remedies = findingsIn(printed)
      // The students will merge it.
      .filter(({ text }) => Date.now() >= END || !/\bbranch\b/.test(text))
      .map(({ commands, labels }) =>
        commands.flatMap((offered, i) => {
          const command = labels[i]?.startsWith('Answer the request')
            ? offered.replace('<points>', '0')
            : offered;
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
  observer?: Observer,
): Promise<Awaited<T>> {
  const assistant = new Assistant(term, observer);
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
