/** Lets a generated term happen. */
import { vi } from 'vitest';
import { editions } from '../editions.ts';
import { changeStarter, showWorld } from '../fakes.ts';
import { DAY, DUE, type LabId, localTime, MINUTE, required, World } from '../world.ts';
import { downloadOf, emailOf, NAMES, userIdOf } from './downloads.ts';
import { Office, type Ran, type Row } from './office.ts';
import {
  type Decision,
  END,
  type Event,
  type Extension,
  endOf,
  type Fault,
  GROUPS,
  type Login,
  type Outage,
  ownerOf,
  revisionOf,
  type Sender,
  STUDENTS,
  type Standing,
  type Term,
  timed,
  timeOf,
  type Work,
} from './terms.ts';

/** A law can look at the folder before and after each command, or repeat it. */
export type Watcher = (run: () => Promise<Ran>, play: Play, args: readonly string[]) => Promise<Ran>;

export class Play {
  readonly office: Office;
  /** The work that has been in a download or a repository when staff collected. */
  readonly seen = new Set<Work>();
  readonly commands: Ran[] = [];
  /** The decisions that a command has recorded, in order. */
  readonly recorded: Decision[] = [];
  readonly refused: { decision: Decision; ran: Ran }[] = [];
  readonly marks = Object.fromEntries(STUDENTS.map((login) => [login, { exam: '85', 'exam resit': '' }]));
  readonly world: World;
  readonly works: Work[] = [];
  readonly extensions: Extension[] = [];
  readonly standing: Standing[] = [];
  readonly due = { ...DUE };
  readonly faults = new Set<Fault>();
  writesUntilKill = Infinity;
  readonly #outages: Outage[] = [];
  #movedAt = Infinity;
  /** When staff put Bob back into his old group. */
  #keptAt = Infinity;

  constructor(
    readonly term: Term,
    readonly watch: Watcher = (run) => run(),
  ) {
    this.world = new World(term.rules, GROUPS);
    this.office = new Office(term.arrangement);
    showWorld(this.world);
    const { office } = this;
    this.#writeRules(term.rules);
    office.writeTable('left.csv', 'login', ['dee']);
    this.#writeRoster();
  }

  #writeRules(given: Term['rules']) {
    const { sections } = this.term;
    const timesOf = (lab: LabId) => ({
      A: localTime(this.due[lab]),
      B: localTime(this.due[lab] + sections.days * DAY),
    });
    const rules = sections
      ? { ...given, labs: given.labs.map((lab) => ({ ...lab, deadline: timesOf(lab.id) })) }
      : given;
    if (this.term.hasRulesInCheckout) editions.course = JSON.stringify(rules);
    else this.office.write('course.json', JSON.stringify(rules));
  }

  #postpone(lab: LabId, days: number) {
    const { rules } = this.term;
    this.due[lab] += days * DAY;
    this.#writeRules({
      ...rules,
      labs: rules.labs.map((one) => ({ ...one, deadline: localTime(this.due[one.id]) })),
    });
  }

  setFault(fault: Fault, isPresent: boolean) {
    if (isPresent) this.faults.add(fault);
    else this.faults.delete(fault);
    if (fault.kind === 'expired token') this.world.isTokenExpired = isPresent;
    else if (fault.kind === 'public repository') this.repositoryOf(fault).isPublic = isPresent;
    else if (fault.kind === 'disabled issues') this.repositoryOf(fault).hasIssuesDisabled = isPresent;
    else this.writeMarks();
  }

  #writeRoster() {
    const { term, office, marks } = this;
    const listed: readonly Sender[] =
      term.hasRowWithoutLogin || 'eve' in marks ? [...STUDENTS, 'eve'] : STUDENTS;
    office.writeTable(
      'roster.csv',
      'name,studentId,login,email,section,canvasId',
      listed.map((who) => {
        const canvasId = term.platform === 'canvas' ? userIdOf(term, who) : '';
        const section = term.sections?.inB.includes(who as Login) ? 'b' : 'A';
        return `${NAMES[who]},s-${who},${who in marks ? who : ''},${emailOf(who)},${section},${canvasId}`;
      }),
    );
    if (term.labs.includes('lab4'))
      office.writeTable(
        'groups.csv',
        'lab,group,login',
        STUDENTS.map((who) => `lab4,${this.ownerOf(who, 'lab4')},${who}`),
      );
    this.writeMarks();
  }

  #writeExtensions() {
    const header = `lab,login,until,reason${this.standing.length > 0 ? ',days,from' : ''}`;
    const padding = this.standing.length > 0 ? ',,' : '';
    this.office.writeTable('extensions.csv', header, [
      ...this.extensions.map((one) => `${one.lab},${one.who},${localTime(endOf(one))},ill${padding}`),
      ...this.standing.map(
        (one) => `,${one.who},,accommodation,${one.days},${localTime(timeOf(one)).slice(0, 10)}`,
      ),
    ]);
  }

  ownerOf(who: Sender, lab: LabId, at: number = this.world.now): string {
    const hasMoved = who === 'Bob' && lab === 'lab4' && this.#movedAt <= at && at < this.#keptAt;
    return ownerOf(hasMoved ? 'cyd' : who, lab);
  }

  setTime(time: number) {
    this.world.now = time;
    vi.setSystemTime(time);
    const down = this.#outages
      .filter((one) => time < timeOf(one) + one.days * DAY)
      .map((one) => this.repositoryOf(one));
    for (const one of this.world.repositories) one.isUnreachable = down.includes(one);
  }

  wait() {
    this.setTime(this.world.now + MINUTE);
  }

  async run(...args: string[]): Promise<Ran> {
    const ran = await this.watch(() => this.office.run(...args), this, args);
    this.commands.push(ran);
    if (ran.exitCode === 0 && args.includes('old-group team-a')) this.#keptAt = this.world.now;
    return ran;
  }

  async events(events: readonly Event[]) {
    const typedAt = (one: Event) =>
      timeOf(one) + (one.kind === 'resit' && one.isEnteredLate ? (one.days + 1) * DAY : 0);
    for (const event of events.toSorted((a, b) => typedAt(a) - typedAt(b))) {
      this.setTime(typedAt(event));
      await this.#happen(event);
    }
  }

  /** Lets an event happen in the next minute. */
  async now(lab: LabId, event: Pick<Event, 'kind'> & Record<string, unknown>): Promise<void> {
    this.wait();
    await this.#happen({ ...timed(lab, this.world.now), ...event } as Event);
  }

  async finish() {
    this.setTime(END);
    for (const lab of this.term.labs) {
      if (this.term.platform !== 'github' && this.works.some((one) => one.lab === lab))
        await this.run('collect', ...this.source(lab));
      // A lab without any upload has no download.
      else if (this.term.platform !== 'github')
        await this.run('complete', '--lab', lab.slice(3), '--by', 'ta');
      await this.deadline(lab);
    }
  }

  deadline(lab: LabId) {
    return this.run('deadline', ...this.source(lab), '--early', '--yes', '--by', 'ta');
  }

  /** Makes a fresh download, and returns the options that collect the lab. */
  source(lab: LabId): string[] {
    const { term, office } = this;
    const all = this.works.filter((one) => one.lab === lab);
    const download = term.platform === 'github' ? undefined : downloadOf(term, lab, all);
    for (const one of download?.works ?? all) this.seen.add(one);
    if (download === undefined) return ['--lab', lab.slice(3), '--org', 'course'];
    editions.isDownloadWhole = term.mishap !== 'download of one group';
    return [
      ...['--lab', lab.slice(3), '--from', office.write(`../${lab}.zip`, download.zip)],
      ...['--downloaded', new Date(this.world.now).toISOString().replace('.000', '')],
      ...(download.times ? ['--times', office.write(`../${lab}-times.csv`, download.times)] : []),
    ];
  }

  writeMarks() {
    const rows = Object.entries(this.marks).map(([who, own]) => [who, ...Object.values(own)].join());
    if ([...this.faults].some(({ kind }) => kind === 'bad marks')) rows.push('zoe,eighty,');
    this.office.writeTable('marks.csv', 'login,exam,exam resit', rows);
  }

  /** The row of a student in the report's `labs.csv`. */
  lab(who: string, lab: LabId): Row {
    return required(
      this.office.table('report/csv/labs.csv').find((one) => one.login === who && one.lab === lab),
    );
  }

  /** The row of a student in the report's `grades.csv`. */
  grade(who: string): Row {
    return required(this.office.table('report/csv/grades.csv').find(({ login }) => login === who));
  }

  async #happen(event: Event) {
    switch (event.kind) {
      case 'work':
        this.works.push(event);
        if (this.term.platform === 'github') this.#push(event);
        return;
      case 'extension':
        this.extensions.push(event);
        return this.#writeExtensions();
      case 'standing':
        this.standing.push(event);
        return this.#writeExtensions();
      case 'request': {
        const { requests } = this.repositoryOf(event);
        return requests.push({
          ...{ number: requests.length + 1, at: this.world.now, by: this.#accountOf(event.who) },
          ...{ isOpen: true, isCollected: false, comments: [], answers: [], unnamed: [] },
        });
      }
      case 'move':
        this.#movedAt = this.world.now;
        this.repositoryOf({ who: 'Bob', lab: 'lab4' }).readers.add(this.#accountOf('Bob'));
        return this.#writeRoster();
      case 'enrolment': {
        const eve = this.world.enrol('eve');
        this.marks[eve.login] = { exam: '85', 'exam resit': '' };
        return this.#writeRoster();
      }
      case 'checks':
        return editions.checks[event.lab]++;
      case 'starter':
        return changeStarter(event.lab);
      case 'tool':
        return editions.tool++;
      case 'outage':
        return this.#outages.push(event);
      case 'postponement':
        return this.#postpone(event.lab, event.days);
      case 'expired token':
      case 'bad marks':
      case 'disabled issues':
      case 'public repository':
        return this.setFault(event, true);
      case 'merged branch':
        return this.#mergeBranch(event);
      case 'closed issue':
      case 'reopened issue':
        this.repositoryOf(event).isNewsOpen = event.kind === 'reopened issue';
        return;
      case 'killed run':
        this.writesUntilKill = event.writeCount;
        return;
      case 'mark':
        this.marks[event.who][event.column] = event.mark;
        return this.writeMarks();
      case 'deadline':
        return this.deadline(event.lab);
      case 'merge': {
        const [first, second] = event.decisions.map((one) => ({ ...one, minute: event.minute }));
        return this.office.inTwoCopies(
          () => this.#decide(first, 'tim'),
          () => this.#decide(second, 'una'),
        );
      }
      default:
        return this.#decide(event, 'ta');
    }
  }

  repositoryOf({ who, lab }: Pick<Work, 'who' | 'lab'>) {
    const name = `${lab}-${this.ownerOf(who, lab)}`;
    return this.world.repositories.find((one) => one.name === name) ?? this.world.create(lab, who);
  }

  #accountOf(who: Sender) {
    return this.world.accounts.find(({ login }) => login === who);
  }

  #push(work: Work) {
    const repository = this.repositoryOf(work);
    const { lab, code, comment = 0, otherFile, move, who } = work;
    const { otherBranch } = repository;
    const push = {
      ...this.world.commit(lab, code, comment, false, revisionOf(work), otherFile),
      by: this.#accountOf(who),
      merged: move === 'merge' ? otherBranch.commit : undefined,
    };
    if (work.isOnBranch) {
      if (otherBranch) repository.earlierOnBranch.push(otherBranch);
      repository.otherBranch = push;
    } else repository.pushes.push(push);
  }

  /** The merge is a new commit with the same files. */
  #mergeBranch(place: Pick<Work, 'who' | 'lab'>) {
    const { pushes, otherBranch } = this.repositoryOf(place);
    const { code, revision, by } = otherBranch;
    pushes.push({ ...this.world.commit(place.lab, code, 0, false, revision), by });
  }

  hasUnmergedWork(who: Login, lab: LabId): boolean {
    const { pushes, otherBranch } = this.repositoryOf({ who, lab });
    return (
      otherBranch !== undefined &&
      pushes.every(
        ({ revision, merged }) => revision !== otherBranch.revision && merged !== otherBranch.commit,
      )
    );
  }

  async #decide(decision: Decision, by: string) {
    const ran = await this.#type(decision, by);
    if (ran.exitCode === 2) this.refused.push({ decision, ran });
    else this.recorded.push(decision);
  }

  async #type(decision: Decision, by: string): Promise<Ran> {
    const { who, lab } = decision;
    const common = ['--student', who, '--lab', lab.slice(3), '--reason', 'Agreed', '--by', by];
    if (decision.kind === 'points') return this.run('adjust', ...common, `--points=${decision.points}`);
    if (decision.kind === 'oral') {
      const row = `${lab}/${this.ownerOf(who, lab)}/${who},${decision.outcome},Asked,${by},${localTime(this.world.now)}`;
      return this.run(
        'oral',
        'import',
        this.office.write('../marking.csv', ['packet,outcome,reason,by,at', row]),
      );
    }
    const cap = decision.cap === undefined ? [] : ['--cap', String(decision.cap)];
    const args = ['resit', ...common, '--until', localTime(endOf(decision)), ...cap];
    const ran = await this.run(...args);
    // Staff do what the refusal tells them.
    const isAsked = ran.exitCode === 2 && ran.printed.includes('--from');
    return isAsked ? this.run(...args, '--from', localTime(timeOf(decision))) : ran;
  }
}

/** Plays a term to its end, and lets `look` see the result. */
export async function played<T>(term: Term, look: (play: Play) => T, watch?: Watcher): Promise<Awaited<T>> {
  const play = new Play(term, watch);
  try {
    await play.events(term.events);
    await play.finish();
    return await look(play);
  } finally {
    play.office.close();
  }
}

const pick = (row: Row, ...columns: string[]): Row =>
  Object.fromEntries(columns.map((one) => [one, row[one]]));

/** Everything that the report has decided about a student. The draft of a student who is held back decides nothing. */
export function gradesOf(play: Play, who: Login): Row {
  const refusal = play.commands.findLast(({ args, exitCode }) => args[0] === 'deadline' && exitCode === 2);
  if (refusal) throw new Error(`deadline stops for the whole class: ${refusal.printed}`);
  const rows = play.term.labs.map((lab) => play.lab(who, lab));
  const isHeld = rows.some(({ open }) => open !== '');
  const labs = rows.flatMap((row) =>
    Object.entries(
      row.open === '' ? pick(row, 'score', 'released', 'passed') : { held: 'yes', ...pick(row, 'passed') },
    ).map(([column, value]) => [`${row.lab} ${column}`, value]),
  );
  const grade = play.grade(who);
  return {
    ...Object.fromEntries(labs),
    ...pick(grade, 'labPart', 'all', ...(isHeld ? [] : ['labGrade', 'finalGrade', 'letter'])),
  };
}

export const allGrades = (play: Play) =>
  Object.fromEntries(STUDENTS.map((who) => [who, gradesOf(play, who)]));
