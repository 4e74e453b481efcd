/** The rules that hold a score back because of something on GitHub, in Canvas or in a download. */

import { type Rule, setPlatformRules } from '../term/gradebook/gradebook.ts';
import { missingFromCanvas, otherDueDates, otherGrades } from './canvas/course/cases.ts';
import { leftOutOfDownload } from './downloads/cases/left-out.ts';
import {
  changedTimes,
  competingUploads,
  doubtfulUploads,
  unassignedUploads,
  undecidedTimes,
  unreadableWork,
  uploadsOfMembers,
} from './downloads/cases/uploads.ts';
import { correctedTimes, worksheetConflicts } from './downloads/cases/worksheet.ts';
import { unmergedWork } from './github/cases/branches.ts';
import { otherFileTimes } from './github/cases/file-times.ts';
import { renamedLogin } from './github/cases/logins.ts';
import { lateRepository, missedWork, missingAccess } from './github/cases/repositories.ts';

const RULES: readonly Rule[] = [
  { category: 'anomaly', find: renamedLogin },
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
  { category: 'anomaly', find: missingFromCanvas },
  { category: 'anomaly', find: otherDueDates },
  { category: 'anomaly', find: otherGrades, evenIfExempt: true },
  { category: 'blocker', find: competingUploads },
  { category: 'blocker', find: undecidedTimes },
  { category: 'blocker', find: unreadableWork },
  { category: 'failure', find: unmergedWork },
];

export function addPlatformRules(): void {
  setPlatformRules({ rules: RULES, undecidedTimes, unreadableWork, correctedTimes });
}
