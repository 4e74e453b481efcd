/** What staff can do about a finding. A value that is left out is asked for. `label` replaces the usual text of the button. */
export type Remedy = { readonly label?: string } /** The grade is right as it is. */ & (
  | { readonly type: 'confirm'; readonly finding?: string; readonly remove?: 'yes' }
  /** This submission counts. `commit` is the id of a commit or of a plain folder. */
  | { readonly type: 'choose'; readonly commit: string; readonly remove?: 'yes' }
  /** When this submission was made. */
  | { readonly type: 'time'; readonly commit: string; readonly at?: string | undefined }
  /** Gives the uploads of a lab the times that Moodle's lateness implies. */
  | { readonly type: 'moodle-times' }
  /** Gives an extension to all students who have this later due date in Canvas. */
  | { readonly type: 'canvas-date'; readonly until: string }
  /** Like `confirm`, for all students of the lab who have this finding. */
  | { readonly type: 'confirm-all'; readonly finding: string }
  /** Adds work to `submissions.csv`: a commit of a clone, or a plain folder if `commit` is empty. */
  | {
      readonly type: 'submission';
      readonly repository: string;
      readonly commit: string;
      readonly at?: string | undefined;
    }
  /** Revokes an adjustment. */
  | { readonly type: 'revoke'; readonly id: string }
  /** The name of the repository on GitHub. */
  | { readonly type: 'repository'; readonly repository?: string; readonly remove?: 'yes' }
  /** Grants an extension, corrects the one that lasts until `replaces`, or removes one. */
  | {
      readonly type: 'extension';
      readonly until?: string;
      readonly replaces?: string;
      readonly reason?: string;
      readonly remove?: 'yes';
    }
  | { readonly type: 'exemption'; readonly remove?: 'yes' }
  | { readonly type: 'resit' }
  /** A student or group had another name. Or the rows in question, which `old` names, are about the students in `new`. */
  | { readonly type: 'rename'; readonly old: string; readonly new: string }
  /** These logins, separated by commas, have left the course. */
  | { readonly type: 'left'; readonly login: string }
  /** Changes a login in the roster. */
  | { readonly type: 'login'; readonly old: string; readonly new: string }
  /** Lifts the safety limit of the submission that counts. */
  | { readonly type: 'lift' }
  /** Adds points, as the answer to the regrade request with this number, or to `none`. */
  | { readonly type: 'points'; readonly request?: string; readonly points?: string; readonly reason?: string }
  /** A file that isn't read should not count, or should be read. */
  | { readonly type: 'set-aside' | 'use-file'; readonly file: string }
  /** Grades the work of this student or group, or the whole lab. */
  | { readonly type: 'grade' | 'grade-lab' }
  | { readonly type: 'release' }
  /** The code of these owners, separated by commas, is no concern. */
  | { readonly type: 'dismiss'; readonly pair: string }
  /** Replaces the score of the lab, because of misconduct. */
  | { readonly type: 'misconduct' }
  /** These need GitHub. */
  | { readonly type: 'collect' | 'invite' }
);

/** Adds known work to `submissions.csv`, as a submission of this student or group. */
export function enterWork(repository: string, commit: string, at: string | undefined, label: string): Remedy {
  return { type: 'submission', repository, commit, at, label };
}

/** Asks staff for a folder with a copy of the work. With the time `at` of a submission, the copy takes its place. */
export function enterCopy(label: string, at?: string): Remedy {
  return enterWork('', '', at, label);
}
