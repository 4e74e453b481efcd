import { sha256 } from '../../../../files/hash.ts';
import { parseLocalTime } from '../../../../files/times.ts';
import type { Book } from '../../book/book.ts';
import { commitOf, type Dispute } from '../../book/disputes.ts';
import type { DecidedRow } from '../../tables/decided.ts';
import { decisionOf } from '../../tables/decided.ts';
import { folderKey } from '../../tables/submissions.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';

/** Offers to keep the decision that counts, or to follow the other one. */
export function disputed(book: Book, { row, other }: Dispute): Found {
  const entered = (one: DecidedRow): string =>
    `${one.added?.by ?? 'staff'} entered ${describeRow(one)} (${one.source})`;
  const text = `${entered(row)}, but ${'change' in other ? `${other.by} removed that decision` : entered(other)}`;
  const ids = [row, other].map((one) =>
    'change' in one ? one.id : (one.added?.id ?? sha256(decisionOf(one)).slice(0, 12)),
  );
  const remedies: Remedy[] = [
    ...('change' in other || other.table === 'extensions.csv'
      ? remediesFor(book, row, 'yes')
      : remediesFor(book, other)),
    { type: 'confirm', label: `Keep ${describeRow(row)}` },
  ];
  return { kind: 'double-decision', subject: ids.sort().join(' '), text, remedies };
}

/** Enters a row again, or removes it. */
function remediesFor({ course }: Book, one: DecidedRow, remove?: 'yes'): Remedy[] {
  const { until = '', commit = '', repository = '', anomaly = '', submittedat: at } = one.row;
  const common = { label: `${remove ? 'Remove' : 'Use'} ${describeRow(one)}`, ...(remove && { remove }) };
  const chosen = commitOf(one);
  if (one.table === 'confirmations.csv' && remove) return [{ ...common, type: 'confirm', finding: anomaly }];
  if (chosen) return [{ ...common, type: 'choose', commit: chosen }];
  if (one.table === 'extensions.csv')
    return [{ ...common, type: 'extension', until: parseLocalTime(until, course.timeZone).value ?? until }];
  if (one.table === 'exemptions.csv') return [{ ...common, type: 'exemption' }];
  if (one.table === 'repositories.csv') return [{ ...common, type: 'repository', repository }];
  return remove ? [] : [{ ...common, type: 'time', commit: commit || folderKey(repository), at }];
}

function describeRow(one: DecidedRow): string {
  const { until, submittedat, repository, anomaly } = one.row;
  const commit = commitOf(one);
  if (commit) return `the choice of ${commit.slice(0, 7)}`;
  if (one.table === 'extensions.csv') return `the extension until ${until?.replace('T', ' ')}`;
  if (one.table === 'submissions.csv') return `the submission time ${submittedat || 'unknown'}`;
  if (one.table === 'repositories.csv') return `the repository ${repository}`;
  return one.table === 'exemptions.csv' ? 'the exemption' : `the confirmation of ${anomaly}`;
}
