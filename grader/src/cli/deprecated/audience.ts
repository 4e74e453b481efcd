/** `grade --audience` */
import { writeJson } from '../../files/json.ts';
import { withOldFields } from '../../judging/deprecated/result-fields.ts';
import { forStudent } from '../../judging/result/audience.ts';
import type { Result } from '../../judging/result/schema.ts';

export type Audience = 'staff' | 'student' | undefined;

export function shownTo(audience: Audience, result: Result): Result {
  return audience === 'student' ? forStudent(result) : result;
}

/** `path` is that of the full result. The student's copy has another extension, so that it is never mistaken for one. */
export function writeForStudent(path: string, result: Result): void {
  writeJson(path.replace(/\.json$/, '.for-student'), withOldFields(forStudent(result)));
}
