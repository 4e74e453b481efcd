/** The JSON with which Canvas describes its records, for one request. */
import { type Assignment, GROUP_SET, type Person, type Records, type Submission } from './records.ts';

export class Replies {
  readonly #records: Records;
  readonly #origin: string;
  readonly #included: readonly string[];

  constructor(records: Records, { origin, searchParams }: URL) {
    this.#records = records;
    this.#origin = origin;
    this.#included = searchParams.getAll('include[]');
  }

  user({ id, name, email, sisId, section, state, group }: Person): object {
    const enrollment = {
      type: 'StudentEnrollment',
      enrollment_state: state,
      course_section_id: this.#records.idOf(`section ${section}`),
    };
    return {
      ...{ id, name, sis_user_id: sisId ?? null },
      ...(state !== 'invited' && { email: email ?? null, login_id: email }),
      ...(this.#included.includes('enrollments') && { enrollments: [enrollment] }),
      ...(this.#included.includes('group_ids') && { group_ids: group ? [this.#records.idOf(group)] : [] }),
    };
  }

  group(name: string): object {
    return { id: this.#records.idOf(name), name, group_category_id: GROUP_SET };
  }

  /** By default, a teacher gets the latest of all due dates. */
  assignment({ overrides, due_at: usual, ...rest }: Assignment, isOverridden: boolean): object {
    const latest = [usual ?? '', ...Object.values(overrides)].sort().at(-1) || null;
    return { ...rest, due_at: isOverridden ? latest : usual, allowed_attempts: -1, lock_at: null };
  }

  submission(assignment: Assignment, person: Person): object {
    const own = this.#records.submission(assignment, person);
    const attempts = own.attempts.map((one, index) => this.#attempt(assignment, person, one, index + 1));
    const none = this.#attempt(assignment, person, undefined, null);
    const comments = own.comments.map(({ author, text, attempt }) => ({
      author_id: author,
      comment: text,
      attempt,
    }));
    return {
      ...(attempts.at(-1) ?? none),
      ...(this.#included.includes('submission_history') && {
        submission_history: attempts.length > 0 ? attempts : [none],
      }),
      ...(this.#included.includes('submission_comments') && { submission_comments: comments }),
    };
  }

  #attempt(
    assignment: Assignment,
    person: Person,
    attempt: Submission['attempts'][number] | undefined,
    number: number | null,
  ): object {
    const records = this.#records;
    const { entered, grader, gradedAt, excused, lateStatus } = records.submission(assignment, person);
    const attachments = (attempt?.files ?? []).map((id) => {
      const { name = '', size } = records.state.files.get(id) ?? {};
      const url = `${this.#origin}/files/${id}/download?download_frd=1&verifier=secret-verifier`;
      return { id, display_name: name, filename: encodeURIComponent(name), size, url };
    });
    // A submission has no group before its first upload.
    const group = { id: attempt?.group ? records.idOf(attempt.group) : null, name: attempt?.group ?? null };
    return {
      ...{
        user_id: person.id,
        assignment_id: assignment.id,
        attempt: number,
        submitted_at: attempt?.at ?? null,
      },
      ...{
        entered_score: entered,
        score: records.score(assignment, person),
        grader_id: grader,
        graded_at: gradedAt,
      },
      ...{
        excused: excused || null,
        late_policy_status: lateStatus,
        cached_due_date: records.dueAt(assignment, person),
      },
      late: records.daysLate(assignment, person, attempt?.at) > 0,
      ...(attachments.length > 0 && { attachments }),
      ...(this.#included.includes('group') && { group }),
    };
  }
}
