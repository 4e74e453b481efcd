import { each, isFields, rename, update } from './fields.ts';
import { upgradeReplay } from './replay.ts';
import { upgradeTrace } from './trace.ts';

/** These only lack optional fields of today's format. */
export const OLD_SCORES = ['lab-scores/3', 'lab-scores/5', 'lab-scores/6', 'lab-scores/8'] as const;

/** Converts the failure of a check from any version. */
export function upgradeFailure(failure: unknown): unknown {
  if (!isFields(failure) || !('story' in failure)) return failure;
  return update(rename(failure, { story: 'counterexample' }), {
    replay: upgradeReplay,
    history: (history) => rename(history, { left: 'omittedCount' }),
    run: (run) => update(rename(run, { wrong: 'firstViolation' }), { trace: upgradeTrace }),
  });
}

function upgradeWithFailure(json: unknown): unknown {
  return isFields(json) && 'failure' in json ? update(json, { failure: upgradeFailure }) : json;
}

/** Version 1 recognized the flags that students may see by these beginnings. */
const FILE_FLAGS = [
  'the lab is there twice',
  'edited a file that is not the student’s, and was taken as handed out',
  'file outside the manifest, not judged',
  'not taken',
  'not all files outside the manifest are named here',
  'it has more than 20000 files: only those of the lab were looked at',
];

/** Converts a result of any version. */
export function upgradeResult(result: unknown): unknown {
  if (!isFields(result)) return result;
  const { flags: stored } = result;
  const flags = Array.isArray(stored) ? stored.filter((flag) => typeof flag === 'string') : [];
  const fileFlags = flags.filter((flag) => FILE_FLAGS.some((start) => flag.startsWith(start)));
  return update(result, {
    submission: (submission) =>
      isFields(submission) && fileFlags.length > 0 ? { flags: fileFlags, ...submission } : submission,
    checks: each((check) => withCause(upgradeWithFailure(check), flags)),
    extra: (extra) => update(extra, { failures: each(upgradeWithFailure) }),
  });
}

/** The reason why a check did not run may name a hidden check. Without the cause, students would see it. */
function withCause(check: unknown, flags: readonly string[]): unknown {
  if (!isFields(check)) return check;
  const { verdict, reason } = check;
  if (verdict !== 'inconclusive' || typeof reason !== 'string') return check;
  return flags.includes(reason) || reason.startsWith('not run') ? { cause: 'not-run', ...check } : check;
}
