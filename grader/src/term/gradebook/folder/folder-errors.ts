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
