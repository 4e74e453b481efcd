/** What the grades of a student are computed from, and what they consist of. */

import type { Temporal } from 'temporal-polyfill';
import type { Adjustment, LabAdjustment } from '../adjustments.ts';
import type { Approval } from '../approval.ts';
import type { Deadline } from '../lateness.ts';
import type { AppliedLimit, IgnoredPoints } from '../limit.ts';
import type { Rational } from '../rational.ts';
import type { Resit } from '../resits.ts';
import type { Counted, Push, Submission } from '../submissions.ts';
import type { Windows } from '../windows.ts';
import type { FinalGrade } from './final-grade.ts';
import type { LabGrade, LabLine, Work } from './lab-grade.ts';

/** A later deadline for one student and lab. */
export interface Extension {
  readonly lab: string;
  /** Local time in the course's time zone, such as `2020-02-23T23:59`. */
  readonly until: string;
  readonly reason: string;
  readonly source: string;
  /** Set if staff gave days instead of a time. */
  readonly days?: number;
  /** It is a partner's standing extension. */
  readonly isOfPartner?: true;
}

/** What decides the dates of one student. `schedule.ts` derives it. */
export interface Schedule {
  /** The deadline of her section or group, by lab. A lab without an entry has that of its last section. */
  readonly deadlines?: ReadonlyMap<string, string>;
  readonly extensions: readonly Extension[];
}

export interface Exemption {
  readonly lab: string;
  readonly reason: string;
  readonly source: string;
}

/** A decision by staff about which submission counts. */
export interface Choice {
  readonly commit: string;
  /** The work that its author saw. Typed rows have none, and other stored rows may lack it too. */
  readonly basis?: string | undefined;
  readonly reason: string;
  readonly source: string;
}

/** The submissions of a student or group for one lab. */
export interface LabSubmissions {
  readonly submissions: readonly Submission[];
  readonly choice: Choice | undefined;
}

/** When some code was submitted. */
export type CodeSighting = Pick<Push, 'code' | 'at'>;

/** Everything that determines the grades of one student. */
export interface StudentRecord extends Schedule {
  readonly login: string;
  /** By lab. */
  readonly work: ReadonlyMap<string, LabSubmissions>;
  readonly exemptions: readonly Exemption[];
  /** Including revoked ones. */
  readonly adjustments: readonly Adjustment[];
  /** Points for the other parts of the final grade that are graded, by name. */
  readonly marks: ReadonlyMap<string, Rational>;
  /** All code that the class has submitted for a lab, also in groups that are gone. Only a resit after a sanction needs it. */
  readonly codeOfClass?: (lab: string) => readonly CodeSighting[];
}

/** When a lab is due for one student. */
export interface DueDates {
  readonly deadline: Deadline;
  /** That of her section or group, without any extension. */
  readonly usual: Deadline;
  /** The extension that set this deadline, if any. */
  readonly extension: Extension | undefined;
  /** The end of the first attempt: the course's last day or a later extension, unless `maxLateDays` ends it earlier. In an assessment, it is the start of a resit if the result from then stands. */
  readonly cutoff: Temporal.Instant;
  /** The course's last day or a later extension. Until then, files that were pushed by `cutoff` can still be submitted. */
  readonly closes: Temporal.Instant;
  /** The end of the slip days that she could use for this lab, or `cutoff` if that is earlier. */
  readonly freeUntil: Temporal.Instant;
}

/** One student's result in one lab, with everything that it was computed from. */
export interface LabAssessment {
  readonly lab: string;
  readonly line: LabLine;
  readonly dueDates: DueDates;
  readonly counted: Counted;
  readonly submissions: readonly Submission[];
  readonly choice: Choice | undefined;
  readonly exemption: Exemption | undefined;
  /** As it applies to the attempt that stands. */
  readonly adjustment: LabAdjustment;
  readonly limit: AppliedLimit | undefined;
  readonly ignored: IgnoredPoints | undefined;
  readonly windows: Windows;
  readonly resits: readonly Resit[];
  /** The one whose submission counts. */
  readonly resit: Resit | undefined;
  /** What counts without the last resit. */
  readonly beforeResit: Work;
  /** Including days that are not charged. */
  readonly daysLate: number;
  /** Undefined if the student needs none. */
  readonly approval: Approval | undefined;
  /** False if the oral exam was not passed, or an approval is missing. */
  readonly passed: boolean;
  /** Only the approval is missing, and an attempt is left. */
  readonly isWaiting: boolean;
  /** Something unknown decides whether it is passed. */
  readonly isOpen: boolean;
}

/** The grades of one student. */
export interface Grades extends FinalGrade {
  readonly login: string;
  readonly labs: readonly LabAssessment[];
  readonly grade: LabGrade;
  /** Whether the student passed all labs, the lab grade and the oral exam. Undefined while that is open. */
  readonly labPartPassed: boolean | undefined;
  /** Adjustments in force that apply to all labs. */
  readonly general: readonly Adjustment[];
  /** A misconduct case is open. */
  readonly held: boolean;
}
