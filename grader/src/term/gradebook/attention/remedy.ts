/** What staff can do about a finding. A value that is left out is asked for. */
export type Remedy =
  /** The grade is right as it is. */
  | { readonly type: 'confirm' }
  /** This submission counts. `commit` is the id of a commit or of a plain folder. */
  | { readonly type: 'choose'; readonly commit: string }
  /** When this submission was made. */
  | { readonly type: 'time'; readonly commit: string; readonly at?: string | undefined }
  /** Adds work to `submissions.csv`: a commit of a clone, or a plain folder if `commit` is empty. */
  | {
      readonly type: 'submission';
      readonly repository: string;
      readonly commit: string;
      readonly at?: string | undefined;
    }
  /** Revokes an adjustment. */
  | { readonly type: 'revoke'; readonly id: string };
