/** All that the rest of the tool uses of the gradebook, by the steps in docs/design.md. No other file of it is imported from outside. */

// Hold: what needs attention, and the whole term with it.
export { whyNotEnough } from './cases/decisions/approvals.ts';
export {
  type Category,
  canBeSettled,
  type Finding,
  type Found,
  isAboutCopying,
  needsAttention,
  type OpenRequest,
} from './cases/finding.ts';
export { BLOCKING, findingsOf } from './cases/holds/rules.ts';
export { areGapsWaived } from './cases/holds/waived-findings.ts';
export { type Copy, comparisonOf, formerPartners, identicalCopies } from './cases/inquiries/copying.ts';
export { type FindingKind, traitsOf } from './cases/kinds.ts';
export { isNote, type ListedFinding, listedAs, listFindings } from './cases/list.ts';
export { hasOpenGroupChange } from './cases/people/groups.ts';
export { knowsDeadline } from './cases/people/sections.ts';
export { type Rule, setPlatformRules } from './cases/platform-rules.ts';
export { enterCopy, enterWork, type Remedy } from './cases/remedy.ts';
export { versionRemedies } from './cases/results/results.ts';
export { anchorOf, unseenViolations } from './cases/results/safety.ts';
export { type Outcome, outcomeOf } from './cases/term/outcome.ts';
export {
  type LabEntry,
  labsOf,
  type OwnerEntry,
  type StudentEntry,
  type StudentLabEntry,
  type Term,
  termOf,
} from './cases/term/term.ts';
export { choices, formatVersion, idOfRow, rowName, versionName } from './cases/version-text.ts';
export { afterRun } from './cases/waiting.ts';
// Decide: records a decision, takes it back, and says what it did.
export {
  adjust,
  memberName,
  membersOf,
  type NewAdjustment,
  type Recorded,
  type RecordedAdjustment,
} from './decisions/adjust.ts';
export { recordAttempt } from './decisions/attempts.ts';
export { decide, parseRequestName } from './decisions/decide.ts';
export { type Decided, type Subject, WHOLE_CLASS, withEffects } from './decisions/effects/effects.ts';
export { type Author, recordedWith } from './decisions/record.ts';
export { FIELDS, type Field, type Step, subjectsOf, type Taken } from './decisions/remedies/action.ts';
export { ACTIONS, needsGitHub, needsGrading, perform, undo } from './decisions/remedies/actions.ts';
export { basisFor, basisOfStep, decideOnce, isRepeated, requireCurrent } from './decisions/remedies/basis.ts';
export { commandOf, type GivenOptions } from './decisions/remedies/command.ts';
export { recordCompletion } from './decisions/remedies/completion.ts';
export { groupExtension } from './decisions/remedies/extension.ts';
export { defaultReason, missingFields, OF_GROUP, type Offer, offersOf } from './decisions/remedies/offers.ts';
export { previewOf } from './decisions/remedies/preview.ts';
export { isInside } from './decisions/remedies/submissions.ts';
export { findDecision, takeBack } from './decisions/take-back.ts';
// Read: people, submissions, results and decisions, in one value, the book.
export {
  accessOf,
  canOnlyRead,
  hasAdjustment,
  isAccountOf,
  isStaff,
  lateStart,
  ownersOfRepository,
  type StrayAccess,
  strayAccess,
} from './facts/book/access.ts';
export { answersTo, type GivenPoints, requestsOf } from './facts/book/answers.ts';
export { type Book, findStudent, openBook, readBook } from './facts/book/book.ts';
export { isConfirmed } from './facts/book/confirmed.ts';
export { adjustmentText, decisionText, nounOf } from './facts/book/decision-text.ts';
export type { Decision } from './facts/book/decisions.ts';
export { importsOf, type Mark, markIn, sameExam } from './facts/book/marking-sheet.ts';
export { wasEverMember } from './facts/book/membership.ts';
export { oncePerBook, oncePerLab } from './facts/book/once-per-lab.ts';
export { neededRows, pendingRows, rowsThatCount, versionsOf } from './facts/book/pending.ts';
export { adjustmentsOf, marksOf, workOfUpload } from './facts/book/rows-of.ts';
export { lastSearch, offeredTimes, unmergedBranches } from './facts/book/searches.ts';
export { sourceOf } from './facts/book/source.ts';
export { OwnerWork } from './facts/book/work.ts';
export type { Identity, IdentityField } from './facts/people/identity.ts';
export { nameKey } from './facts/people/identity.ts';
export { readSectionLines } from './facts/people/roster-history.ts';
export {
  EMAIL_COLUMNS,
  ID_COLUMNS,
  identifierIn,
  NAME_COLUMNS,
  readTermTable,
} from './facts/people/student-column.ts';
export { isCounting, readDecidedTable, tablesIn } from './facts/records/decided.ts';
export { meaningCells, OUTSIDER_COLUMNS, SUBMISSION_COLUMNS } from './facts/records/decided-tables.ts';
export {
  type Conditions,
  conditionsOf,
  differences,
  hasOtherRules,
  majorVersion,
  needsSearch,
  searchedSoFar,
} from './facts/results/conditions.ts';
export { findIdentical, formatIdentical } from './facts/results/identical.ts';
export { findOriginal, keepOriginal, originalsOf, readOriginal, unpack } from './facts/results/originals.ts';
export {
  formatScores,
  loadResult,
  type ResultFile,
  readResultFile,
  resultFilesIn,
  withoutTraces,
} from './facts/results/result-file.ts';
export {
  type Graded,
  listResultsIn,
  rememberResults,
  unreadableReason,
  withTraces,
} from './facts/results/results.ts';
export { COMPARISON_SCHEMA, comparisonPath, isOf } from './facts/results/saved-pairs.ts';
export type { Harm } from './facts/rules/harm.ts';
export {
  DECLINED_RULES,
  hasSavedRules,
  isOtherTerm,
  isPastTerm,
  ownPolicyFile,
  type Policy,
  readCourseOf,
  readPolicy,
  requireCurrentTerm,
  requireOwnCourse,
  wayBackToTerm,
} from './facts/rules/policy.ts';
export { changeFolder, upgradeFolder } from './facts/store/change.ts';
export { changeCanvasCourse, recordRemarks } from './facts/store/from-canvas.ts';
export { forgetRegradeRequest, storeCollected, writeRegradeRequests } from './facts/store/from-github.ts';
export { drawSeeds, type LabSeeds, readSecrets } from './facts/store/seeds.ts';
export { isFetched, isSource, readSeen, recordSeen, type Seen, type Source } from './facts/store/seen.ts';
export {
  ADJUSTMENT_COLUMNS,
  adjustmentErrors,
  isAttempt,
  isImported,
  reasonForStudent,
  timeErrors,
} from './facts/tables/adjustment-rows.ts';
export { columnsOfTable } from './facts/tables/append.ts';
export {
  type Attempt,
  attemptsIn,
  decisiveExam,
  JudgedRepair,
  MARKS,
  type Marks,
  ORAL_KINDS,
  type OralResult,
  parseMarks,
  rowsOfExam,
} from './facts/tables/attempts.ts';
export {
  CANVAS_FILE,
  type CanvasRemark,
  hasCanvasCourse,
  readCanvasCourse,
  type StoredCanvas,
} from './facts/tables/canvas-course.ts';
export {
  type Account,
  type Holder,
  isSameRepository,
  type Member,
  type Observation,
  type OtherFileTime,
  type RepositoryAccess,
  readCollected,
  type Search,
} from './facts/tables/collected.ts';
export { readGroups, seemsNoGroup } from './facts/tables/groups.ts';
export { formatMark, partField, partNames } from './facts/tables/marks.ts';
export { isGroupLab, type Owner, withoutGroup } from './facts/tables/owners.ts';
export { compareRows, isFromPlatform, pushHistory } from './facts/tables/push-history.ts';
export {
  isSameRequest,
  RegradeRequest,
  readRegradeRequests,
} from './facts/tables/regrades.ts';
export { forLogin, Release, ReleasedScore, releaseFor } from './facts/tables/releases.ts';
export { readRoster, type Student } from './facts/tables/roster.ts';
export {
  folderKey,
  folderName,
  instantOf,
  isResultOfRow,
  isUpload,
  mostTrusted,
  readSubmissions,
  type SubmissionRow,
  timesOf,
} from './facts/tables/submissions.ts';
export {
  folderOfRow,
  isFromPlainFolder,
  isNoteOf,
  type Recipient,
  readUploads,
  type Status,
  type Unassigned,
  type UploadNote,
  type Uploads,
  writeUploads,
} from './facts/tables/uploads.ts';
export { readWritten, recordWritten, type WrittenGrade } from './facts/tables/written-grades.ts';
export { type LogLine, readLog } from './facts/upgrade/decision-log.ts';
// Open: the place of the private folder, its lock and its journal.
export { COURSE_ID_FILE, newCourseIdText, readCourseId } from './folder/course-id.ts';
export { PrivateFolderError, requireValid } from './folder/folder-errors.ts';
export { FORMAT, isArchive } from './folder/folder-format.ts';
export { deletePath, movePath } from './folder/journal.ts';
export { hasRoster, outsideRepository, privateFolderAt, privateFolderPath } from './folder/location.ts';
export { misnamedAdvice } from './folder/misnamed-files.ts';
export {
  amendReport,
  canHoldReport,
  EXPORTS,
  GITHUB_ANSWERS,
  RUNS_FILE,
  writeReport,
} from './folder/output.ts';
export { type PacketName, packetId, packetPath } from './folder/packet-files.ts';
export { SYNTHETIC_MARKER } from './folder/term-record.ts';
export { watchInputs } from './folder/version.ts';
// Derive: scores, and until when they can change.
export { awaitedBy, isBehindCanvas } from './grades/age/awaited.ts';
export { downloadsOf, leftOutAt, neededAfter, noteOfRow, waitsForDownload } from './grades/age/downloads.ts';
export { earlyQuestion, earlyUntil, waitsForOwnDays, waitText, withoutWait } from './grades/age/early.ts';
export {
  checkpointsOf,
  firstDueAt,
  freeUntil,
  isDueFor,
  lastDueAt,
  ownFreeUntil,
  runningUntil,
  usualDeadlineOf,
  whyImpossible,
} from './grades/age/moments.ts';
export { platformsIn, platformsOf } from './grades/age/platforms.ts';
export { checksHere, wereReplaced, whyOutdated } from './grades/age/results.ts';
export { formatChange, type RuleChange, settingName } from './grades/age/rule-changes.ts';
export {
  applyChanges,
  declineChanges,
  editedRules,
  formatChanges,
  readEditedRules,
  requireDecidedRules,
  waitsForRules,
} from './grades/age/rules.ts';
export {
  hasRepository,
  isComplete,
  isUnderway,
  knowsItsAge,
  lastAccepted,
  seenIn,
  sourcesOf,
  type Unseen,
  wasCompleted,
} from './grades/age/sources.ts';
export { announceTermRules, formatRulesNote, type TermRules, termRules } from './grades/age/student-rules.ts';
export { isWaivedInGrade } from './grades/age/waived.ts';
export { idlePoints } from './grades/idle-points.ts';
export { ledgerText, noGradeText } from './grades/ledger-text.ts';
export { costlyCap, describeLimit, liftCommand } from './grades/limit-text.ts';
export { formatOpenLabPart } from './grades/open-text.ts';
export {
  changesSince,
  formatScore,
  limitSuffix,
  pointsOf,
  releasedVerdict,
  type ShownScore,
  shownScore,
} from './grades/score.ts';
export { releasedDetails, scoreDetails } from './grades/score-details.ts';
export { type StudentLab, studentLab } from './grades/student-lab.ts';
export {
  approvalSummary,
  currentVerdict,
  formatApproval,
  formatPassed,
  hasPassed,
  VERDICT_TEXTS,
} from './grades/verdict.ts';
export { bookWith } from './grades/what-if.ts';
// Forget: archives a term, and deletes its data.
export { archive, childrenOf, TERM_FILES } from './personal-data/archive.ts';
export { type PurgePlan, planPurge, purge } from './personal-data/purge.ts';
export { describeLeft } from './personal-data/purge-left.ts';
// Release: what students were told.
export {
  describeRelease,
  hasResults,
  needsRelease,
  readiness,
  release,
  requireReleasable,
  unreleased,
  wasRevealed,
} from './release/release.ts';
export { checksumOfRelease, requireShownRelease } from './release/shown-release.ts';
