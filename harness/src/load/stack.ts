import { hardenClass } from '../node/harden.ts';

/** The file name of the bundled submission in stack traces. */
export const SUBMISSION_URL = 'submission.js';

/** Precedes the path of a student's file in the bundle and its source map. */
export const SOURCE_PREFIX = 'submission:';

/** A place in the bundled submission, 1-based. `fn` is the function as V8 names it, such as `MonLeaderDetector.suspect`. */
export interface Frame {
  readonly fn: string;
  readonly line: number;
  readonly column: number;
}

const PLACE = `${SUBMISSION_URL.replace('.', '\\.')}:([1-9]\\d{0,6}):([1-9]\\d{0,6})`;
const FRAME = new RegExp(`^\\s*at (?:(?:async )?(?:new )?(.*?) \\()?${PLACE}\\)?$`);
/** Firefox and Safari name no class. In Firefox, `run/<` is an anonymous function in `run`. */
const OTHER_FRAME = new RegExp(`^(?:async\\*)?(?:[^@]*<|(?:[^@]*/)?([^@/]*))@${PLACE}$`);

/**
 * Returns the frames of the submission in a stack trace, innermost first, at most 20. A submission can forge stacks, so a frame is a
 * hint and no proof.
 */
export function submissionFrames(stack: string): Frame[] {
  const frames: Frame[] = [];
  for (const line of stack.split('\n')) {
    const match = FRAME.exec(line) ?? OTHER_FRAME.exec(line);
    if (match === null) continue;
    // esbuild wraps each file in a function named `submission:file.ts`.
    const fn = (match[1] ?? '').replace(/ \[as .*\]$|^(Object\.)?submission:.*/, '').slice(0, 200);
    frames.push({ fn, line: Number(match[2]), column: Number(match[3]) });
    if (frames.length === 20) break;
  }
  return frames;
}

/** The realm's `Error` before SES replaced it. */
const FirstError = Error;

const fullStacks = new WeakMap<object, string>();

/**
 * Hides frames of the harness in stacks, because they would tell the submission which check runs. Call this after locking the realm, so
 * that the submission can't undo it.
 */
export function hideFrames(): void {
  // `Error` would copy each call site.
  FirstError.prepareStackTrace = (error, sites) => {
    const header = formatHeader(error);
    const lines = sites.map((site) => `    at ${String(site)}`);
    fullStacks.set(error, [header, ...lines].join('\n'));
    return [header, ...lines.filter((line) => FRAME.test(line))].join('\n');
  };
  // V8 reads these properties from the first Error class, and classes from before the lock inherit from it.
  for (const name of ['prepareStackTrace', 'stackTraceLimit'])
    Object.defineProperty(FirstError, name, { writable: false, configurable: false });
  hardenClass(FirstError);
}

/** The stack of an error including the frames of the harness, for lab authors. */
export function wholeStack(error: Error): string {
  const { stack = '' } = error;
  return fullStacks.get(error) ?? stack;
}

/** The submission's own `toString` may throw. */
function formatHeader(error: Error): string {
  try {
    return String(error);
  } catch {
    return 'Error';
  }
}
