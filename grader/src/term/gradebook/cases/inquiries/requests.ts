import { forStudent } from '../../../../judging/result/audience.ts';
import { placeOf } from '../../../../judging/result/failure-text.ts';
import { answersTo, requestsOf } from '../../facts/book/answers.ts';
import type { Book } from '../../facts/book/book.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';

/** Regrade requests that have no answer or were reopened after it, with the check and the place in the code. */
export function openRequests({ work, graded }: StudentLab, book: Book): Found[] {
  const open = requestsOf(book, work).filter((one) => answersTo(book, work, one).length === 0);
  return open.map((request) => {
    const { by, check: named, reason, url, reopenedAfter = [] } = request;
    // Students see other ids for hidden checks.
    const index =
      graded && forStudent(graded.result).checks.findIndex(({ id, title }) => [id, title].includes(named));
    const check = graded?.result.checks[index ?? -1];
    const place = check?.failure && placeOf(check.failure);
    const where = place === undefined ? '' : ` (${place.path}:${place.line})`;
    const isReopened = reopenedAfter.length > 0;
    return {
      kind: 'regrade-request',
      subject: [url, ...reopenedAfter].join(' '),
      text: `${isReopened ? 'reopened ' : ''}regrade request of ${by} for “${check?.title ?? named}”${where}: ${reason} ${url}`,
      remedies: remediesFor(String(request.issue), isReopened),
      request: { ...request, result: check },
    };
  });
}

function remediesFor(request: string, isReopened: boolean): Remedy[] {
  if (!isReopened) return [{ type: 'points', request, label: 'Answer the request with added points, or 0' }];
  return [
    { type: 'points', request, label: 'Answer again with further points, or 0' },
    {
      type: 'points',
      request,
      points: '0',
      reason: 'The earlier answer stands',
      label: 'Keep the earlier answer',
    },
  ];
}
