/** The properties that students classify. */
export const PROPERTIES: readonly string[] = [
  'agreement',
  'deadline',
  'mutual exclusion',
  'no creation',
  'no duplication',
  'reliable delivery',
  'starvation freedom',
  'strong completeness',
  'termination',
  'validity',
];

/** The failures that students classify. */
export const FAILURES: readonly string[] = [
  'bit flip',
  'no bound',
  'power cut',
  'reboot',
  'slow network',
  'stolen key',
  'supervisor',
];

export const FAILURE_MODELS: readonly string[] = [
  'fail-stop',
  'fail-noisy',
  'fail-silent',
  'fail-recovery',
  'fail-arbitrary',
];
