/** The rules that hold a score back because of something on GitHub or in a download. */

import { unmergedWork } from '../term/gradebook/attention/collecting/branches.ts';
import { otherFileTimes } from '../term/gradebook/attention/collecting/file-times.ts';
import {
  lateRepository,
  missedWork,
  missingAccess,
} from '../term/gradebook/attention/collecting/repositories.ts';
import { leftOutOfDownload } from '../term/gradebook/attention/downloads/left-out.ts';
import {
  changedTimes,
  competingUploads,
  doubtfulUploads,
  unassignedUploads,
  undecidedTimes,
  unreadableWork,
  uploadsOfMembers,
} from '../term/gradebook/attention/downloads/uploads.ts';
import { worksheetConflicts } from '../term/gradebook/attention/downloads/worksheet.ts';
import type { Rule } from '../term/gradebook/attention/platform-rules.ts';
import { setPlatformRules } from '../term/gradebook/attention/platform-rules.ts';

const RULES: readonly Rule[] = [
  { category: 'anomaly', find: missedWork },
  { category: 'anomaly', find: otherFileTimes },
  { category: 'anomaly', find: missingAccess },
  { category: 'anomaly', find: lateRepository },
  { category: 'anomaly', find: unassignedUploads },
  { category: 'anomaly', find: uploadsOfMembers },
  { category: 'anomaly', find: changedTimes },
  { category: 'anomaly', find: doubtfulUploads },
  { category: 'anomaly', find: leftOutOfDownload },
  { category: 'anomaly', find: worksheetConflicts },
  { category: 'blocker', find: competingUploads },
  { category: 'blocker', find: undecidedTimes },
  { category: 'blocker', find: unreadableWork },
  { category: 'failure', find: unmergedWork },
];

export function addPlatformRules(): void {
  setPlatformRules({ rules: RULES, undecidedTimes, unreadableWork, isLeftOut, correctedTimes });
}
