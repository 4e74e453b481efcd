/** Words that only make sense in a course. Lab 1 has a `deadlineMs`, which is none of them. */
export const COURSE_TALK =
  /\b(staff|grad(e|es|ed|ing)|classroom\w*|gradescope|canvas|moodle|oral|deadlines?|slip days?|workflows?|(your|her|the) course|assistant|(un)?official|submit\w*|RULES\.md|you need (more than|at least)|enough to pass)\b|<!--/gi;
