/** Correct solutions with a habit of students that the references don't have. They should be as quick to check. */
import type { SourceFile } from 'harness/runtime';
import { Mutant, mutated, readReference } from '../src/authoring/lab/mutants.ts';
import { readEntries } from '../src/authoring/lab/private-part.ts';
import type { Lab } from '../src/course/catalogue.ts';

const Habit = Mutant.pick({ name: true, title: true, file: true, edits: true });

/** One copy of the reference for each habit in the lab's private folder `test/habits/`. */
export function withHabits(lab: Lab): readonly { name: string; files: readonly SourceFile[] }[] {
  return readEntries(lab, 'test/habits', Habit).map((habit) => ({
    name: habit.name,
    files: mutated(readReference(lab), habit),
  }));
}
