import type { Lab } from '../../course/catalogue.ts';
import { quote } from '../../course/shell-text.ts';
import { nameOfWrongStep, type SavedFailure } from '../../judging/result/failure-record.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { printNote } from './notes.ts';

/** What a name after `--replay` or `--from` stands for. */
export interface NamedFailure {
  readonly saved: SavedFailure | undefined;
  /** The name, if it is a file. */
  readonly file?: string;
  /** The check that can find it, if none is saved. Any check can find a wrong step. */
  readonly check?: string;
  /** The file with that check's failure, if it is of code in another folder. */
  readonly otherFile?: string | undefined;
}

/** Looks up the id of a check, a requirement (`5.4` or `requirement-5-4`), or a file. Throws `UsageError` for any other name. */
export function findNamed(lab: Lab, folder: string, name: string): NamedFailure {
  const memory = new SavedFailures(lab.manifest.id, folder);
  const ids = lab.expected.map(({ id }) => id);
  if (/[\\/]|\.json$/.test(name)) return { saved: memory.find(name), file: name };
  if (memory.has(name)) return { saved: memory.find(name) };
  if (ids.includes(name))
    return {
      saved: undefined,
      check: name,
      otherFile: memory.otherFileOf(name),
    };
  const requirement = lab.requirements.find(({ id }) => name === id || name === nameOfWrongStep(id))?.id;
  const { saved, notes } = memory.read(ids);
  for (const note of notes) printNote(note);
  if (requirement !== undefined)
    return {
      saved:
        saved.find(({ wrongStep }) => wrongStep === requirement) ??
        saved.find(({ failure }) => failure.requirement === requirement),
    };
  const savedNames = saved.map(({ check, wrongStep }) => wrongStep ?? check);
  const range = [lab.requirements[0], lab.requirements.at(-1)].flatMap((one) => one?.id ?? []);
  throw new UsageError(
    [
      `Unknown check or requirement: ${plainText(name)}`,
      `Saved failures: ${savedNames.join(', ') || 'none'}`,
      `Checks: ${ids.join(', ')}`,
      ...(range.length === 0 ? [] : [`Requirements: ${range.join(' to ')}`]),
    ].join('\n'),
  );
}

/** What to type after `--replay` for the failure `name`. One that came from a file keeps its path, because it may not be saved for this folder. */
export function replayArgument(name: string, replayed: NamedFailure | undefined): string {
  if (replayed?.saved === undefined || replayed.file === undefined) return name;
  const { check, wrongStep } = replayed.saved;
  return name === (wrongStep === undefined ? check : nameOfWrongStep(wrongStep))
    ? quote(replayed.file)
    : name;
}
