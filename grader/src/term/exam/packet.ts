import type { Lab } from '../../course/catalogue.ts';
import type { Adjustment } from '../../course/policy/adjustments.ts';
import { scoreOf } from '../../course/policy/grades.ts';
import { sha256 } from '../../files/hash.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { forStudent } from '../../judging/result/audience.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import { type GradedFiles, readGradedFiles } from '../../submissions/graded-files.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { wasRevealed } from '../gradebook/actions/release.ts';
import { sourceOf } from '../gradebook/book/source.ts';
import { packetId } from '../gradebook/folder/packet-files.ts';
import { withTraces } from '../gradebook/results/results.ts';
import { describeLimit } from '../gradebook/scores/limit-text.ts';
import { hasPassed } from '../gradebook/scores/verdict.ts';
import type { Student } from '../gradebook/tables/roster.ts';
import type { OwnerEntry, StudentEntry, StudentLabEntry, Term } from '../gradebook/term.ts';
import { type Authorship, authorshipOf, type Share, shareOf } from './authorship.ts';
import type { OralLab } from './lab-questions.ts';
import type { Question } from './question.ts';
import { drawQuestions } from './questions.ts';
import { type Inspected, Runs } from './runs.ts';
import { StarterCode } from './starter-code.ts';

/** Everything an examiner needs for one student and one lab. */
export interface Packet {
  readonly schema: 'oral-packet/1';
  /** Such as `lab4/north/ada`. The marking sheet refers to it. */
  readonly id: string;
  readonly course: string;
  readonly lab: { readonly id: string; readonly title: string };
  readonly student: Pick<Student, 'login' | 'name' | 'studentId'>;
  readonly group: {
    readonly name: string;
    readonly members: readonly { readonly login: string; readonly name: string }[];
  };
  readonly result:
    | {
        readonly commit: string;
        readonly points: number;
        readonly of: number;
        /** Points with adjustments, such as `67.50`. */
        readonly score: string;
        /** With adjustments, including a failed oral exam. Undefined while the lab waits for approval. */
        readonly passed: boolean | undefined;
        /** The adjustments that apply, as text. */
        readonly adjustments: readonly string[];
        /** Why the score is limited, or no longer is. */
        readonly limit?: string | undefined;
        readonly checks: readonly CheckResult[];
        readonly problems: readonly string[];
        readonly flags: readonly string[];
        /** Replaces `adjustments` and `flags` in the student's copy. */
        readonly toStudent: { readonly adjustments: readonly string[]; readonly flags: readonly string[] };
      }
    | undefined;
  readonly written: { readonly share: Share; readonly flags: readonly string[] } | undefined;
  /** Why questions or data are missing. */
  readonly missing: readonly string[];
  /** The seed of the questions. */
  readonly seed: number;
  readonly questions: readonly Question[];
}

/** Shared by all members of a group. */
interface GroupMaterial extends Inspected {
  readonly read: GradedFiles | undefined;
  readonly authorship: Authorship | undefined;
  readonly missing: readonly string[];
}

/** Creates the packets of one lab. Reads and runs each group's code only once. */
export class PacketMaker {
  readonly #sandbox: Sandbox;
  readonly #term: Term;
  readonly #lab: Lab;
  readonly #oral: OralLab | undefined;
  readonly #seed: number | undefined;
  readonly #groups = new Map<string, Promise<GroupMaterial>>();

  /** `seed`: use it for all packets. */
  constructor(sandbox: Sandbox, term: Term, lab: Lab, oral: OralLab | undefined, seed: number | undefined) {
    this.#sandbox = sandbox;
    this.#term = term;
    this.#lab = lab;
    this.#oral = oral;
    this.#seed = seed;
  }

  async packet(owner: OwnerEntry, member: StudentEntry): Promise<Packet> {
    const { id, title } = this.#lab.manifest;
    const { course } = this.#term.book;
    const { student } = member;
    const own = member.labs.find((one) => one.assessment.lab === id);
    const members = owner.members.map((one) => ({ login: one.student.login, name: one.student.name }));
    const material = await this.#group(owner, own);
    const graded = own?.graded && withTraces(own.graded);
    // A question about a hidden check would reveal it to other students.
    const isRevealed = wasRevealed(this.#term, id);
    const seed = this.#seed ?? deriveSeed(id, owner.work.owner, student.login, graded?.grading.seeds ?? []);
    const drawn = await drawQuestions(
      {
        login: student.login,
        partners: members.filter(({ login }) => login !== student.login),
        files: material.read?.files ?? [],
        given: (material.read?.judged ?? []).filter(({ path }) => this.#lab.manifest.given.includes(path)),
        outline: material.outline,
        authorship: material.authorship,
        oral: this.#oral,
        runs: material.runs,
        checks: (graded?.result.checks ?? []).filter(({ hidden }) => !hidden || isRevealed),
      },
      seed,
    );
    const { authorship } = material;
    return {
      schema: 'oral-packet/1',
      id: packetId({ lab: id, group: owner.work.owner, login: student.login }),
      course: course.title,
      lab: { id, title },
      student: { login: student.login, name: student.name, studentId: student.studentId },
      group: { name: owner.work.owner, members },
      result: graded && {
        commit: graded.grading.commit ?? graded.key,
        points: graded.result.points,
        of: graded.result.of,
        score: own === undefined ? '' : (scoreOf(own.assessment)?.toFixed2() ?? 'exempt'),
        passed: own !== undefined && hasPassed(own.assessment),
        adjustments: (own?.assessment.adjustment.rows ?? []).map(
          (row) =>
            `${row.id}: ${row.kind}${row.value === '' ? '' : ` ${row.value}`}: ${row.reason} (${row.by}, ${row.at})`,
        ),
        limit: own && describeLimit(own.assessment),
        checks: graded.result.checks,
        problems: graded.result.problems.map(({ path, line, message }) => `${path}:${line} ${message}`),
        flags: graded.result.flags,
        toStudent: {
          adjustments: (own?.assessment.adjustment.rows ?? []).map(adjustmentToStudent),
          flags: forStudent(graded.result).flags,
        },
      },
      written: authorship && { share: shareOf(authorship, student.login), flags: authorship.flags },
      missing: [...material.missing, ...drawn.missing],
      seed,
      questions: drawn.questions,
    };
  }

  #group(owner: OwnerEntry, own: StudentLabEntry | undefined): Promise<GroupMaterial> {
    const commit = own?.graded?.grading.commit ?? own?.graded?.key ?? '';
    const key = `${owner.work.owner} ${commit}`;
    const known = this.#groups.get(key);
    if (known !== undefined) return known;
    const material = this.#read(owner, commit);
    this.#groups.set(key, material);
    return material;
  }

  async #read(owner: OwnerEntry, commit: string): Promise<GroupMaterial> {
    const none = { read: undefined, authorship: undefined, runs: '', outline: [] };
    if (commit === '') return { ...none, missing: ['No questions about code: no submission counts.'] };
    const source = sourceOf(this.#term.book, owner.work, commit);
    if (source === undefined) {
      return {
        ...none,
        missing: [
          `No questions about code: submissions.csv has no repository for the commit ${commit.slice(0, 12)}.`,
        ],
      };
    }
    const missing: string[] = [];
    let read: GradedFiles;
    try {
      read = await readGradedFiles(this.#sandbox, source, commit, this.#lab, true);
    } catch (error) {
      if (!(error instanceof UnreadableSubmission)) throw error;
      return { ...none, missing: [error.message] };
    }
    const { course } = this.#term.book;
    const authorship =
      read.history &&
      authorshipOf(
        read,
        read.history,
        StarterCode.of(this.#lab),
        owner.members.map(({ student }) => student),
        course.timeZone,
      );
    if (authorship === undefined) missing.push('Authorship is unknown: the submission is a plain folder.');
    const { outline, runs } = await Runs.of(this.#sandbox, this.#lab, this.#oral, read.judged);
    if (typeof runs === 'string') missing.push(`No questions about runs: ${runs}.`);
    if (this.#sandbox.kind === 'none') missing.push('The code ran without a jail (--sandbox none).');
    return { read, authorship, runs, outline, missing };
  }
}

/** The reason for a misconduct case may mention other students. */
function adjustmentToStudent({ kind, value, reason }: Adjustment): string {
  const what = value === '' ? kind : `${kind} ${value}`;
  return kind === 'misconduct' ? what : `${what}: ${reason}`;
}

/** Derives a seed from the secret seeds of grading, so that students can't predict it. */
function deriveSeed(...parts: readonly unknown[]): number {
  return Number.parseInt(sha256(JSON.stringify(parts)).slice(0, 8), 16) & 0x7fffffff;
}
