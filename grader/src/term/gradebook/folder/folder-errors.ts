import type { ValidationErrors } from '../../../files/csv.ts';
import { UsageError } from '../../../usage-error.ts';

/** Thrown if the private folder has errors. The message lists them with their files and rows. */
export class PrivateFolderError extends UsageError {}

const MAX_ERRORS = 20;

/** Runs `read`, and throws `PrivateFolderError` with the errors that it found, if any. */
export function validated<T>(folder: string, read: (errors: ValidationErrors) => T): T {
  const errors: ValidationErrors = [];
  const value = read(errors);
  requireValid(folder, errors);
  return value;
}

/** Throws `PrivateFolderError` if there are errors. */
export function requireValid(folder: string, errors: ValidationErrors): void {
  if (errors.length === 0) return;
  const lines = errors.slice(0, MAX_ERRORS).map((error) => `  ${error}`);
  if (errors.length > MAX_ERRORS) lines.push(`  … and ${errors.length - MAX_ERRORS} more`);
  throw new PrivateFolderError(`The private folder ${folder} has errors:\n${lines.join('\n')}`);
}

const MAX_PLACES = 3;

/** For each list of errors and each lab that the course lacks: the position of its error, and the places that name it. */
const missingLabs = new WeakMap<ValidationErrors, Map<string, { index: number; places: string[] }>>();

/** Reports that `place` names a lab that the course doesn't have. All such places share one error, because they have one cause. */
export function reportMissingLab(errors: ValidationErrors, lab: string, place: string): void {
  const labs = missingLabs.get(errors) ?? new Map<string, { index: number; places: string[] }>();
  const entry = labs.get(lab) ?? { index: errors.length, places: [] };
  missingLabs.set(errors, labs.set(lab, entry));
  const { index, places } = entry;
  places.push(place);
  const more = places.length > MAX_PLACES ? `; and ${places.length - MAX_PLACES} more` : '';
  errors[index] =
    `${places.slice(0, MAX_PLACES).join('; ')}${more}: "${lab}" is not a lab in course.json. If the lab is cancelled, keep its entry there, ` +
    'with "grading": "practice" and no "weight". It then affects no grade. If the number is mistyped, correct it.';
}
