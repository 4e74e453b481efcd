import { availableParallelism } from 'node:os';
import { join, relative, sep } from 'node:path';
import { formatTrace, type Trace } from 'harness/trace';
import { readLabOf } from '../../../course/catalogue.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { withChange } from '../../../feedback/questions/planted-bugs.ts';
import { writeOutputs } from '../../../files/outputs.ts';
import { withSandbox } from '../../../jail/open.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { plainText } from '../../../plain-text.ts';
import { readGradedFiles } from '../../../submissions/graded-files.ts';
import { UnreadableSubmission } from '../../../submissions/selection.ts';
import { prepareExams } from '../../../term/exam/draw.ts';
import { type ImportedMarks, importMarks, writeMarkingSheet } from '../../../term/exam/marking.ts';
import type { Packet } from '../../../term/exam/packet.ts';
import { packetFolder, requireUneditedPackets } from '../../../term/exam/packet-folder.ts';
import { openPrinter, type Printer, pdfOf } from '../../../term/exam/pdf.ts';
import { NO_HISTORY } from '../../../term/exam/pool.ts';
import { indexPage } from '../../../term/exam/print.tsx';
import { examinedLabs } from '../../../term/exam/room/queue.ts';
import { stepKey } from '../../../term/exam/run-records.ts';
import { runInSandbox } from '../../../term/exam/runs.ts';
import { readPacket, startsAlike } from '../../../term/exam/saved-packet.ts';
import {
  type Book,
  changeFolder,
  findStudent,
  type OwnerEntry,
  outsideRepository,
  packetPath,
  type StudentLabEntry,
  sourceOf,
  type Term,
  termOf,
  WHOLE_CLASS,
} from '../../../term/gradebook/gradebook.ts';
import { Slots } from '../../../term/grading/slots.ts';
import { UsageError } from '../../../usage-error.ts';
import { decideAndPrint, printLines } from './decision.ts';

interface OralOptions {
  readonly book: Book;
  /** Login or student id. Default: all students. */
  readonly student?: string | undefined;
  /** Such as `lab4`. Default: all examined labs. */
  readonly lab?: string | undefined;
  readonly pdf: boolean;
  /** Default: a different seed for each packet. */
  readonly seed?: number | undefined;
  /** Default: `oral` in the private folder. */
  readonly out?: string | undefined;
  readonly sandbox: Sandbox['kind'];
}

/**
 * `oral`: writes the keys for the examiner, and the questions and the result for the student, for each student and examined lab.
 * It also writes `marking.csv`, and an index of all packets. Returns the exit code.
 */
export async function oralCommand(options: OralOptions): Promise<number> {
  const { book, student, lab, out } = options;
  const login = student === undefined ? undefined : findStudent(book, student).login;
  const term = termOf(book);
  const labs = term.labs.filter(({ id }) =>
    lab === undefined ? examinedLabs(term).includes(id) : id === lab,
  );
  if (labs.length === 0) throw new UsageError(`This course has no ${lab ?? 'lab to examine'}.`);
  const groups = labs.flatMap(({ id, owners }) =>
    owners.flatMap((owner) => {
      const members = owner.labs.filter((member) =>
        login === undefined ? owner.work.submissions.length > 0 : member.student.login === login,
      );
      return members.length === 0 ? [] : [{ lab: id, owner, members }];
    }),
  );
  if (groups.length === 0) throw new UsageError('There are no submissions for an oral exam.');
  const folder = outsideRepository(out ?? join(book.folder, 'oral'));
  const packetNames = groups.flatMap(({ lab: id, owner, members }) =>
    members.map((member) => ({ lab: id, group: owner.work.owner, login: member.student.login })),
  );
  requireUneditedPackets(folder, packetNames);
  // Fail early if Chromium is missing.
  const printer = options.pdf ? await openPrinter() : undefined;
  try {
    const packets = await withSandbox(options.sandbox, (sandbox) =>
      writePackets(sandbox, term, groups, folder, printer, options.seed),
    );
    changeOutput(book, out, () => {
      writeMarkingSheet(join(folder, 'marking.csv'), packets);
      writeOutputs(packetFolder(folder), [{ path: 'index.html', content: indexPage(folder) }]);
    });
  } finally {
    await printer?.close();
  }
  console.log(`Index of all packets: ${join(folder, 'index.html')}`);
  return 0;
}

/** With `--out`, the private folder is only read, so it may be an archive. */
function changeOutput<T>(book: Book, out: string | undefined, write: () => T): T {
  return out === undefined ? changeFolder(book.folder, write) : write();
}

interface WantedGroup {
  readonly lab: string;
  readonly owner: OwnerEntry;
  readonly members: readonly StudentLabEntry[];
}

/** Writes the packets of several groups at a time, and prints the progress. */
async function writePackets(
  sandbox: Sandbox,
  term: Term,
  groups: readonly WantedGroup[],
  folder: string,
  printer: Printer | undefined,
  seed: number | undefined,
): Promise<readonly Packet[]> {
  const start = performance.now();
  const total = groups.reduce((sum, { members }) => sum + members.length, 0);
  const slots = new Slots(availableParallelism());
  let done = 0;
  const write = async ({ lab, owner, members }: WantedGroup): Promise<Packet[]> => {
    const drawing = { sandbox, term, lab: readLabOf(term.book.course, labNumber(lab)), folder, seed };
    const prepared = await prepareExams(drawing, owner, members);
    for (const { packet, pages, isKept } of prepared) {
      if (printer !== undefined) {
        for (const html of pages) {
          const content = await printer.print(html);
          const path = relative(folder, pdfOf(html)).replaceAll(sep, '/');
          writeOutputs(packetFolder(folder), [{ path, content }]);
        }
      }
      done++;
      const left = ((performance.now() - start) / done) * (total - done);
      const minutes = left < 60_000 ? 'less than a minute' : `about ${Math.ceil(left / 60_000)} min`;
      console.log(`${done}/${total}  ${packet.id}${done < total ? `  ${minutes} left` : ''}`);
      // Without GitHub, that goes for the whole class.
      for (const line of packet.missing) if (line !== NO_HISTORY) console.log(`  ${plainText(line)}`);
      if (isKept && seed !== undefined) console.log('  This exam has begun, so its questions stay.');
    }
    return prepared.map(({ packet }) => packet);
  };
  return (await Promise.all(groups.map((group) => slots.run(() => write(group))))).flat();
}

/** `oral import FILE`: records the outcomes of oral exams as adjustments. */
export function importCommand(book: Book, file: string, now: string): number {
  const record = (): ImportedMarks => importMarks(book.folder, book.course, file, now);
  const { result } = decideAndPrint(book.folder, WHOLE_CLASS, record, 'the sheet has nothing new');
  printLines(result.skipped);
  return 0;
}

/**
 * `oral replay PACKET --question N`: repeats the run of a question, with the change that it is about, and
 * prints the trace. `packet`: an id such as `lab4/north/ada`, or a JSON file.
 */
export async function replayCommand(
  book: Book,
  packet: string,
  number: number,
  sandboxKind: Sandbox['kind'],
): Promise<number> {
  const [, id, group = '', login = ''] =
    /^(lab[1-9]\d{0,2})\/([\w.@+-]+)\/([\w.@+-]+)(?<!\.json)$/.exec(packet) ?? [];
  const file =
    id === undefined ? packet : `${packetPath(join(book.folder, 'oral'), { lab: id, group, login })}.json`;
  const saved = readPacket(file);
  const { question, run, change } = saved.questions[number - 1] ?? {};
  if (question === undefined || run === undefined)
    throw new UsageError(`Question ${number} of ${file} has no run. Choose another with --question.`);
  const work = book.work.find((one) => one.lab === saved.lab.id && one.owner === saved.group.name);
  const commit = saved.commit ?? saved.result?.commit ?? '';
  const source = work && sourceOf(book, work, commit);
  const lab = readLabOf(book.course, labNumber(saved.lab.id));
  if (source === undefined)
    throw new UsageError(`submissions.csv has no repository for the commit ${commit.slice(0, 12)}.`);
  const { failure, isOutdated, hasOtherDelays } =
    saved.result?.checks.find((check) => check.id === run.scenario) ?? {};
  const failing = run.failing ?? failure;
  const print = (trace: Trace): void => {
    console.log(`${number}. ${plainText(question)}\n${run.setting}\n`);
    for (const line of formatTrace(trace)) console.log(plainText(line));
  };
  const isRemoved = !lab.expected.some((check) => check.id === run.scenario);
  const printSaved = (): number => {
    if (run.trace === undefined)
      throw new UsageError(
        `The run of question ${number} can't be repeated, and ${file} doesn't have its steps. Choose another with --question.`,
      );
    console.error(
      `Note: the check ${plainText(run.scenario)} has changed. These steps are from the packet, not from a new run.`,
    );
    print(run.trace);
    return 0;
  };
  if (failing === undefined || isRemoved || isOutdated || hasOtherDelays) return printSaved();
  try {
    const { trace } = run;
    const steps = trace?.steps.map((one) => stepKey(one, trace));
    const wanted = { id: run.scenario, failing, steps };
    const repeated = await withSandbox(sandboxKind, async (sandbox) => {
      const { judged: files } = await readGradedFiles(sandbox, source, commit, lab);
      return (await runInSandbox(sandbox, lab, change ? withChange(files, change) : files, [wanted])).runs[0];
    });
    // The code is that of the packet, so only a changed check lets its failing run pass.
    if (repeated?.verdict === 'pass') return printSaved();
    if (repeated === undefined || 'reason' in repeated)
      throw new UsageError(`The run can't be repeated: ${repeated?.reason}`);
    print(repeated.trace);
    if (
      run.trace !== undefined &&
      !startsAlike(run.trace, run.until ?? Number.POSITIVE_INFINITY, repeated.trace)
    )
      console.error(
        'Warning: this run differs from the one in the packet, because the tool or the check has changed. Write the packet again before an exam.',
      );
    if (repeated.broken !== undefined) console.log(plainText(repeated.broken));
  } catch (error) {
    if (error instanceof UnreadableSubmission) throw new UsageError(error.message);
    throw error;
  }
  return 0;
}
