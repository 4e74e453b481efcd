import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { Written } from '../../../src/files/written.ts';
import { packetFile, prepareExams } from '../../../src/term/exam/draw.ts';
import { planExam } from '../../../src/term/exam/plan.ts';
import { poolOf, readCode } from '../../../src/term/exam/pool.ts';
import { subjectOf } from '../../../src/term/exam/questions.ts';
import { recordOutcome, undoOutcome } from '../../../src/term/exam/room/outcome.ts';
import { agendaOf, examineeOf } from '../../../src/term/exam/room/queue.ts';
import { formatReadiness } from '../../../src/term/exam/room/readiness.ts';
import { Session } from '../../../src/term/exam/room/session.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { adjust } from '../../../src/term/gradebook/decisions/adjust.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { attemptsIn } from '../../../src/term/gradebook/facts/tables/attempts.ts';
import { course2020 } from '../../gradebook/records.ts';
import { makeTerm } from './term.ts';

vi.mock('../../../src/term/exam/pool.ts');

const KINDS = ['planted-bug', 'needed-line', 'predict'];

/** Like the real search, it finds only the best few lines that the group hasn't had. Each solution has other lines for the same topics. */
const searchFor =
  (count) =>
  async (_drawing, [{ work }], _read, { avoid, seed }) =>
    KINDS.flatMap((kind) =>
      [...'abcd']
        .map((name) => `${kind} ${name}`)
        .map((topic) => ({
          kind,
          topic,
          subject: `${work.owner} ${topic}`,
          question: topic,
          good: [`${seed}`],
        }))
        .filter((one) => !avoid.includes(subjectOf(one)))
        .slice(0, count),
    );

beforeEach(() => {
  readCode.mockResolvedValue({ missing: [] });
  poolOf.mockImplementation(searchFor(1));
});

/** A room that has read the term, and is about to examine this student. */
function roomOf(folder, login) {
  const term = termOf(readBook(folder, course2020));
  const examinee = examineeOf(
    term,
    term.students.find(({ student }) => student.login === login),
  );
  const [own] = examinee.labs;
  const owner = term.labs.flatMap(({ owners }) => owners).find(({ work }) => work === own.work);
  const drawing = { term, lab: readLab(4), folder: join(folder, 'oral') };
  const sit = () => new Session({ folder, by: 'Tia', examinee }, agendaOf(term, examinee), 'none');
  return {
    file: packetFile(drawing.folder, own),
    readiness: () => formatReadiness(term.book, examinee),
    sit,
    prepare: async (seed, out = drawing.folder) =>
      (await prepareExams({ ...drawing, seed, folder: out }, owner, [own]))[0].packet.questions,
    begin: async () => {
      const session = sit();
      await session.take({ type: 'show', id: session.agenda.plan[0].id }, () => {});
      return session;
    },
  };
}

/** As if the tool had written the packet for other code. */
function outdate(file, more = {}) {
  const text = JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), commit: 'older', ...more });
  Written.inFolder(join(file, '../../..')).add(file, text);
  writeFileSync(file, text);
}

it("keeps an examiner's notes in a packet, and all its other files", async () => {
  const room = roomOf(makeTerm(), 'ada');
  await room.prepare(1);
  const read = () =>
    ['json', 'html'].map((ending) => readFileSync(room.file.replace(/json$/, ending), 'utf8'));
  writeFileSync(room.file.replace(/json$/, 'html'), 'with notes');
  const before = read();
  await expect(room.prepare(2)).rejects.toThrow(/ada\.html/);
  expect(read()).toEqual(before);
});

it('gives whole and different exams to partners who are prepared at the same time, and the queue follows', async () => {
  const folder = makeTerm();
  const rooms = ['ada', 'bob'].map((login) => roomOf(folder, login));
  const queue = () => rooms.map((room) => room.readiness());
  expect(queue()).toEqual(['not prepared', 'not prepared']);
  const exams = await Promise.all(rooms.map((room) => room.prepare()));
  expect(exams.map((exam) => exam.map(({ kind }) => kind))).toEqual([KINDS, KINDS]);
  expect(new Set(exams.flat().map(({ subject }) => subject)).size).toBe(6);
  expect(queue()).toEqual(['prepared', 'prepared']);
  writeFileSync(rooms[0].file, '{');
  expect(queue()).toEqual([expect.stringContaining('ada.json'), 'prepared']);
  expect(await roomOf(folder, 'eve').prepare()).toHaveLength(3);
});

it('gives partners other turns, and marks a shared answer as spare for the one who is prepared later', async () => {
  poolOf.mockImplementation(async (...search) =>
    (await searchFor(1)(...search)).map((one) => ({ ...one, rule: one.kind })),
  );
  const folder = makeTerm();
  const rooms = ['bob', 'ada'].map((login) => roomOf(folder, login));
  const [[first], [second]] = [await rooms[0].prepare(), await rooms[1].prepare()];
  expect([first.isSpare, second.isSpare]).toEqual([undefined, true]);
  const [a, b] = rooms.map((room) => room.sit().agenda.plan[0].exam.turn);
  expect(Math.abs(a - b)).toBe(1);
});

it('spreads the topics over groups with different code, also if they are prepared at the same time', async () => {
  poolOf.mockImplementation(searchFor(4));
  const folder = makeTerm();
  const exams = await Promise.all(['ada', 'eve', 'fred'].map((login) => roomOf(folder, login).prepare()));
  const topicsOf = (kind) => exams.flat().flatMap((one) => (one.kind === kind ? one.topic : []));
  expect(new Set(exams.map(([bug]) => bug.topic)).size).toBe(3);
  expect(new Set(topicsOf('predict')).size).toBe(3);
  expect(new Set(topicsOf('needed-line')).size).toBe(4);
});

it('keeps the questions from the first one shown until the exam is discarded', async () => {
  const room = roomOf(makeTerm(), 'ada');
  const questions = await room.prepare(1);
  let session: Session;
  poolOf.mockImplementationOnce(async (...search) => {
    session = await room.begin();
    return searchFor(1)(...search);
  });
  expect(await room.prepare(2)).toEqual(questions);
  outdate(room.file);
  expect(await room.prepare()).toEqual(questions);
  await session.take({ type: 'discard' }, () => {});
  expect(await room.prepare()).not.toEqual(questions);
});

it('keeps the plan of an exam that has begun when a further lab is prepared', async () => {
  const room = roomOf(makeTerm(), 'ada');
  await room.prepare();
  const { sitting, agenda } = await room.begin();
  const further = agenda.entries.map((one) => ({ ...one, lab: 'lab3', id: `other ${one.id}` }));
  const entries = [...further, ...agenda.entries];
  const reloaded = new Session(sitting, { ...agenda, entries, plan: planExam(entries, 15) }, 'none');
  expect(reloaded.agenda.plan).toEqual(agenda.plan);
  await reloaded.take({ type: 'show', id: further[0].id }, () => {});
  expect(new Session(sitting, { ...agenda, entries }, 'none').agenda.plan).toEqual(agenda.plan);
});

it('continues the whole plan from a draft of version 6, which has only the marked questions', async () => {
  const room = roomOf(makeTerm(), 'ada');
  await room.prepare();
  const session = room.sit();
  const { plan } = session.agenda;
  session.save(() => ({ answers: { [plan[0].id]: { topic: '', mark: 'right', hints: [] } } }));
  expect(room.sit().agenda.plan).toEqual(plan);
});

it('records the commit that was examined, although another one counts', async () => {
  const folder = makeTerm();
  const room = roomOf(folder, 'ada');
  await room.prepare();
  await room.begin();
  outdate(room.file, { commit: 'abcdef0123' });
  const { sitting, agenda } = room.sit();
  recordOutcome(readBook(folder, course2020), sitting, agenda, new URLSearchParams('outcome=passed'));
  expect(readFileSync(join(folder, 'adjustments.csv'), 'utf8')).toContain('abcdef0123');
});

it('draws again after an examiner has only looked at the code', async () => {
  const room = roomOf(makeTerm(), 'ada');
  const questions = await room.prepare(1);
  room.sit().save(() => ({ seconds: 40 }));
  expect(await room.prepare(2)).not.toEqual(questions);
});

it('keeps only the outdated packet that an exam uses, and judges no repair by the result of other code', async () => {
  const folder = makeTerm();
  const room = roomOf(folder, 'ada');
  await room.prepare(1);
  outdate(room.file);
  room.sit().save(() => ({ note: 'late', answers: { other: { topic: 'Lab 3', hints: [] } } }));
  expect(room.sit().agenda.entries).toEqual([]);

  await room.prepare();
  const { draft, agenda } = await room.begin();
  for (const { id } of agenda.plan) expect(draft.answers).toHaveProperty(id);
  const out = join(folder, 'out');
  const copied = await room.prepare(2, out);
  outdate(join(out, 'lab4/north/ada.json'));
  expect(await room.prepare(undefined, out)).not.toEqual(copied);

  outdate(room.file, { code: [{ path: 'a.ts', text: 'a();', authors: [] }] });
  const session = room.sit();
  const { id } = session.agenda.plan.find(({ question }) => question.kind === 'planted-bug');
  await session.take({ type: 'show', id }, () => {});
  await session.take({ type: 'repair', at: '1 a.ts', text: 'b();' }, () => {});
  expect(session.shown.repair.verdict).toContain('no longer has a score');
});

/** A room that shows a planted bug. `run` sends its repair. */
async function withBug() {
  readCode.mockResolvedValue({ read: { judged: [{ path: 'a.ts', text: 'a();' }] }, missing: [] });
  const folder = makeTerm();
  const room = roomOf(folder, 'ada');
  await room.prepare();
  const session = room.sit();
  const { id } = session.agenda.plan.find(({ question }) => question.kind === 'planted-bug');
  await session.take({ type: 'show', id }, () => {});
  return {
    folder,
    room,
    session,
    run: () => session.take({ type: 'repair', at: '1 a.ts', text: 'a();' }, () => {}),
  };
}

it('records a repair that is still running as inconclusive', async () => {
  const { folder, session, run } = await withBug();
  const running = run();
  const form = new URLSearchParams('outcome=passed');
  recordOutcome(readBook(folder, course2020), session.sitting, session.agenda, form);
  await expect(running).rejects.toThrow('was recorded');
  expect(attemptsIn(readBook(folder, course2020).adjustments)[0].marks).toEqual([
    [
      expect.any(String),
      'open',
      [],
      { line: 'a.ts:1  a();', verdict: expect.stringMatching(/^Inconclusive/) },
    ],
  ]);
});

it('drops the verdict of a repair that was discarded while it ran', async () => {
  const { room, session, run } = await withBug();
  await Promise.all([run(), session.take({ type: 'discard' }, () => {})]);
  expect(room.sit().draft.answers).toEqual({});
});

it('keeps the questions of a second attempt from a command that began during the first', async () => {
  const folder = makeTerm();
  const early = roomOf(folder, 'ada');
  const first = await early.prepare();
  await early.begin();
  const row = { login: 'ada', kind: 'oral-not-passed', value: '', reason: 'no answers', by: 'Tia' };
  adjust(folder, course2020, [{ ...row, at: '2020-04-23T10:00:00Z' }]);
  const second = await roomOf(folder, 'ada').prepare();
  expect(second).not.toEqual(first);
  expect(await early.prepare()).toEqual(second);
});

/** A real search with another seed finds other lines. */
const searchBySeed = async (...search) =>
  (await searchFor(1)(...search)).map((one) => ({ ...one, question: `${one.question} ${search[3].seed}` }));

it.each(['new', 'discarded in another tab'])(
  'shows no question that was replaced after its page was opened, if the draft is %s',
  async (draft) => {
    poolOf.mockImplementation(searchBySeed);
    const room = roomOf(makeTerm(), 'ada');
    await room.prepare(1);
    const other = draft === 'new' ? undefined : await room.begin();
    const session = room.sit();
    await other?.take({ type: 'discard' }, () => {});
    const questions = await room.prepare(2);
    const start = session.take({ type: 'show', id: session.agenda.plan[0].id }, () => {});
    await expect(start).rejects.toThrow('Reload this page');
    expect([session.shown, session.seconds, room.sit().draft.answers]).toEqual([undefined, undefined, {}]);
    expect(questions).toContainEqual((await room.begin()).entry.question);
  },
);

it.each(['failed', 'absent'])(
  'keeps a draft after a colleague’s "%s" until a new attempt starts, and keeps the new questions until their outcome is recorded',
  async (outcome) => {
    poolOf.mockImplementation(searchBySeed);
    const folder = makeTerm();
    const room = () => roomOf(folder, 'ada');
    const record = ({ sitting, agenda }, by) =>
      recordOutcome(
        readBook(folder, course2020),
        { ...sitting, by },
        agenda,
        new URLSearchParams({ outcome, form: by }),
      );
    await room().prepare(1);
    const first = await room().begin();
    await first.take({ type: 'mark', id: first.entry.id, mark: 'wrong' }, () => {});
    first.save(() => ({ comment: 'Read it again' }));
    record(first, 'Tom');
    expect(room().sit().draft.comment).toBe('Read it again');
    await room()
      .sit()
      .take({ type: 'discard' }, () => {});
    const questions = await room().prepare();
    const session = await room().begin();
    expect(await room().prepare(2)).toEqual(questions);
    expect(JSON.stringify({ ...session.draft, overtaken: undefined })).not.toMatch(/wrong|Read it again/);
    expect(() => first.save()).toThrow('the next attempt has begun');
    record(session, 'Tia');
    expect(await room().prepare(2)).not.toEqual(questions);
  },
);

it('keeps the marks of a refused outcome for its record, and asks no further question', async () => {
  const folder = makeTerm();
  const room = () => roomOf(folder, 'ada');
  const record = (by, fields) => {
    const { sitting, agenda } = room().sit();
    const form = new URLSearchParams({ form: by, ...fields });
    return recordOutcome(readBook(folder, course2020), { ...sitting, by }, agenda, form);
  };
  await room().prepare();
  const session = await room().begin();
  await session.take({ type: 'mark', id: session.entry.id, mark: 'partly' }, () => {});
  record('Tom', { outcome: 'absent' });
  expect(record('Tia', { outcome: 'passed', shown: '' })).toBe(false);
  expect(room().sit().agenda.entries).toEqual([]);
  expect(record('Tia', { outcome: 'passed' })).toBe(true);
  expect(readFileSync(join(folder, 'adjustments.csv'), 'utf8')).toContain('partly');
  expect(room().sit().draft.answers).toEqual({});
});

it.each(['', 'later'])(
  'brings a draft back when a colleague’s outcome is undone, after the note "%s" was saved',
  async (note) => {
    const folder = makeTerm();
    const room = () => roomOf(folder, 'ada');
    const asTom = () => [readBook(folder, course2020), { ...room().sit().sitting, by: 'Tom' }];
    await room().prepare();
    const session = await room().begin();
    const { id } = session.entry;
    await session.take({ type: 'mark', id, mark: 'partly' }, () => {});
    session.save(() => ({ note: 'earlier' }));
    recordOutcome(...asTom(), session.agenda, new URLSearchParams({ outcome: 'absent' }));
    await room()
      .sit()
      .take({ type: 'discard' }, () => {});
    const reloaded = note === '' ? room().sit() : await room().begin();
    reloaded.save(() => ({ note }));
    undoOutcome(...asTom(), reloaded.sitting.examinee.attempts[0].id);
    expect(room().readiness()).toContain('Tia');
    room().sit().save();
    expect(room().sit().draft).toMatchObject({
      note: `earlier\n${note}`.trim(),
      answers: { [id]: { mark: 'partly' } },
    });
  },
);
