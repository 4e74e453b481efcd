/** Our labs outside the default course. Each gives way to a course's own lab with the same number, which may be older. */
export const OPTIONAL_LABS: readonly string[] = ['lab6-raft', 'lab7-transactions'];
