/** What each kind of row is meant to change, and why it may not. The reasons describe the gradebook after the decision. */

import type { Adjustment, AdjustmentKind } from '../../../../course/policy/adjustments.ts';
import { traitsOfKind } from '../../../../course/policy/adjustments.ts';
import { plainTime } from '../../../../course/policy/dates.ts';
import type { StudentLabEntry } from '../../cases/term/term.ts';
import { adjustmentText } from '../../facts/book/decision-text.ts';
import { FILE_EDITS } from '../../facts/records/decided-tables.ts';
import { isCutByCap, liftCommand } from '../../grades/limit-text.ts';
import type { LabStanding } from '../../grades/what-if.ts';
import type { Medium, RowChange } from './row-changes.ts';

/** A row about one lab aims at one of its values. */
export interface LabAim {
  readonly value: keyof LabStanding;
  readonly whyNot: (one: StudentLabEntry, medium: Medium) => string;
}

/** Any other row aims at whatever it can change. */
export interface GeneralAim {
  readonly whyNot: string;
}

export function aimOf(change: RowChange): LabAim | GeneralAim {
  const { adjustment } = change.decision;
  return adjustment === undefined ? aimOfTable(change) : aimOfAdjustment(adjustment);
}

function aimOfTable({ type, decision: { table, lab } }: RowChange): LabAim | GeneralAim {
  switch (table) {
    case 'extensions.csv':
      if (lab !== undefined) return { value: 'deadline', whyNot: whySameDeadline };
      return {
        whyNot:
          type === 'revoked'
            ? 'it set no deadline'
            : 'it covers only labs that are due from today on, and moves none of them; for an earlier lab, add --lab',
      };
    case 'exemptions.csv':
      return atScore(type !== 'revoked' ? 'the student was already exempt' : 'the row did not count');
    case 'choices.csv':
      return atScore('the submission that counts is worth the same as before');
    case 'submissions.csv':
      return atScore('the submission that counts has the same points and charged days as before');
    case 'confirmations.csv':
      return { value: 'state', whyNot: whySameState };
    case 'repositories.csv':
      return { whyNot: 'the repository is read when the lab is next collected' };
    case FILE_EDITS:
      return { whyNot: 'none depends on this file for now' };
    default:
      return { whyNot: 'no work or decision moves to or from a student in the roster' };
  }
}

function aimOfAdjustment(row: Adjustment): LabAim | GeneralAim {
  if (row.lab === undefined) return { whyNot: whyIdle(row.kind) };
  switch (row.kind) {
    case 'points':
      return atScore((one, medium) => whyIdlePoints(one, row, medium));
    case 'misconduct':
      return row.value === '' ? { value: 'state', whyNot: whySameState } : atScore(SAME_SCORE);
    case 'carried-over':
      return atScore(SAME_SCORE);
    case 'late-registration':
      return atScore('no late day of this lab is charged either way');
    case 'lift-limit':
      return atScore('the limit takes nothing off the submission that counts');
    case 'resit':
      return { value: 'resit', whyNot: () => 'another row opens the same resit' };
    default:
      return { whyNot: whyIdle(row.kind) };
  }
}

const SAME_SCORE = 'the score is the same with and without it';

function whyIdle(kind: AdjustmentKind): string {
  if (traitsOfKind(kind).isRemark) return 'it is only a remark';
  if (kind === 'oral-absent')
    return 'an absence counts only if it is final, and the student can still take a required exam';
  if (kind === 'misconduct') return 'another case holds the student back';
  return 'passing doesn’t depend on this attempt for now';
}

/** An exemption or a fixed score stops every decision about points, so it is named first. */
function atScore(otherwise: string | LabAim['whyNot']): LabAim {
  const whyNot = (one: StudentLabEntry, medium: Medium): string => {
    const { exemption, adjustment } = one.assessment;
    if (exemption !== undefined) return `the student is exempt (${exemption.source})`;
    const fixed = adjustment.rows.findLast(
      ({ kind, value }) =>
        (kind === 'misconduct' || kind === 'carried-over') &&
        value !== '' &&
        Number(value) === Number(adjustment.setTo?.toDecimal()),
    );
    if (fixed !== undefined)
      return `${medium === 'page' ? `an adjustment (${adjustmentText(fixed)})` : `${fixed.id} (${fixed.kind})`} fixes the score; to change it, revoke that and record it with the new score`;
    return typeof otherwise === 'string' ? otherwise : otherwise(one, medium);
  };
  return { value: 'score', whyNot };
}

function whyIdlePoints(
  { login, assessment }: StudentLabEntry,
  { value }: Adjustment,
  medium: Medium,
): string {
  const { ignored, limit, resit } = assessment;
  if (Number(value) === 0) return 'the adjustment has 0 points';
  if (isCutByCap(assessment))
    return `the resit is capped at ${resit?.cap}; to raise the cap, ${medium === 'page' ? 'open the resit again under “Decisions”, with another cap and with its start' : 'enter the resit again with another --cap and with --from'}`;
  if (ignored !== undefined || limit?.isCostly)
    return `the score is limited; to lift the limit, ${medium === 'page' ? 'use the button on the page of the submission' : `run \`${liftCommand(login, assessment.lab)}\``}`;
  return 'a score stays between 0 and 100';
}

function whySameDeadline({ assessment: { dueDates } }: StudentLabEntry): string {
  const { extension } = dueDates;
  return extension === undefined
    ? 'an extension counts only if it ends after the deadline'
    : `the latest extension counts, and ${extension.source} lasts until ${plainTime(extension.until)}`;
}

function whySameState({ blockers: [blocker], isFinal, awaited }: StudentLabEntry): string {
  if (blocker !== undefined) return `this still holds: ${blocker.text}`;
  if (isFinal) return 'the score was final without it';
  return awaited === undefined ? 'another case still needs attention' : 'more work can still come';
}
