import { randomUUID } from 'node:crypto';
import type { OwnerWork } from '../../gradebook/book.ts';
import type { CheckResult } from '../../judging/schema.ts';

/** Records an adjustment of points, which also answers a regrade request. */
export function AnswerForm({
  work: { lab, owner },
  check,
}: {
  readonly work: Pick<OwnerWork, 'lab' | 'owner'>;
  readonly check?: CheckResult;
}) {
  return (
    <form class="answer" method="post" action="../adjust">
      <input type="hidden" name="form" value={randomUUID()} />
      <input type="hidden" name="lab" value={lab} />
      <input type="hidden" name="owner" value={owner} />
      {check === undefined ? null : <input type="hidden" name="check" value={check.id} />}
      <label>
        Points
        <input type="number" name="points" required step="any" min="-100" max="100" placeholder="+0" />
      </label>
      <label class="comment">
        Comment
        <input name="comment" required maxLength={500} autocomplete="off" />
      </label>
      <button type="submit">Record</button>
    </form>
  );
}
