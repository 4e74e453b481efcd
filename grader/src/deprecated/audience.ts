/** `grade --audience` */
import { writeJson } from '../files/json.ts';
import { forStudent } from '../judging/audience.ts';
import type { Result } from '../judging/schema.ts';
import { withOldFields } from './result-fields.ts';

export type Audience = 'staff' | 'student' | undefined;

export function shownTo(audience: Audience, result: Result): Result {
  return audience === 'student' ? forStudent(result) : result;
}

/** `path` is that of the full result. The student's copy has another extension, so that it is never mistaken for one. */
export function writeForStudent(path: string, result: Result): void {
  writeJson(path.replace(/\.json$/, '.for-student'), withOldFields(forStudent(result)));
}
