/** The remarks above the failure. A plain screen has only those that a student can act on. */
import { wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { fileNotice } from '../../submissions/file-notice.ts';
import { paragraph, type Terminal } from '../../terminal-text.ts';
import { findingsOf, newFailures } from './findings.ts';
import type { Detail } from './overview.ts';
import { detailsOf, formatDeadline } from './score-text.ts';

export interface NoteOptions extends Detail {
  readonly terminal: Terminal;
  readonly isReport?: boolean;
  /** Whether the checks tried other runs than a plain `--check`. */
  readonly hasOtherRuns?: boolean;
}

export function notesOf(result: Result, options: NoteOptions): string {
  const { terminal, verbose, isReplay, isReport, hasOtherRuns } = options;
  const { flags, isSelfStudy, only } = result;
  const hasDetails = (verbose && !isReplay) || isReport;
  // The score of a selection already says that it is not that of the lab.
  const mayMislead = only === undefined || (hasOtherRuns && !isReplay);
  const notes = [
    ...(hasDetails ? detailsOf(result) : []),
    formatFixed(result),
    ...flags.map((flag) => fileNotice(flag, isSelfStudy === true)),
    hasDetails || mayMislead ? formatUnofficial(result) : '',
  ].filter((note) => note !== '');
  const deadline = only === undefined && wasJudged(result) ? formatDeadline(result) : '';
  return [formatNewSeeds(result), ...notes.map((note) => terminal.colour.yellow(note)), deadline]
    .filter((text) => text !== '')
    .map((text) => paragraph(terminal, text, ''))
    .join('\n');
}

/** The good news about saved failures. Beside any other failure it is left out, because that may be the same bug. */
function formatFixed(result: Result): string {
  const { searched = [], unfinished = 0 } = result.extra ?? {};
  const hasFailure =
    result.checks.some(({ verdict }) => verdict === 'fail') ||
    findingsOf(result, undefined).some(({ isWarning }) => !isWarning);
  if (searched.length === 0 || hasFailure) return '';
  const passes =
    searched.length === 1
      ? `saved run of ${searched[0]} passes`
      : `saved runs of ${searched.length} checks pass`;
  return unfinished > 0
    ? `The ${passes}, but a longer search may be unfinished.`
    : `Probably fixed: the ${passes}, and a longer search found nothing.`;
}

function formatUnofficial({ unofficial, isSelfStudy }: Result): string {
  const label = isSelfStudy ? "Not the lab's score" : 'Unofficial score';
  return unofficial.length === 0 ? '' : `${label}: ${unofficial.join('; ')}.`;
}

function formatNewSeeds(result: Result): string {
  const { extra } = result;
  if (extra === undefined || extra.seeds === 0) return '';
  const unfinished = extra.unfinished > 0 ? `, ${formatCount(extra.unfinished, 'check')} unfinished` : '';
  return `${formatCount(extra.seeds, 'new seed')}, for no points: ${formatCount(newFailures(result).length, 'new failure')}${unfinished}.`;
}
