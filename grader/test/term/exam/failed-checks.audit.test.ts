// @module-tag jail
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatTrace } from 'harness/trace';
import { afterAll, assert, beforeAll, expect, it, vi } from 'vitest';
import { mutated, readMutants, readReference } from '../../../src/authoring/lab/mutants.ts';
import { replayCommand } from '../../../src/cli/staff/term/oral.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../../src/jail/sandbox.ts';
import type { ReportedOutcome } from '../../../src/judging/result/judging-records.ts';
import { prepareExams } from '../../../src/term/exam/draw.ts';
import type { Packet } from '../../../src/term/exam/packet.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { packetPath } from '../../../src/term/gradebook/folder/packet-files.ts';
import { judgeInSandbox } from '../../../src/term/grading/judge-in-sandbox.ts';
import { writeInto } from '../../gradebook/folders.ts';
import { course2020 } from '../../gradebook/records.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { makeTerm } from './term.ts';

const lab = readLab(4);
const mutant = readMutants(lab).find(({ name }) => name === 'accepts-every-round');
assert(mutant !== undefined);
const files = mutated(readReference(lab), mutant);
const textOf = (path: string) => files.find((file) => file.path === path)?.text ?? '';
const log = vi.spyOn(console, 'log').mockReturnValue();
afterAll(() => log.mockRestore());
let sandbox: Sandbox;
let outcomes: readonly ReportedOutcome[];

beforeAll(async () => {
  sandbox = openJail();
  const checks = lab.expected.filter(({ id }) => ['pn-duel', 'pn-agreement'].includes(id));
  const options = { checks, seeds: [lab.manifest.seed, 77], patience: 4, workers: 1 };
  ({ outcomes } = await judgeInSandbox(sandbox, lab, files, options));
});
afterAll(() => sandbox.remove());

/** A term in which the group `copy` submitted the mutant and failed this check. */
function termWith(id: string, hidden: boolean): string {
  const outcome = outcomes.find((one) => one.id === id);
  const expected = lab.expected.find((check) => check.id === id);
  assert(outcome?.verdict === 'fail' && expected !== undefined);
  const { output, runs, ms, verdict, failure } = outcome;
  const check = { ...expected, hidden, earned: 0, verdict, output, runs, ms, failure };
  return makeTerm([{ owner: 'copy', points: 0, more: { checks: [check], seed: lab.manifest.seed } }], textOf);
}

/** The packet of the group `copy`. */
async function packetIn(folder: string, reveal: boolean): Promise<Packet> {
  const row = { lab: 'lab4', by: 'Cleo', at: '2020-04-01T10:00:00Z', reveal };
  writeFileSync(join(folder, 'releases.jsonl'), `${JSON.stringify(row)}\n`);
  const term = termOf(readBook(folder, course2020));
  const lab4 = term.labs.find(({ id }) => id === 'lab4');
  const owner = lab4?.owners.find(({ work }) => work.owner === 'copy');
  const drawing = { sandbox, term, lab, folder: scratchFolder() };
  const [{ packet }] = await prepareExams(drawing, owner, owner.labs);
  return packet;
}

const failedCheckIn = ({ questions }: Packet) => questions.find(({ kind }) => kind === 'failed-check');

it('asks about a failed hidden check only after hidden checks are revealed', async () => {
  const folder = termWith('pn-duel', true);
  const packet = await packetIn(folder, false);
  expect(failedCheckIn(packet)).toBeUndefined();
  expect(JSON.stringify(packet.questions)).not.toContain('pn-duel');
  expect(failedCheckIn(await packetIn(folder, true))?.run?.scenario).toBe('pn-duel');
});

it('asks about a failed check, however long its run is', async () => {
  expect(failedCheckIn(await packetIn(termWith('pn-agreement', false), false))?.subject).toBe('pn-agreement');
});

it('asks about a failed check and replays its run', async () => {
  const id = 'pn-duel';
  const folder = termWith(id, false);
  const packet = await packetIn(folder, false);
  const question = failedCheckIn(packet);
  assert(question?.run !== undefined);
  const { scenario, trace } = question.run;
  expect(scenario).toBe(id);
  expect(question.good.join(' ')).toMatch(/accepted round \d+, after it had promised/);
  const name = { lab: 'lab4', group: 'copy', login: 'fred' };
  writeInto(folder, { [`${packetPath('oral', name)}.json`]: JSON.stringify(packet) });
  log.mockClear();
  const number = packet.questions.indexOf(question) + 1;
  await replayCommand(readBook(folder, course2020), 'lab4/copy/fred', number, 'none');
  const lines = log.mock.calls.map(([line]) => String(line));
  expect(lines.slice(1, 1 + trace.steps.length)).toEqual(formatTrace(trace));
});

it('prints the steps of the packet if a changed check lets its run pass', async () => {
  const folder = termWith('pn-duel', false);
  const packet = await packetIn(folder, false);
  const question = failedCheckIn(packet);
  // The mutant passes this check, which stands for a later version of the failed one.
  const run = { ...question.run, scenario: 'pn-undisturbed', failing: {} };
  const changed = { ...packet, questions: [{ ...question, run }] };
  const name = { lab: 'lab4', group: 'copy', login: 'fred' };
  writeInto(folder, { [`${packetPath('oral', name)}.json`]: JSON.stringify(changed) });
  const note = vi.spyOn(console, 'error').mockReturnValue();
  await replayCommand(readBook(folder, course2020), 'lab4/copy/fred', 1, 'none');
  expect(note).toHaveBeenCalledWith(expect.stringContaining('from the packet, not from a new run'));
  note.mockRestore();
});
