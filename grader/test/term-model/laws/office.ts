/** The staff of a term: the tables that they write, the commands that they type, and what they can see afterwards. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { parse } from 'csv-parse/sync';
import { vi } from 'vitest';
import { execute } from '../../../src/cli/cli.ts';
import { UsageError } from '../../../src/usage-error.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { shuffled } from './downloads.ts';
import type { Arrangement } from './terms.ts';

export interface Ran {
  readonly args: readonly string[];
  readonly at: number;
  readonly exitCode: number;
  readonly printed: string;
  /** The part that went to standard error, which cron mails. */
  readonly errors: string;
}
export type Row = Record<string, string>;

export class Office {
  /** Has the private folder, and the downloads beside it. */
  readonly home = scratchFolder();
  readonly folder = join(this.home, 'private');
  readonly #arrangement: Arrangement;
  readonly #tables = new Map<string, readonly Row[]>();

  constructor(arrangement: Arrangement) {
    this.#arrangement = arrangement;
    mkdirSync(this.folder);
  }

  /** An error that isn't the user's is thrown. */
  async run(...args: string[]): Promise<Ran> {
    const lines: unknown[] = [];
    const errors: string[] = [];
    const { log, error } = console;
    console.log = (...parts) => lines.push(parts.join(' '));
    console.error = (...parts) => {
      console.log(...parts);
      errors.push(parts.join(' '));
    };
    vi.stubEnv('GITHUB_TOKEN', 'made-up');
    vi.stubEnv('LABS_PRIVATE', this.folder);
    let exitCode = 2;
    try {
      exitCode = await execute(args);
    } catch (thrown) {
      if (!(thrown instanceof UsageError)) throw thrown;
      console.error(thrown.message);
    } finally {
      Object.assign(console, { log, error });
    }
    return {
      args,
      at: Date.now(),
      exitCode,
      printed: stripVTControlCharacters(lines.join('\n')),
      errors: errors.join('\n'),
    };
  }

  /** Without a terminal, the tool takes `deadline --yes` for cron's run. */
  async atTerminal<T>(work: () => Promise<T>, { isAnswering = false } = {}): Promise<T> {
    const { stdin, stdout } = process;
    const before = [stdin.isTTY, stdout.isTTY];
    [stdin.isTTY, stdout.isTTY] = [isAnswering, true];
    const progress = vi.spyOn(stdout, 'write').mockReturnValue(true);
    try {
      return await work();
    } finally {
      progress.mockRestore();
      [stdin.isTTY, stdout.isTTY] = before;
    }
  }

  has = (file: string) => existsSync(join(this.folder, file));
  read = (file: string) => (this.has(file) ? readFileSync(join(this.folder, file), 'utf8') : '');
  table(file: string): readonly Row[] {
    const text = this.read(file);
    if (!this.#tables.has(text)) this.#tables.set(text, parse<Row>(text, { bom: true, columns: true }));
    return this.#tables.get(text);
  }

  /** Returns the path. */
  write(file: string, content: string | Uint8Array | readonly string[]): string {
    const path = join(this.folder, file);
    mkdirSync(join(path, '..'), { recursive: true });
    writeFileSync(path, Array.isArray(content) ? `${content.join('\n')}\n` : (content as string));
    utimesSync(path, new Date(), new Date());
    return path;
  }

  writeTable(file: string, header: string, rows: readonly string[]) {
    this.write(file, [header, ...shuffled(rows, this.#arrangement.shuffle)]);
  }

  /** The bytes of the private folder, without the report, which is derived from them. */
  files(folder = this.folder): Record<string, string> {
    return Object.assign(
      {},
      ...readdirSync(folder, { withFileTypes: true }).map((entry) => {
        const path = join(folder, entry.name);
        if (path === join(this.folder, 'report')) return {};
        return entry.isDirectory()
          ? this.files(path)
          : { [relative(this.folder, path)]: readFileSync(path, 'latin1') };
      }),
    );
  }

  /** Runs `work`, and then puts the private folder back as it was. */
  async tryOut(work: () => Promise<unknown>) {
    const restore = this.save();
    await work();
    restore();
  }

  /** Returns a function that puts the private folder back as it is now. */
  save(): () => void {
    const saved = join(this.home, 'saved');
    cpSync(this.folder, saved, { recursive: true });
    return () => {
      rmSync(this.folder, { recursive: true });
      renameSync(saved, this.folder);
    };
  }

  /** Each assistant starts from the same tables. Git merges them as `.gitattributes` says, and a conflict is an error. */
  async inTwoCopies(first: () => Promise<unknown>, second: () => Promise<unknown>) {
    const tables = () => readdirSync(this.folder).filter((name) => /\.(csv|jsonl)$/.test(name));
    const copy = () => new Map(tables().map((name) => [name, this.read(name)]));
    const base = copy();
    await first();
    const copies = [copy()];
    for (const name of tables()) rmSync(join(this.folder, name));
    for (const [name, text] of base) this.write(name, text);
    await second();
    copies.push(copy());
    const [ours, theirs] = this.#arrangement.isMergeReversed ? copies.reverse() : copies;
    for (const name of new Set([...ours.keys(), ...theirs.keys()])) {
      const [a, old, b] = [ours, base, theirs].map((one) => one.get(name) ?? '');
      this.write(name, a === old || a === b ? b : b === old ? a : this.#merge(name, [a, old, b]));
    }
  }

  #merge(name: string, versions: readonly string[]): string {
    const isUnion = this.read('.gitattributes').includes(`/${name} merge=union`);
    const paths = versions.map((text, i) => this.write(`../version-${i}`, text));
    const args = ['merge-file', '--stdout', ...(isUnion ? ['--union'] : []), ...paths];
    const { status, stdout, stderr } = spawnSync('git', args, { cwd: this.home, encoding: 'utf8' });
    if (status !== 0) throw new Error(`git can't merge ${name}: ${stderr}${stdout}`);
    return stdout;
  }

  close() {
    rmSync(this.home, { recursive: true });
  }
}
