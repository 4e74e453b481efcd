import { join } from 'node:path';
import { readCourseHere } from '../../../course/course-here.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { now } from '../../../files/times.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import type { Harm } from '../../../term/gradebook/gradebook.ts';
import {
  applyChanges,
  DECLINED_RULES,
  declineChanges,
  formatChanges,
  formatRulesNote,
  hasSavedRules,
  openBook,
  ownPolicyFile,
  type Policy,
  PrivateFolderError,
  readEditedRules,
  readPolicy,
  settingName,
  termOf,
} from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { startRecords } from '../../../term/status/heard.ts';
import { unlessInvalid } from '../../../usage-error.ts';
import type { askInTerminal } from '../ask.ts';

/** Asks whether the edits of the rules apply to this term, unless the run is unattended. Returns the term's policy afterwards. */
export async function settleRules(
  folder: string,
  policy: Policy,
  ask: typeof askInTerminal | undefined,
): Promise<Policy> {
  const own = ownPolicyFile(folder);
  if (own !== undefined && !hasSavedRules(folder)) console.log(formatRulesNote(own));
  const edits = readEditedRules({ folder, course: policy.course, now: now() });
  const { file, undecided, declined, harms } = edits;
  if (declined.length > 0)
    console.log(
      plainText(`Note: ${DECLINED_RULES} keeps this term's own ${declined.map(settingName).join(', ')}.`),
    );
  if (undecided.length === 0 || ask === undefined) return policy;
  // Throws if the edit is invalid, so that it can't be accepted.
  if (file !== own) readCourseHere();
  console.log(formatChanges(edits));
  console.log(harms.length > 0 ? formatHarms(harms) : formatEffects(folder, policy));
  const answer = await ask('Does this apply to this term? Enter alone decides nothing.', null);
  if (answer === undefined) return policy;
  if (answer) {
    recordOldDeadlines(folder, policy);
    applyChanges(folder, undecided);
    console.log('This term now has these rules.');
  } else if (file === own) {
    console.log(plainText(`This term keeps its rules. Undo the edit in ${file}, so that it can go on.`));
  } else {
    declineChanges(folder, undecided);
    console.log('This term keeps its rules, and so do the labs that you hand out.');
    console.log(`To be asked again, delete the lines in ${join(folder, DECLINED_RULES)}.`);
  }
  return readPolicy(folder);
}

function formatHarms(harms: readonly Harm[]): string {
  const lines = [
    ...groupBy(harms, ({ lab, text }) => (lab === undefined ? text : `${labName(lab)}: ${text}`)),
  ].map(([text, same]) => `  ${same.map(({ login }) => login).join(', ')}  ${text}`);
  return ['A yes makes collected work worse off:', ...lines].join('\n');
}

/** Students with the same changes share a line. */
function formatEffects(folder: string, { course }: Policy): string {
  // The term's files may fit only one of the two sets of rules, which must not prevent the question.
  const affected = unlessInvalid(() =>
    termOf(openBook(folder, course)).students.filter(({ ruleEffects }) => ruleEffects.length > 0),
  );
  if (affected === undefined)
    return "Grades can't be compared, because the tables have errors under the saved rules.";
  if (affected.length === 0) return 'A yes changes no grade so far.';
  const lines = [...groupBy(affected, ({ ruleEffects }) => ruleEffects.join('; '))].map(
    ([effects, same]) => `  ${same.map(({ student }) => student.login).join(', ')}  ${plainText(effects)}`,
  );
  return [`A yes affects ${formatCount(affected.length, 'grade')}:`, ...lines].join('\n');
}

/** Without a record of what students have heard, a moved deadline would count as known. */
function recordOldDeadlines(folder: string, { course }: Policy): void {
  try {
    startRecords(termOf(openBook(folder, course, { withChoices: false })));
  } catch (error) {
    // The tables may already have rows that only the new rules allow.
    if (!(error instanceof PrivateFolderError)) throw error;
  }
}
