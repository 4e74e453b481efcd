import { formatCount, plainText } from '../../plain-text.ts';
import { type Graded, liftCommand, type OwnerEntry } from '../gradebook/gradebook.ts';
import { WorkForm } from './forms/answer-form.tsx';
import { WorkTarget } from './forms/target.tsx';
import type { View } from './frame/site-view.tsx';

export interface LimitProps {
  readonly view: View;
  readonly owner: OwnerEntry;
  readonly graded: Graded;
}

/** Why a result is limited, for whom staff have lifted the limit, and a form to lift it. */
export function LimitCard({ view, owner: { work, labs }, graded }: LimitProps) {
  const limits = labs.flatMap((one) => (one.graded === graded ? (one.assessment.limit ?? []) : []));
  const [limit] = limits;
  const lifts = limits.flatMap(({ liftedBy }) => liftedBy ?? []);
  const isCostly = limits.some((one) => one.isCostly);
  if (limit === undefined || (!isCostly && lifts.length === 0)) return null;
  return (
    <section class="failure">
      <header class="why">
        <h3>
          {formatCount(limit.pointsBefore, 'point')}, limited to {limit.points}
          {isCostly ? ' until this is fixed' : ', but staff lifted the limit'}
        </h3>
        <p>
          {plainText(limit.text)} · <a href={`#${limit.check}`}>see the run</a>
        </p>
        {lifts.map(({ login, by, reason }) => (
          <p class="notice">{plainText(`Lifted for ${login} by ${by}: ${reason}`)}</p>
        ))}
        {isCostly && <p class="soft">Added points don’t raise the score above the limit.</p>}
        {isCostly && !view.isServed && <pre>{liftCommand(work.owner, work.lab)}</pre>}
      </header>
      {isCostly && view.isServed && (
        <WorkForm view={view} action="lift" work={work}>
          <input type="hidden" name="commit" value={graded.grading.commit ?? graded.key} />
          <label class="comment">
            Reason
            <input name="comment" required maxLength={500} autocomplete="off" />
          </label>
          <button type="submit">
            <WorkTarget work={work} />
            Lift the limit
          </button>
        </WorkForm>
      )}
    </section>
  );
}
