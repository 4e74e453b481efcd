/** The examples in `grader/course-template/policies/`. */
export const POLICIES = ['points', 'approval', 'autumn'] as const;
export type PolicyName = (typeof POLICIES)[number];
