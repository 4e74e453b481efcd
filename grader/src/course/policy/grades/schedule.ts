/** Turns the sections and extensions of a student and her partners into times. `due-dates.ts` picks the one that counts. */

import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../course.ts';
import { deadlineAt, lastInstant } from '../lateness.ts';
import type { LabDeadline } from '../sections.ts';
import { isBySection, spanOf, timesFor } from '../sections.ts';
import { isBy } from '../submissions.ts';
import type { Extension, Schedule } from './assessment.ts';

/** An extension as staff gave it: until a time, or by some days. One without a lab is a standing extension. */
export type Grant = Pick<Extension, 'reason' | 'source'> &
  (
    | { readonly lab: string; readonly until: string; readonly days?: undefined }
    | {
        readonly lab: string | undefined;
        readonly until?: undefined;
        readonly days: number;
        /** A standing extension covers the labs that are due on this day or later, or else all. */
        readonly from?: string | undefined;
      }
  );

/** A student's cell in the roster's column `section`, and when the tool first saw it. */
export interface SeenSection {
  readonly section: string;
  readonly at: string;
}

export interface Attendee {
  /** Oldest first. */
  readonly sections: readonly SeenSection[];
  readonly grants: readonly Grant[];
}

/** Her partners would read her own reason, which may be private. */
export const GROUP_REASON = 'Extended for the whole group';

export function scheduleOf(
  course: DatedCourse,
  student: Attendee,
  partnersIn: (lab: string) => readonly Attendee[],
): Schedule {
  const deadlines = new Map<string, string>();
  const extensions: Extension[] = [];
  for (const { id: lab, deadline } of course.labs) {
    const partners = partnersIn(lab);
    // A student without a known section is held back. Until then, no work of hers counts as late too soon.
    const own = sectionDeadline(course, deadline, student) ?? spanOf(deadline).last;
    const usual = partners
      .flatMap((partner) => sectionDeadline(course, deadline, partner) ?? [])
      .reduce(later, own);
    deadlines.set(lab, usual);
    const shared = partners.flatMap(({ grants }) => grants.filter((grant) => grant.lab === undefined));
    extensions.push(
      ...extensionsFrom(student.grants, lab, usual),
      ...extensionsFrom(shared, lab, usual).map(
        (one): Extension => ({ ...one, reason: GROUP_REASON, isOfPartner: true }),
      ),
    );
  }
  return { deadlines, extensions };
}

/** After a change of section, a lab for which either date had passed has the later one. Undefined if no section gives her a date. */
function sectionDeadline(
  course: DatedCourse,
  deadline: LabDeadline<string>,
  { sections }: Attendee,
): string | undefined {
  if (!isBySection(deadline)) return deadline;
  return sections.reduce<string | undefined>((old, { section, at }) => {
    const [next, other] = timesFor(deadline, section);
    if (next === undefined || other !== undefined) return old;
    if (old === undefined) return next.time;
    const isAhead = [old, next.time].every((time) => isBy(at, lastInstant(deadlineAt(course, time))));
    return isAhead ? next.time : later(old, next.time);
  }, undefined);
}

function extensionsFrom(grants: readonly Grant[], lab: string, usual: string): Extension[] {
  return grants.flatMap((grant): Extension | [] => {
    const { reason, source } = grant;
    if ((grant.lab ?? lab) !== lab) return [];
    if (grant.days === undefined) return { lab, until: grant.until, reason, source };
    const { days, from = '' } = grant;
    if (usual < from) return [];
    const until = Temporal.PlainDateTime.from(usual).add({ days }).toString({ smallestUnit: 'minute' });
    return { lab, until, reason, source, days };
  });
}

function later(a: string, b: string): string {
  return a > b ? a : b;
}
