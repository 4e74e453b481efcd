/** `npm run purge`: lists or deletes old data about people. */
import { formatCount, plainText } from '../../../plain-text.ts';
import {
  changeFolder,
  describeLeft,
  type PurgePlan,
  planPurge,
  privateFolderAt,
  purge,
  readPolicy,
} from '../../../term/gradebook/gradebook.ts';
import { type Command, command, flag, text } from '../../parsing/command.ts';
import { PRIVATE } from '../../parsing/options.ts';

export const PURGE_COMMAND: Command = command({
  name: 'purge',
  purpose: 'Deletes data about people that is older than a date.',
  example: '--before 2027-01-01 --yes',
  options: () => ({
    before: { ...text('The date, such as 2027-01-01'), demandOption: true },
    yes: flag('Delete; without this, only list what would be deleted'),
    private: PRIVATE,
  }),
  run: ({ before, yes, private: named }) => {
    const folder = privateFolderAt(named);
    return purgeFolder(folder, before, yes);
  },
});

/** Returns the exit code: 1 if a copy may be left after deleting. */
function purgeFolder(folder: string, before: string, shouldDelete: boolean): number {
  const { course } = readPolicy(folder);
  const planAndPurge = (): PurgePlan => {
    const plan = planPurge(folder, before, course);
    if (plan.paths.length + plan.rewritten.size > 0) purge(folder, plan);
    return plan;
  };
  const plan = shouldDelete ? changeFolder(folder, planAndPurge) : planPurge(folder, before, course);
  const hasOld = plan.paths.length + plan.rewritten.size > 0;
  for (const [file, { rows }] of plan.rewritten) console.log(`${formatCount(rows, 'row')} of ${file}`);
  for (const path of plan.paths) console.log(plainText(path));
  if (hasOld && !shouldDelete) {
    console.log('Nothing was deleted yet. To delete it, add --yes.');
    return 0;
  }
  const left = describeLeft(folder, before, course, hasOld);
  if (left.length === 0) {
    console.log(hasOld ? 'Deleted.' : `Nothing in ${folder} is from before ${before}.`);
    return 0;
  }
  console.log(`${hasOld ? 'These are gone' : 'purge has nothing to delete'}, but copies may be left.`);
  console.log([...left, 'Then run purge again.'].join('\n'));
  return shouldDelete ? 1 : 0;
}
