/** The error with which a basic check says that its optional stage wasn't begun. Reports list `task` as something to do. */
export function notBegun(task: string): Error {
  return Object.assign(new Error(task), { name: 'NotImplemented' });
}
