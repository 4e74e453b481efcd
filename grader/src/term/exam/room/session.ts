/** An exam in progress: what is shown, and what each action changes. */
import { join } from 'node:path';
import { readLabOf } from '../../../course/catalogue.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { withChange } from '../../../feedback/questions/planted-bugs.ts';
import { forStudent, hintsOf } from '../../../feedback/questions/question.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { UsageError } from '../../../usage-error.ts';
import { commitOf, savedExam } from '../draw.ts';
import { type Answer, type Draft, questionId } from '../saved-drafts.ts';
import {
  BLANK,
  changeDraft,
  differences,
  entriesOf,
  isOvertaken,
  readDraft,
  requireSeen,
  type Sitting,
} from './drafts.ts';
import type { Action, View } from './messages.ts';
import { type Agenda, continuing, type Entry, topicOf } from './queue.ts';
import { isRepairable, judgeRepair, type Verdict } from './repair.ts';
import type { Shown } from './stage.tsx';

/** So many lines are visible above the one that the code opens at. */
const MARGIN = 2;
const UNFINISHED = 'Inconclusive: the run did not finish.';

export class Session {
  readonly agenda: Agenda;
  draft: Draft;
  /** Texts that could not be saved. The next key tries again. */
  unsaved: Partial<Pick<Draft, 'note' | 'comment' | 'outcome'>> = {};
  view: View;
  /** The id of the question or lab that the student sees. Opening a page shows nothing: another student may be seated. */
  #shownId: string | undefined;
  /** When the clock was at zero, once it runs. */
  #startedAt: number | undefined;
  /** By question: the repair that is being judged. Its progress is not saved. */
  readonly #running = new Map<string, NonNullable<Answer['repair']>>();

  constructor(
    readonly sitting: Sitting,
    agenda: Agenda,
    readonly sandbox: Sandbox['kind'],
  ) {
    this.draft = readDraft(sitting);
    // Answers of the next attempt must not get into the draft of the one before.
    this.agenda = isOvertaken(this.draft, sitting)
      ? { ...agenda, entries: [], plan: [] }
      : continuing(agenda, this.draft);
    this.view = this.#firstView();
  }

  get seconds(): number | undefined {
    return this.#startedAt === undefined ? undefined : Math.round((Date.now() - this.#startedAt) / 1000);
  }

  get entry(): Entry | undefined {
    return this.agenda.entries.find(({ id }) => id === this.#shownId);
  }

  get shown(): Shown | undefined {
    const { entry, draft } = this;
    if (entry === undefined) {
      const code = this.agenda.labs.find(({ own }) => own.work.lab === this.#shownId)?.exam?.code;
      return code && { asked: { question: `Your code of ${labName(this.#shownId ?? '')}` }, files: code };
    }
    const { id, question, exam } = entry;
    const { hints, repair } = draft.answers[id] ?? {};
    const files = question.kind === 'theory' ? [] : exam.code.map(({ path, text }) => ({ path, text }));
    const change = question.kind === 'planted-bug' ? question.change : undefined;
    return {
      asked: forStudent(question, hints),
      files: change ? withChange(files, change) : files,
      repair: this.#running.get(id) ?? repair,
    };
  }

  /** `onChange` is called whenever there is something new to show. */
  async take(action: Action, onChange: () => void): Promise<void> {
    const entry = this.agenda.entries.find(({ id }) => 'id' in action && id === action.id);
    if (action.type === 'repair') return this.#repair(action.at, action.text, onChange);
    if (action.type === 'view') this.view = action.view;
    if (action.type === 'show') this.#show(action.id);
    if (action.type === 'enter') {
      this.unsaved = { ...this.unsaved, [action.field]: action.text };
      this.save(() => this.unsaved);
      this.unsaved = {};
    }
    if (action.type === 'discard') this.#discard();
    if (action.type === 'mark' && entry !== undefined) {
      this.#answer(entry, () => ({ mark: action.mark }));
      this.#show(this.agenda.plan.find(({ id }) => this.draft.answers[id]?.mark === undefined)?.id ?? '');
    }
    if (action.type === 'hint' && entry !== undefined) {
      this.#answer(entry, ({ hints }) => ({
        hints: hintsOf(entry.question).filter((one) => one === action.hint || hints.includes(one)),
      }));
      const { path, top } = this.#firstView();
      if (action.hint === 'function') this.view = { ...this.view, path, top };
    }
    onChange();
  }

  /** Throws `UsageError` if it would replace an entry that the page hasn't seen. */
  save(change: (draft: Draft) => Partial<Draft> = () => ({})): void {
    let changed: readonly string[] = [];
    this.draft = changeDraft(this.sitting, (draft) => {
      if (draft.recordedAs !== this.draft.recordedAs)
        throw new UsageError('Not saved: this exam was recorded in another tab.');
      if (draft.known.some((id) => !this.draft.known.includes(id)))
        throw new UsageError('Not saved: the next attempt has begun in another tab. Reload this page.');
      // The page learns of another tab's changes also if its own is refused.
      this.draft = draft;
      const next = { ...draft, seconds: this.seconds ?? draft.seconds, ...change(draft) };
      changed = differences(entriesOf(draft), entriesOf(next));
      requireSeen(this.sitting, draft, changed);
      return next;
    });
    const entries = entriesOf(this.draft);
    for (const name of changed) {
      const text = entries.get(name);
      if (text === undefined) this.sitting.seen?.delete(name);
      else this.sitting.seen?.set(name, text);
    }
  }

  #discard(): void {
    const known = this.sitting.examinee.attempts.map(({ id }) => id);
    this.save(({ overtaken = [], ...draft }) => ({
      ...BLANK,
      known,
      isRefused: undefined,
      overtaken: isOvertaken(draft, this.sitting) ? [...overtaken, draft] : overtaken,
    }));
    this.sitting.seen?.clear();
    this.#startedAt = undefined;
    this.unsaved = {};
  }

  #show(id: string): void {
    const entry = this.agenda.entries.find((one) => one.id === id);
    if (entry !== undefined) this.#reserve(entry);
    this.#startedAt ??= Date.now() - 1000 * this.draft.seconds;
    this.#shownId = id;
    this.view = this.#firstView();
  }

  /** The draft tells other rooms which packets are in use, also those whose turn has yet to come. */
  #reserve(entry: Entry): void {
    const { plan } = this.agenda;
    const used = plan.some(({ lab }) => lab === entry.lab) ? plan : [...plan, entry];
    this.save(({ answers }) => {
      if (![...used, entry].every((one) => one.id in answers || isSaved(one, this.sitting.folder)))
        throw new UsageError('The questions were prepared again meanwhile. Reload this page.');
      return {
        answers: { ...Object.fromEntries(used.map((one) => [one.id, blankAnswer(one)])), ...answers },
      };
    });
  }

  #firstView(): View {
    const { asked, files = [] } = this.shown ?? {};
    const [largest] = files.toSorted((a, b) => b.text.length - a.text.length);
    const { path = largest?.path ?? '', line = 1 } = asked?.start ?? {};
    return { path, top: Math.max(1, line - MARGIN), chosen: '', text: '' };
  }

  #answer(entry: Entry, change: (answer: Answer) => Partial<Answer>): void {
    this.save(({ answers }) => {
      const old = answers[entry.id] ?? blankAnswer(entry);
      return { answers: { ...answers, [entry.id]: { ...old, ...change(old) } } };
    });
  }

  async #repair(at: string, after: string, onChange: () => void): Promise<void> {
    const { entry, shown } = this;
    const [, number, path = ''] = /^(\d+) (.*)/.exec(at) ?? [];
    const line = Number(number);
    const before = shown?.files.find((file) => file.path === path)?.text.split(/\r\n?|\n/)[line - 1];
    if (!entry || !isRepairable(entry.question.kind) || !shown || before === undefined) return;
    if (this.#running.has(entry.id)) return;
    const repaired = `${path}:${line}  ${after.trim()}`;
    const report = (verdict: Verdict): void => {
      this.#running.set(entry.id, { line: repaired, ...verdict });
      onChange();
    };
    // The exam may be recorded before the verdict is known.
    this.#answer(entry, () => ({ repair: { line: repaired, verdict: UNFINISHED } }));
    report({ verdict: 'Running…' });
    try {
      const repair = {
        lab: readLabOf(this.agenda.course, labNumber(entry.lab)),
        files: withChange(shown.files, { path, line, before, after }),
        unchanged: entry.exam.code.map((file) => ({ path: file.path, text: file.text })),
        question: entry.question,
        original: resultOf(entry),
      };
      const verdict = await judgeRepair(this.sandbox, repair, report);
      this.save(({ answers }) => {
        const answer = answers[entry.id];
        // It may have been discarded or replaced meanwhile.
        if (answer?.repair?.line !== repaired) return {};
        return { answers: { ...answers, [entry.id]: { ...answer, repair: { line: repaired, ...verdict } } } };
      });
    } finally {
      this.#running.delete(entry.id);
      onChange();
    }
  }
}

function isSaved({ lab, question, own }: Entry, folder: string): boolean {
  const { questions = [] } = savedExam(join(folder, 'oral'), own) ?? {};
  return questions.some((one) => questionId(lab, one) === questionId(lab, question));
}

function blankAnswer({ lab, question }: Entry): Answer {
  return { topic: topicOf(lab, question), hints: [] };
}

/** The result of the exam's code, which may no longer be the one that counts. */
function resultOf({ own, exam }: Entry): Result | undefined {
  return [own.graded, ...own.work.graded].find((graded) => commitOf({ graded }) === exam.commit)?.load();
}
