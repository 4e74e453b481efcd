/** Confines all judges that this process starts from now on. No job can leave it out, as it could an option. */

/** Two command lines, each of which goes before `node …`. */
export interface Confinement {
  /** Starts a judge in a network of its own. */
  readonly judge: readonly string[];
  /** Starts a student's process in a jail, in the network of its judge. */
  readonly launcher: readonly string[];
}

let current: Confinement | undefined;

export function confineJudges(confinement: Confinement): void {
  current = confinement;
}

export function currentConfinement(): Confinement | undefined {
  return current;
}
