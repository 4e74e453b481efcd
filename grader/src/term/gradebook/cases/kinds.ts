/** Each kind of finding, with its traits. `confirmations.csv` stores these names, so they never change. */

interface Traits {
  /** It only informs staff, and has no remedies. */
  readonly isNote?: true;
  /** What ends it without a person. `deadline` does the grading, and the collecting from GitHub. */
  readonly endsBy?: 'date' | 'earlier-lab' | 'grading' | 'collecting';
  /**
   * For a finding about work that may be missing: its category if that work can't improve the score.
   * A `chore` is something that staff still have to repair.
   */
  readonly ifHarmless?: 'note' | 'chore';
  /** It doesn't hold back a score that is released and unchanged, but may still change it. */
  readonly canChangeReleased?: true;
  /** Its own remedies settle it for all labs at once, so staff aren't offered to confirm it in one. */
  readonly isOfAllLabs?: true;
  /** It is about staff's records and not about the work, so it needs attention also while only other sections are due. */
  readonly isAboutRecords?: true;
  /** `collect` lists only what is known before grading. By default, that is each finding but a blocker. */
  readonly known?: 'before-grading' | 'after-grading';
  /** Its text starts with a login or the name of a file or repository, which gets no capital. */
  readonly startsWithName?: true;
  /** How the student can end it herself. Her page then shows its text, so that must not depend on hidden checks. */
  readonly advice?: string;
}

/** Grouped by the folder of their rules. */
export const KINDS = {
  // platforms/github/cases/: Did we collect all work?
  'not-collected': { endsBy: 'collecting' },
  'missing-repository': { ifHarmless: 'chore' },
  unfetchable: { ifHarmless: 'chore', startsWithName: true },
  'second-repository': {
    ifHarmless: 'note',
    advice: 'If it is yours, push it to the repository that we gave you for this lab.',
  },
  'other-branch': { ifHarmless: 'note' },
  'lost-push': { ifHarmless: 'note', advice: 'If you still have it, push it.' },
  'wrong-folder': {
    startsWithName: true,
    advice: 'To submit it, put your files into that folder, and push.',
  },
  invitation: { startsWithName: true, advice: 'Accept the invitation on GitHub, or ask us for a new one.' },
  'late-repository': {},
  'other-file-time': {},
  'unused-row': { canChangeReleased: true },

  // platforms/downloads/cases/: Whose is an upload, when did it come, and is it whole? `unreadable` also covers commits.
  'unassigned-upload': { ifHarmless: 'note' },
  'upload-of-member': { ifHarmless: 'note' },
  'foreign-upload': {},
  'competing-uploads': {},
  'changed-time': {},
  'draft-upload': {},
  unreadable: {},
  'no-upload': {},
  'missing-upload': { ifHarmless: 'note', canChangeReleased: true },
  'missing-extension': { canChangeReleased: true },
  'other-lateness': { canChangeReleased: true },
  'doubtful-status': { canChangeReleased: true },

  // platforms/canvas/course/cases.ts: Does Canvas agree with our records? A later date there is a `missing-extension`.
  'not-in-canvas': {},
  'earlier-date': {},
  'canvas-grade': { canChangeReleased: true },

  // people/: Who is the student?
  'possible-rename': { isOfAllLabs: true, startsWithName: true, isAboutRecords: true },
  'renamed-login': { isOfAllLabs: true, startsWithName: true, isAboutRecords: true },
  'group-changed': {},
  'unknown-section': { startsWithName: true, isAboutRecords: true },

  // versions/: Does the right version count?
  'not-graded': { endsBy: 'grading' },
  'punctual-not-graded': { endsBy: 'grading', known: 'after-grading' },
  'no-time': {},
  'worse-late-version': {},
  'cost-of-staff': { canChangeReleased: true },
  'too-late': { isNote: true },
  'costly-late-submission': { isNote: true },
  'grading-note': { isNote: true },

  // results/: Can we trust its result, and the limit for a safety violation?
  unofficial: {},
  'other-conditions': { endsBy: 'grading' },
  'overlooked-work': {},
  'not-searched': { endsBy: 'grading' },
  'hidden-violation': {},
  'unsafe-pass': {},
  'idle-lift': { startsWithName: true },
  'ignored-points': {},
  'no-verdict': { isNote: true },
  'code-error': { isNote: true },

  // decisions/: Do the staff's decisions fit the facts?
  misconduct: { isAboutRecords: true },
  'double-decision': { canChangeReleased: true, startsWithName: true, isAboutRecords: true },
  'outdated-points': { canChangeReleased: true },
  'distant-extension': { startsWithName: true, isAboutRecords: true },
  'idle-extension': { startsWithName: true, isAboutRecords: true },
  'ignored-attempt': { startsWithName: true, isAboutRecords: true },
  'idle-approval': { startsWithName: true },
  'unapproved-code': {},
  'unread-file': { canChangeReleased: true, isOfAllLabs: true, startsWithName: true, isAboutRecords: true },

  // consequences/: Would the outcome be early or harsh? `undecided-days` is in holds/rules.ts, because it depends on earlier holds.
  'running-attempt': { endsBy: 'date', canChangeReleased: true },
  'changed-score': {},
  'vanished-score': {},
  'failed-by-days': { known: 'after-grading', startsWithName: true },
  'failed-by-closing': { startsWithName: true },
  'undecided-days': { endsBy: 'earlier-lab', known: 'after-grading' },

  // inquiries/: Is there a request or a suspicion?
  'regrade-request': { isAboutRecords: true },
  'identical-code': {},
  'similar-code': {},
} as const satisfies Record<string, Traits>;

export type FindingKind = keyof typeof KINDS;

export function traitsOf(kind: FindingKind): Traits {
  return KINDS[kind];
}
