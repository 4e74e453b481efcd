import { isFinal, wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { canRedraw } from '../../terminal-text.ts';
import { findIdentical, formatIdentical, type SubmissionRow } from '../gradebook/gradebook.ts';

/** The outcome of a row. */
export interface Ended {
  readonly row: SubmissionRow;
  readonly result?: Result;
  /** `cached`: the result already existed; `reused`: another commit has the same files. */
  readonly how: 'graded' | 'cached' | 'reused' | 'failed';
  readonly ms: number;
  readonly error?: string;
}

/** The outcome of a row's longer search. */
interface Searched extends Pick<Ended, 'row' | 'ms' | 'error'> {
  readonly isUnsafe?: boolean;
}

/** Prints the progress of a batch: one line per graded row, and a status line on a terminal. */
export class BatchProgress {
  readonly #total: number;
  readonly #usesPseudonyms: boolean;
  readonly #nameOf: (row: SubmissionRow) => string;
  readonly #groupOf: (row: SubmissionRow) => string;
  readonly #ended: Ended[] = [];
  readonly #searched: Searched[] = [];
  #searchCount = 0;
  #begun = 0;
  #left = 0;
  #done = 0;
  #shown = false;

  /** `usesPseudonyms`: print no points or commits. `groupOf`: returns the group of the row's owner, or else the owner. */
  constructor(
    total: number,
    usesPseudonyms: boolean,
    nameOf: (row: SubmissionRow) => string,
    groupOf: (row: SubmissionRow) => string,
  ) {
    this.#total = total;
    this.#usesPseudonyms = usesPseudonyms;
    this.#nameOf = nameOf;
    this.#groupOf = groupOf;
  }

  /** Called before the remaining `left` rows are graded. */
  begins(left: number, jobs: number): void {
    const there = this.#total - left;
    this.#say(
      `${formatCount(left, 'submission')} to grade, ${jobs} at a time${there === 0 ? '' : `; ${there} already graded`}`,
    );
    this.#begun = performance.now();
    this.#left = left;
  }

  ended(ended: Ended): void {
    this.#ended.push(ended);
    if (ended.how === 'cached') return;
    this.#done++;
    this.#left--;
    this.#say(this.#lineOf(ended));
    if (canRedraw(process.stdout) && this.#left > 0) {
      process.stdout.write(`${this.#ended.length}/${this.#total}${this.#remaining()}`);
      this.#shown = true;
    }
  }

  /** Called before `count` rows get `factor` times the random runs. */
  beginsSearch(count: number, factor: number): void {
    this.#say(
      `${formatCount(count, 'submission')} would pass: searching for safety violations with ${factor} times the runs`,
    );
    this.#begun ||= performance.now();
    this.#searchCount = count;
  }

  searched(one: Searched): void {
    const of = `${String(this.#searched.push(one)).padStart(String(this.#searchCount).length)}/${this.#searchCount}`;
    const found = one.isUnsafe ? 'violation found' : 'nothing found';
    const what = one.error !== undefined ? 'not finished' : this.#usesPseudonyms ? 'searched' : found;
    this.#say(`${of}  ${this.#named(one.row, '  ')}  ${what}  ${(one.ms / 1000).toFixed(1)} s`);
  }

  /** Prints a summary and returns the exit code. */
  close(): number {
    const count = (how: Ended['how']) => this.#ended.filter((ended) => ended.how === how).length;
    const open: readonly Pick<Ended, 'row' | 'result' | 'error'>[] = [
      ...this.#ended.filter(({ result }) => result === undefined || !isFinal(result)),
      ...this.#searched.filter(({ error }) => error !== undefined),
    ];
    const seconds = this.#begun === 0 ? 0 : Math.round((performance.now() - this.#begun) / 1000);
    if (this.#total > 0 || this.#searchCount === 0)
      this.#say(
        `${formatCount(this.#total, 'submission')}: ${count('graded')} graded, ${count('reused')} with the same files as another, ${count('cached')} already graded, ${count('failed')} failed (${seconds} s)`,
      );
    for (const { row, result, error } of open) {
      const why =
        error ??
        (result?.provisional === true
          ? 'not final: a check is inconclusive'
          : (result?.problems[0]?.message ?? ''));
      this.#say(`Needs attention: ${this.#named(row, ' ')}  ${this.#told(why)}`);
    }
    const submitted = this.#ended.map(({ row, result }) => ({
      lab: row.lab,
      owner: this.#groupOf(row),
      name: this.#nameOf(row),
      result,
    }));
    for (const one of findIdentical(submitted))
      this.#say(`Needs attention: ${one.lab}, ${formatIdentical(one)}`);
    return open.length === 0 ? 0 : 1;
  }

  #lineOf({ row, result, how, ms, error }: Ended): string {
    const of = `${String(this.#ended.length).padStart(String(this.#total).length)}/${this.#total}`;
    const what =
      result === undefined
        ? `could not be graded: ${this.#told(error ?? '')}`
        : this.#usesPseudonyms
          ? how
          : !wasJudged(result)
            ? `not judged: ${this.#told(result.problems[0]?.message ?? '')}`
            : `${result.points} of ${result.of}${(result.pointsBeforeLimit ?? 0) > result.points ? ' (limited)' : ''}${result.provisional ? ' (not final)' : ''}${how === 'reused' ? ' (same files)' : ''}`;
    const remaining = canRedraw(process.stdout) ? '' : this.#remaining();
    return `${of}  ${this.#named(row, '  ')}  ${what}  ${(ms / 1000).toFixed(1)} s${remaining}`;
  }

  /** Omits the commit if pseudonyms are used, because its id would reveal the author. */
  #named(row: SubmissionRow, between: string): string {
    const commit = this.#usesPseudonyms ? [] : [row.commit.slice(0, 12)];
    return [row.lab, this.#nameOf(row), ...commit].join(between);
  }

  /** Messages can contain paths and names, so they are hidden if pseudonyms are used. */
  #told(text: string): string {
    return this.#usesPseudonyms
      ? 'to see why, grade without --pseudonyms'
      : (plainText(text).split('\n')[0] ?? '').slice(0, 200);
  }

  #remaining(): string {
    if (this.#left === 0) return '';
    const minutes = (((performance.now() - this.#begun) / this.#done) * this.#left) / 60_000;
    return minutes < 1 ? '  less than a minute left' : `  about ${Math.ceil(minutes)} min left`;
  }

  #say(line: string): void {
    if (this.#shown) process.stdout.write('\r\u001b[2K');
    this.#shown = false;
    console.log(line);
  }
}
