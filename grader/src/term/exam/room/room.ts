/** The server of the exam's pages. The student's window has its own port and token, so it can reach nothing else. */
import { join } from 'node:path';
import { readLab } from '../../../course/catalogue.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { type Answer, serveLocally } from '../../../feedback/viewer/page/local-server.ts';
import { now } from '../../../files/times.ts';
import { withSandbox } from '../../../jail/open.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { withChange } from '../../../judging/planted-bugs.ts';
import { UsageError } from '../../../usage-error.ts';
import { adjust } from '../../gradebook/actions/adjust.ts';
import { MARKS, type Marks, ORAL_KINDS, type Outcome, rowsOfExam } from '../../gradebook/tables/attempts.ts';
import { changeFolder } from '../../gradebook/tables/change.ts';
import type { Term } from '../../gradebook/term.ts';
import { drawExams } from '../draw.ts';
import { packetOf } from '../packet.ts';
import { forStudent, type Question } from '../question.ts';
import { runInSandbox } from '../runs.ts';
import type { Exam } from '../saved-packet.ts';
import { writePacket } from '../write-packet.ts';
import { examPage, queuePage } from './examiner.tsx';
import { type Examinee, examineeOf, examOf, needsQuestions } from './queue.ts';
import { type Shown, studentWindow } from './student.tsx';

interface RoomOptions {
  /** Reads the term as it is now. */
  readonly read: () => Term;
  readonly by: string;
  readonly sandbox: Sandbox['kind'];
}

interface Room {
  /** For a path below `exam/`. */
  readonly answer: (path: string, form?: URLSearchParams) => Promise<Answer | undefined>;
  readonly close: () => Promise<void>;
}

/** The question in the student's window. `repair` says how the last one went. */
interface Current extends Shown {
  readonly id: string;
  readonly lab: string;
  readonly check: string | undefined;
  repair: string;
}

const html = (body: string): Answer => ({ type: 'text/html; charset=utf-8', body });
const text = (body: string): Answer => ({ type: 'text/plain; charset=utf-8', body });

export async function openRoom({ read, by, sandbox }: RoomOptions): Promise<Room> {
  let current: Current | undefined;
  let version = 0;
  const show = (next: Current | undefined): void => {
    if (next?.id === current?.id) return;
    current = next;
    version++;
  };
  const student = await serveLocally({
    answer: async (path, form) => {
      if (path === 'version') return text(String(version));
      if (path !== 'repair' || form === undefined)
        return path === '' ? html(studentWindow(current, version)) : undefined;
      const asked = current;
      if (asked?.check === undefined) throw new UsageError('This question has nothing to repair.');
      asked.repair = await runRepair(sandbox, asked, asked.check, form);
      return text(asked.repair);
    },
  });

  const answer: Room['answer'] = async (path, form) => {
    if (path === 'repair') return text(current?.repair ?? '');
    const term = read();
    if (path === 'index.html') return html(queuePage(term, student.address));
    const [, login, action] = /^(.*)\.(html|prepare|show|record)$/.exec(path) ?? [];
    const entry = term.students.find((one) => one.student.login === login);
    if (entry === undefined) return undefined;
    const examinee = examineeOf(term, entry);
    if (form === undefined)
      return action === 'html' ? html(examPage(term, examinee, student.address)) : undefined;
    if (action === 'prepare') {
      await prepare(term, examinee, sandbox);
      return { location: `exam/${encodeURIComponent(entry.student.login)}.html` };
    }
    if (action === 'record') {
      record(term, examinee, form, by);
      show(undefined);
      return { location: 'exam/index.html' };
    }
    const [lab = '', index] = form.get('question')?.split('-') ?? [];
    const own = examinee.labs.find(({ work }) => work.lab === lab);
    const exam = own && examOf(term, own);
    const question = exam?.questions[Number(index)];
    show(exam && question && currentOf(`${login} ${lab} ${index} ${exam.seed}`, lab, exam, question));
    return text('');
  };
  return { answer, close: student.close };
}

function currentOf(id: string, lab: string, { code }: Exam, question: Question): Current {
  const { kind, change, run } = question;
  const files = code.map(({ path, text }) => ({ path, text }));
  const isPlanted = kind === 'planted-bug' && change !== undefined;
  return {
    id,
    lab,
    asked: forStudent(question),
    files: isPlanted ? withChange(files, change) : files,
    check: isPlanted ? run?.scenario : undefined,
    repair: '',
  };
}

async function runRepair(
  kind: Sandbox['kind'],
  { lab: id, files }: Current,
  check: string,
  form: URLSearchParams,
): Promise<string> {
  const [path, line, after] = [form.get('path') ?? '', Number(form.get('line')), form.get('text') ?? ''];
  const before = files.find((file) => file.path === path)?.text.split(/\r\n?|\n/)[line - 1];
  if (before === undefined) throw new UsageError('Choose a line of the code first.');
  const lab = readLab(labNumber(id));
  const repaired = withChange(files, { path, line, before, after });
  const wanted = { id: check, change: {}, failing: { seed: lab.manifest.seed } };
  const {
    problem,
    runs: [run],
  } = await withSandbox(kind, (sandbox) => runInSandbox(sandbox, lab, repaired, [wanted]));
  const verdict =
    run !== undefined && 'reason' in run && run.isPassed ? 'The check passes.' : 'The check still fails.';
  return `${path}:${line}  ${after.trim()}\n${problem === undefined ? verdict : `The code can't run: ${problem}`}`;
}

async function prepare(term: Term, { labs }: Examinee, kind: Sandbox['kind']): Promise<void> {
  const folder = join(term.book.folder, 'oral');
  await withSandbox(kind, async (sandbox) => {
    for (const own of labs.filter((one) => needsQuestions(examOf(term, one)))) {
      const owner = term.labs.flatMap(({ owners }) => owners).find(({ work }) => work === own.work);
      if (owner === undefined) continue;
      const seed = examOf(term, own)?.seed;
      const drawing = { sandbox, term, lab: readLab(labNumber(own.work.lab)), folder, seed };
      for (const drawn of await drawExams(drawing, owner, [own]))
        changeFolder(term.book.folder, () =>
          writePacket(packetOf(drawing, owner, drawn), folder, term.book.folder),
        );
    }
  });
}

/** A form that is sent again changes nothing. */
function record(term: Term, { entry, labs }: Examinee, form: URLSearchParams, by: string): void {
  const field = (name: string): string => form.get(name)?.trim() ?? '';
  const outcome = (Object.keys(ORAL_KINDS) as Outcome[]).find((one) => one === field('outcome'));
  if (outcome === undefined) throw new UsageError('Nothing was recorded: go back, and choose an outcome.');
  const marks: Marks = labs.flatMap((own) =>
    (examOf(term, own)?.questions ?? []).flatMap(({ topic }, i) => {
      const mark = MARKS.find((one) => one === field(`${own.work.lab}-${i}`));
      return mark === undefined
        ? []
        : [[`${labName(own.work.lab)}, ${topic}`, mark] as [string, typeof mark]];
    }),
  );
  const commits = labs.flatMap(({ graded }) => graded?.grading.commit ?? []).join(' ');
  const { login } = entry.student;
  const rows = rowsOfExam({
    login,
    lab: undefined,
    by,
    at: now(),
    outcome,
    commits,
    marks,
    note: field('note'),
    comment: field('comment'),
  });
  adjust(term.book.folder, term.book.course, rows, 'a', JSON.stringify([field('form'), login, outcome]));
}
