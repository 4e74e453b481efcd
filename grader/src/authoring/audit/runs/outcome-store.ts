/**
 * Keeps the outcomes of an audit for the next one. The outcome of a simulated check depends only on the judge, Node, the job with its seeds,
 * the submission and the check's code, so it is stored under a hash of these. Grading never uses this store.
 */
import { readFileSync } from 'node:fs';
import { builtFile, type CheckJob, type Outcome } from 'harness/runtime';
import type { CheckHashes } from '../../../course/builder/protocol.ts';
import { builtPart } from '../../../course/built-labs.ts';
import { keepOnlyCached, readCached, writeCached } from '../../../course/cache.ts';
import type { Lab } from '../../../course/catalogue.ts';
import { hashJson } from '../../../course/checks-hash.ts';
import { sha256 } from '../../../files/hash.ts';

/** The outcomes of one submission in one job, each with the hash of its check. */
type Stored = readonly (readonly [hash: string, outcome: Outcome])[];

/** The judge, and a program with the code that starts it and reads its outcomes. */
const ENGINE = ['judge.cjs', 'judging.mjs'];

export class OutcomeStore {
  /** How many outcomes it has supplied. */
  reusedCount = 0;
  readonly #folder: string;
  readonly #hashOfAll: string;
  readonly #hashes: ReadonlyMap<string, string>;

  /** Deletes the outcomes of other judges, so that the store doesn't grow with each version of the tool. */
  constructor(
    { manifest, checks }: Lab,
    programs: readonly string[] = ENGINE.map((name) => builtFile(name)),
  ) {
    const code = programs.map((path) => sha256(readFileSync(path)));
    const engine = hashJson([process.version, process.platform, process.arch, code]);
    this.#folder = `outcomes/${manifest.folder}/${engine.slice(0, 16)}`;
    keepOnlyCached(this.#folder);
    this.#hashOfAll = sha256(checks.map(({ code }) => code).join());
    const { all, byId }: CheckHashes = JSON.parse(builtPart(manifest.folder, 'check-hashes'));
    // If a file was edited after the lab was read, these are not the hashes of the checks that will run.
    this.#hashes = new Map(all === this.#hashOfAll ? byId : []);
  }

  /** Returns the known outcomes of the job's submission, by check id. */
  read(job: CheckJob): ReadonlyMap<string, Outcome> {
    const key = keyOf(job);
    const stored = readCached<Stored>(`${this.#folder}/${key}`, key) ?? [];
    const current = stored.filter(([hash, { id }]) => hash === this.#hashOf(id));
    return new Map(current.map(([, outcome]) => [outcome.id, outcome]));
  }

  /** Adds the outcomes that would be the same on any machine. Those of checks with real processes never are. */
  add(job: CheckJob, outcomes: readonly Outcome[]): void {
    const added = job.mode === 'processes' ? [] : outcomes.filter(isRepeatable);
    if (added.length === 0) return;
    const key = keyOf(job);
    const stored: Stored = [...this.read(job).values(), ...added].map((one) => [this.#hashOf(one.id), one]);
    writeCached(`${this.#folder}/${key}`, key, stored);
  }

  #hashOf(id: string): string {
    return this.#hashes.get(id) ?? this.#hashOfAll;
  }
}

function keyOf(job: CheckJob): string {
  return hashJson({ ...job, checks: [] });
}

/** A check that was stopped may have run out of time or memory because of the machine. */
function isRepeatable({ verdict, cause, failure }: Outcome): boolean {
  return (verdict !== 'inconclusive' || cause === 'search') && failure?.cause === undefined;
}
