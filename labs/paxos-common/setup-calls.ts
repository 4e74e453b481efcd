/**
 * A setup call only prepares a later call, so a wrong answer to it fails no check. But a report shows the code of the last call. So if
 * the check fails after a wrong answer to a setup call, it starts over and ends at that call.
 */
import { expectFields, note, requirement } from 'harness/author';

/** `id` is the requirement that a wrong answer breaks. */
type Setup = (id: string, answer: unknown, what: string, expected: unknown) => void;

const compare: Setup = (id, answer, what, expected) =>
  requirement(id, () => expectFields(answer, what).toEqual(expected));

/** Creates the body of a check that passes the answer of each setup call to `setup`. */
export function withSetup<Lab>(body: (student: Lab, setup: Setup) => void): (student: Lab) => void {
  return (student) => {
    const calls: Parameters<Setup>[] = [];
    try {
      body(student, (...call) => calls.push(call));
    } catch (error) {
      // An error of the submission has its own line.
      if (isMismatch(error) && calls.some(isWrong)) {
        note('// Again, up to the first wrong answer:');
        body(student, compare);
      }
      throw error;
    }
  };
}

function isWrong(call: Parameters<Setup>): boolean {
  try {
    compare(...call);
    return false;
  } catch (error) {
    return isMismatch(error);
  }
}

function isMismatch(error: unknown): boolean {
  return error instanceof Error && error.name === 'AssertionError';
}
