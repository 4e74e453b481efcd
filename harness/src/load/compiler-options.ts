/** The settings in which the students' compiler differs from ours: it demands no style. */
export const STUDENT_COMPILER_OPTIONS = {
  exactOptionalPropertyTypes: false,
  noImplicitOverride: false,
  noImplicitReturns: false,
  verbatimModuleSyntax: false,
} as const;
