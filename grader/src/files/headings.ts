/** What the heading of a column says about its cells, in any table. */

export function columnKey(name: string): string {
  return name.toLowerCase().replace(/[\s\u200b_-]+/g, '');
}

function oneOf(...headings: readonly string[]): (heading: string) => boolean {
  const keys = new Set(headings.map(columnKey));
  return (heading) => keys.has(columnKey(heading));
}

/** Our headings, and those of Moodle, Canvas and Classroom. */
export const isIdHeading = oneOf(
  'studentId',
  'ID number',
  'SIS User ID',
  'canvasId',
  'canvas_user_id',
  'user_id',
);

export const isAddressHeading = oneOf('email', 'email address');

const isLoginHeading = oneOf(
  'login',
  'owner',
  'old',
  'new',
  'username',
  'github_username',
  'identifier',
  'roster_identifier',
  'sisLogin',
  'SIS Login ID',
  'login_id',
);

/** Whether a column can have student ids, which staff may write in place of any login. */
export function canHaveIds(heading: string): boolean {
  return isIdHeading(heading) || isLoginHeading(heading);
}

/** Whether a column says whom a row is about. The header of each table has such a column. */
export function isKeyHeading(heading: string): boolean {
  return canHaveIds(heading) || isAddressHeading(heading) || columnKey(heading) === 'packet';
}

export function isNameHeading(heading: string): boolean {
  return /(?<!user)name$|^student$/.test(columnKey(heading));
}

/** Whether a column has names or sentences, which may contain a comma. */
export function isTextHeading(heading: string): boolean {
  return (
    isNameHeading(heading) ||
    /identifier|reason|note|comment|remark|group|team|section|program/i.test(heading)
  );
}
