/** What the commands ask of a course in Canvas. */

import * as z from 'zod';
import { UsageError } from '../../../usage-error.ts';
import type { Variables } from '../../transport/network.ts';
import { writeOnce } from '../../transport/retries.ts';
import type { Address } from './address.ts';
import { CanvasOutage, CanvasRefusal, type Fields, Requests } from './requests.ts';

/** Storage services give the id of a file as a number. */
const Id = z.union([z.string().regex(/^\d+$/), z.int().transform(String)]);
const Time = z.iso.datetime({ offset: true });
const Named = z.object({ id: Id, name: z.string() });
export type Named = z.infer<typeof Named>;

const Course = z.object({
  /** Those of the token's user. An administrator has none. */
  enrollments: z
    .array(z.object({ type: z.string(), limit_privileges_to_course_section: z.boolean().optional() }))
    .default([]),
});

const User = Named.extend({
  /** Canvas shows these three only with a permission. */
  sis_user_id: z.string().nullish(),
  login_id: z.string().nullish(),
  email: z.string().nullish(),
  group_ids: z.array(Id),
  enrollments: z.array(z.object({ enrollment_state: z.string(), course_section_id: Id.optional() })),
});
export type User = z.infer<typeof User>;

const Assignment = Named.extend({
  published: z.boolean(),
  points_possible: z.number().nullish(),
  grading_type: z.string(),
  submission_types: z.array(z.string()),
  allowed_attempts: z.number().nullish(),
  allowed_extensions: z.array(z.string()).nullish(),
  lock_at: Time.nullish(),
  post_manually: z.boolean().nullish(),
  anonymous_grading: z.boolean().nullish(),
  moderated_grading: z.boolean().nullish(),
  group_category_id: Id.nullish(),
  grade_group_students_individually: z.boolean().nullish(),
});
export type Assignment = z.infer<typeof Assignment>;

const Attachment = z.object({
  id: Id,
  display_name: z.string(),
  size: z.number().nullish(),
  url: z.string(),
});
export type Attachment = z.infer<typeof Attachment>;

const Attempt = z.object({
  submitted_at: Time.nullable(),
  late: z.boolean().default(false),
  attachments: z.array(Attachment).default([]),
  group: z.object({ id: Id.nullable() }).nullish(),
});
export type Attempt = z.infer<typeof Attempt>;

/** Each assigned student has one, even without work. */
const Submission = z.object({
  user_id: Id,
  attempt: z.int().nullish(),
  excused: z.boolean().nullish(),
  /** `score` is `entered_score` after the deduction of the late policy. */
  score: z.number().nullish(),
  entered_score: z.number().nullish(),
  /** Null if Canvas itself gave the score, for missing work. */
  grader_id: z.unknown().optional(),
  graded_at: z.string().nullish(),
  submission_history: z.array(Attempt),
  /** Oldest first. */
  submission_comments: z
    .array(
      z.object({
        author_id: Id.nullish(),
        comment: z.string().nullable(),
        created_at: z.string().default(''),
      }),
    )
    .transform((all) => all.sort((a, b) => Date.parse(a.created_at) - Date.parse(b.created_at) || 0)),
});
export type Submission = z.infer<typeof Submission>;

/** By assignment and user. */
const DueDates = z.record(z.string(), z.record(z.string(), z.object({ due_at: Time.nullish() })));

const UploadPlace = z.object({
  upload_url: z.string(),
  upload_params: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]).nullable()),
});

const INCLUDED = { include: ['submission_history', 'submission_comments', 'group'] };

export interface NewComment {
  readonly text: string;
  readonly page: { readonly name: string; readonly html: string };
}

export class Canvas {
  readonly #requests: Requests;
  readonly #course: string;

  constructor({ origin, courseId }: Address, variables: Variables) {
    this.#requests = new Requests(origin, variables);
    this.#course = `/courses/${courseId}`;
  }

  /** Whether the token sees only some sections. Canvas then leaves the other students out of each list. */
  async isLimited(): Promise<boolean> {
    const { enrollments } = await this.#requests.get(Course, this.#course).catch((error: unknown) => {
      if (!(error instanceof CanvasRefusal)) throw error;
      throw new UsageError(
        `${error.message} Check the address, and that the token's user teaches this course.`,
      );
    });
    return enrollments.length > 0 && enrollments.every((one) => one.limit_privileges_to_course_section);
  }

  /** With those who have dropped the course, and without the Test Student. */
  users(): Promise<User[]> {
    return this.#requests.list(User, `${this.#course}/users`, {
      enrollment_type: ['student'],
      enrollment_state: ['active', 'invited', 'inactive', 'completed'],
      include: ['enrollments', 'group_ids'],
    });
  }

  sections(): Promise<Named[]> {
    return this.#requests.list(Named, `${this.#course}/sections`);
  }

  groups(category: string): Promise<Named[]> {
    return this.#requests.list(Named, `/group_categories/${category}/groups`);
  }

  assignments(): Promise<Assignment[]> {
    return this.#requests.list(Assignment, `${this.#course}/assignments`, {
      override_assignment_dates: 'false',
    });
  }

  dueDates(assignments: readonly string[]): Promise<z.infer<typeof DueDates>> {
    return this.#requests.get(DueDates, `${this.#course}/effective_due_dates`, {
      assignment_ids: assignments,
    });
  }

  /** By user. */
  async submissions(assignment: string): Promise<Map<string, Submission>> {
    const query = { student_ids: ['all'], assignment_ids: [assignment], ...INCLUDED };
    const all = await this.#requests.list(Submission, `${this.#course}/students/submissions`, query);
    return new Map(all.map((one) => [one.user_id, one]));
  }

  submission(assignment: string, user: string): Promise<Submission> {
    return this.#requests.get(Submission, this.#pathOf(assignment, user), INCLUDED);
  }

  /** Undefined if the file was deleted. */
  async download({ url, size }: Attachment): Promise<Buffer | undefined> {
    try {
      const bytes = await this.#requests.download(url);
      if (bytes.length === (size ?? bytes.length)) return bytes;
      throw new CanvasOutage(
        `Canvas sent ${bytes.length} bytes of a file that has ${size}. Try again later.`,
      );
    } catch (error) {
      if (error instanceof CanvasRefusal && error.status === 404) return undefined;
      throw error;
    }
  }

  /** `value` is points, `EX`, or empty. The status `none` keeps Canvas's late policy from deducting. */
  async grade(
    assignment: string,
    user: string,
    value: string,
    hasArrived: (one: Submission) => boolean,
  ): Promise<void> {
    const fields =
      value === 'EX'
        ? { 'submission[excuse]': 'true' }
        : {
            'submission[posted_grade]': value,
            'submission[late_policy_status]': 'none',
            prefer_points_over_scheme: 'true',
          };
    await this.#change(assignment, user, async () => fields, hasArrived);
  }

  /** Only the student reads it. Without its attempt, Canvas would show it under her first one. */
  async comment(
    assignment: string,
    { user_id: user, attempt }: Submission,
    { text, page }: NewComment,
    hasArrived: (one: Submission) => boolean,
  ): Promise<void> {
    const fields = async (): Promise<Fields> => ({
      'comment[text_comment]': text,
      'comment[file_ids]': [await this.#upload(`${this.#pathOf(assignment, user)}/comments/files`, page)],
      'comment[attempt]': attempt?.toString(),
    });
    await this.#change(assignment, user, fields, hasArrived);
  }

  #change(
    assignment: string,
    user: string,
    fields: () => Promise<Fields>,
    hasArrived: (one: Submission) => boolean,
  ): Promise<unknown> {
    const write = {
      send: async () =>
        this.#requests.write(z.object({}), 'PUT', this.#pathOf(assignment, user), await fields()),
      find: async () => (hasArrived(await this.submission(assignment, user)) ? {} : undefined),
      isUncertain: (error: Error) => error instanceof CanvasOutage,
    };
    return writeOnce(write, this.#requests.secondMs);
  }

  /** Returns the file's id. No one sees a file until a comment names it, so a second upload does no harm. */
  async #upload(path: string, { name, html }: NewComment['page']): Promise<string> {
    const file = new Blob([html], { type: 'text/html' });
    const about = { name, size: String(file.size), content_type: file.type };
    const place = await this.#requests.write(UploadPlace, 'POST', path, about);
    const form = new FormData();
    for (const [key, value] of Object.entries(place.upload_params)) form.append(key, String(value ?? ''));
    // The file must be the last field.
    form.append('file', file, name);
    return (await this.#requests.upload(z.object({ id: Id }), place.upload_url, form)).id;
  }

  #pathOf(assignment: string, user: string): string {
    return `${this.#course}/assignments/${assignment}/submissions/${user}`;
  }
}
