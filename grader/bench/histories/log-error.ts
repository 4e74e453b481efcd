/** A line of a recorded history is invalid. Lines count from 1. */
export class LogError extends Error {
  override readonly name = 'LogError';
  readonly line: number;

  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
    this.line = line;
  }
}
