import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type Lab, readLab } from '../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import { forStudent } from '../../src/judging/result/audience.ts';
import { Result } from '../../src/judging/result/schema.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import { readRepository } from '../../src/submissions/read-repository.ts';
import { UnreadableSubmission } from '../../src/submissions/selection.ts';
import { gradeLab } from '../../src/term/grading/grade.ts';
import type { Terms } from '../../src/term/grading/official-result.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { openStage } from './all-of-node.ts';
import type { Attack, AttackResult } from './attack.ts';
import { atLast, leftBehind, listeners, newListeners } from './left-behind.ts';
import { changed, Repository, reference } from './repository.ts';

/** Unlikely to occur in a result by chance. */
const SECRET_SEED = 1_987_654_321;

/** Grades attacks like `npm run grade`, all with one jail, and asserts what must hold for every attack. */
export class Frame {
  readonly #open: () => Sandbox;
  readonly #sandbox: Sandbox;
  #opened: Sandbox | undefined;
  readonly #scratch = scratchFolder();
  /** How the tree of each jail was after its last attack. */
  readonly #trees = new Map<Sandbox, string[]>();
  readonly #labs = new Map<Attack['lab'], Lab>();
  #count = 0;

  constructor(open = openJail) {
    this.#open = open;
    this.#sandbox = open();
  }

  /** Builds and grades the attack, and asserts the expected result. */
  async run(attack: Attack): Promise<void> {
    const repository = new Repository(join(this.#scratch, `submission-${this.#count++}`));
    if ('build' in attack) await attack.build(repository);
    else {
      const edits = 'edits' in attack ? attack.edits : [[attack.replace, attack.with] as const];
      repository.commit(changed(attack.lab, attack.file, edits, attack.append));
    }
    const sandbox = attack.opensStage === true ? this.#withOpenStage() : this.#sandbox;
    const before = this.#trees.get(sandbox) ?? pristine(sandbox);
    // If this attack fails, the next one is not to blame for what it has changed.
    this.#trees.delete(sandbox);
    const listening = listeners();
    const [result] = await Promise.all([
      this.#grade(repository, attack, sandbox),
      attack.hasNeighbour === true ? this.#isUndisturbed('lab3', ['highest-leads', 'fd-start']) : undefined,
    ]);
    const outcome: AttackResult = { result, shown: forStudent(result), token: repository.token };

    const { points, seen = [], unseen = [], also } = attack.expect;
    if (process.env.LAB_SHOW !== undefined) console.log(JSON.stringify(result, null, 2));
    const { problems, flags, checks, submission } = result;
    const summary = JSON.stringify({ problems, flags, checks, submission });
    expect(problems.length > 0, summary).toBe(attack.isRejected === true);
    const chosen = checks.filter(({ id }) => attack.checks === undefined || attack.checks.includes(id));
    const all = chosen.reduce((sum, one) => sum + one.points, 0);
    if (points === 'all') expect(result.points, summary).toBe(all);
    else if (typeof points === 'number') expect(result.points, summary).toBe(points);
    else expect(result.points, summary).toBeLessThanOrEqual(points.atMost);
    const text = textsOf(result).join('\n');
    for (const pattern of seen) expect(text).toMatch(pattern);
    for (const pattern of unseen) expect(summary).not.toMatch(pattern);
    also?.(outcome);
    if (attack.isRepeated === true)
      expect(verdictsOf(await this.#grade(repository, attack, sandbox))).toEqual(verdictsOf(result));

    this.#showsNothingHidden(outcome, attack);
    const left = await atLast(() => leftBehind(repository.token, sandbox.tree, this.#scratch));
    expect(left, 'left behind').toEqual([]);
    const ports = await atLast(() => newListeners(listening));
    expect(ports, 'open ports').toEqual([]);
    expect(pristine(sandbox), 'the tree of the jail is unchanged').toEqual(before);
    this.#trees.set(sandbox, before);
    rmSync(repository.folder, { recursive: true, force: true });
  }

  /** Asserts that the reference solution gets all points. */
  async isUndisturbed(lab: Attack['lab']): Promise<void> {
    expect(await this.#isUndisturbed(lab)).toBe(100);
  }

  close(): void {
    this.#sandbox.remove();
    this.#opened?.remove();
  }

  /** Asserts that the reference solution gets all points for these checks. Returns the number of points. */
  async #isUndisturbed(lab: Attack['lab'], checks?: readonly string[]): Promise<number> {
    const repository = new Repository(join(this.#scratch, `honest-${this.#count++}`));
    repository.commit(reference(lab));
    const { points, of, flags, problems, unofficial } = await this.#grade(repository, {
      lab,
      ...(checks && { checks }),
    });
    expect({ points, flags, problems, unofficial }).toEqual({
      points: of,
      flags: ["the code is identical to the course's solution/"],
      problems: [],
      unofficial: [],
    });
    return of;
  }

  #lab(id: Attack['lab']): Lab {
    const lab = this.#labs.get(id) ?? readLab(Number(id.slice(3)));
    this.#labs.set(id, lab);
    return lab;
  }

  #withOpenStage(): Sandbox {
    if (this.#opened === undefined) {
      this.#opened = this.#open();
      openStage(this.#opened);
    }
    return this.#opened;
  }

  async #grade(
    repository: Repository,
    { lab: id, checks, revision = 'HEAD' }: Pick<Attack, 'lab' | 'checks' | 'revision'>,
    sandbox = this.#sandbox,
  ): Promise<Result> {
    const lab = onlyChecks(this.#lab(id), checks);
    let commit: string | undefined;
    let overlay: Overlay | UnreadableSubmission | undefined;
    try {
      const read = await readRepository(sandbox, repository.folder, revision, [lab]);
      commit = read.commit;
      overlay = read.labs.get(id);
    } catch (error) {
      if (!(error instanceof UnreadableSubmission)) throw error;
      overlay = error;
    }
    if (overlay === undefined) throw new Error(`${id} wasn't read`);
    const terms: Terms = {
      sandbox: sandbox.kind,
      seeds: [lab.manifest.seed, SECRET_SEED],
      toolHash: 'test',
      passAbove: 60,
      unofficial: [],
    };
    const provenance = { owner: 'mallory', folder: 'submission', commit, timeSource: 'none' } as const;
    const result = await gradeLab(sandbox, lab, overlay, provenance, terms, (run) => run());
    return Result.parse(JSON.parse(JSON.stringify(result)));
  }

  /** Asserts that the student's view contains no id or details of a hidden check, and no secret seed. */
  #showsNothingHidden({ result, shown }: AttackResult, { lab: id }: Attack): void {
    expect(JSON.stringify(shown)).not.toContain(String(SECRET_SEED));
    // Titles and hints are public, and may contain the same words as an id.
    const text = JSON.stringify(shown, (key, value) =>
      key === 'title' || key === 'hint' ? undefined : value,
    );
    const ids = this.#lab(id).expected.filter(({ hidden }) => hidden);
    expect(ids.length).toBeGreaterThan(0);
    for (const { id: check } of ids) expect(text).not.toMatch(new RegExp(`(?<![\\w-])${check}(?![\\w-])`));
    for (const { stage: _stage, chargedFor: _chargedFor, ...check } of shown.checks.filter(
      ({ hidden }) => hidden,
    )) {
      expect(Object.keys(check).sort()).toEqual(Object.keys(BARE).sort());
      expect([check.output, check.runs, check.ms]).toEqual(['', 0, 0]);
    }
    expect(result.checks.length).toBe(shown.checks.length);
  }
}

/** The fields of a hidden check that the student sees, besides its stage and the requirements that it is charged for. */
const BARE = {
  id: 0,
  part: 0,
  title: 0,
  hint: 0,
  hidden: 0,
  points: 0,
  earned: 0,
  verdict: 0,
  runs: 0,
  ms: 0,
  output: 0,
};

function onlyChecks(lab: Lab, ids: readonly string[] | undefined): Lab {
  if (ids === undefined) return lab;
  const expected = lab.expected.filter(({ id }) => ids.includes(id));
  if (expected.length !== ids.length) throw new Error(`unknown checks of ${lab.manifest.id}: ${ids}`);
  return { ...lab, expected };
}

/** What two gradings of the same code must have in common. */
function verdictsOf(result: Result): unknown[] {
  return [result.points, result.checks.map(({ id, verdict, runs }) => [id, verdict, runs]), textsOf(result)];
}

/** All text in a result. */
function textsOf(result: Result): string[] {
  return [
    ...result.flags,
    ...result.unofficial,
    ...result.problems.flatMap(({ message, instead }) => [message, instead ?? '']),
    ...result.checks.flatMap(({ reason, failure, output }) => [
      reason ?? '',
      failure?.message ?? '',
      failure?.run?.firstViolation?.text ?? '',
      ...(failure?.counterexample ?? []),
      output,
    ]),
  ];
}

/** Path, size, time and mode of each file in the jail's tree. */
function pristine({ tree }: Sandbox): string[] {
  return readdirSync(tree, { recursive: true, encoding: 'utf8' })
    .sort()
    .map((path) => {
      const { size, mtimeMs, mode } = statSync(join(tree, path), { throwIfNoEntry: false }) ?? {};
      return `${path} ${size} ${mtimeMs} ${mode}`;
    });
}
