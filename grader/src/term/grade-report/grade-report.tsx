/** The student's page of the report, shortened to a screen or a sheet for an examiner. It has no links or forms. */
import type { JSX } from 'preact';
import { localTime, plainTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { label } from '../../plain-text.ts';
import {
  isAboutCopying,
  isNote,
  listFindings,
  type StudentEntry,
  scoreDetails,
} from '../gradebook/gradebook.ts';
import { lostPoints } from './lost-points.ts';
import { Score } from './score.tsx';
import { slipColumns } from './slip-columns.ts';
import { Standing, type StudentProps } from './standing.tsx';
import { formatSum } from './sum.ts';
import { LabVerdict } from './verdicts.tsx';

const MAX_CAUSES = 3;
/** In characters. */
const MAX_LINE = 200;

export function GradeReport({ book, entry }: StudentProps): JSX.Element {
  const { course, now } = book;
  const sum = formatSum(course, entry.grades.grade);
  const undecided = undecidedOf(entry);
  const days = slipColumns(course, entry.labs);
  return (
    <article class="grades" aria-label="Grade report">
      <p>
        <b>Grade report</b> <span class="soft">as of {localTime(now, course.timeZone)}</span>
      </p>
      <Standing book={book} entry={entry} />
      {sum !== undefined && <p>Lab grade: {sum}</p>}
      {undecided.length > 0 && (
        <div class="undecided">
          <b>Not final</b>
          {undecided.map((line) => (
            <p>{label(line, MAX_LINE)}</p>
          ))}
        </div>
      )}
      <table>
        <thead>
          <tr>
            {['Lab', 'Score', 'Grade', 'Submitted'].map((title) => (
              <th scope="col">{title}</th>
            ))}
            {days.map(({ title }) => (
              <th scope="col" class="n">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        {entry.labs.map((one) => {
          const { assessment, score } = one;
          const { extension } = assessment.dueDates;
          const lost = lostPoints(course, one, MAX_CAUSES);
          return (
            <tbody>
              <tr>
                <th scope="row">{labName(assessment.lab)}</th>
                <td>
                  <Score score={score} />
                </td>
                <td>
                  <LabVerdict assessment={assessment} />
                </td>
                <td>
                  {assessment.counted.because === 'no-time'
                    ? 'unknown time'
                    : scoreDetails(course, assessment).submitted}
                  {extension !== undefined && <div>extension until {plainTime(extension.until)}</div>}
                </td>
                {days.map(({ cell }) => (
                  <td class="n">{cell(one)}</td>
                ))}
              </tr>
              {lost.length > 0 && (
                <tr class="lost">
                  <td />
                  <td colSpan={3 + days.length}>
                    {lost.map((line) => (
                      <div>{label(line, MAX_LINE)}</div>
                    ))}
                  </td>
                </tr>
              )}
            </tbody>
          );
        })}
      </table>
    </article>
  );
}

/** A sheet lies on the examiner's table, so it doesn't say whose code is alike. */
function undecidedOf({ labs, ruleEffects }: StudentEntry): string[] {
  const lines = listFindings(labs)
    .filter((finding) => !isNote(finding))
    .map((finding) => {
      const text = isAboutCopying(finding) ? `another submission has ${finding.category} code` : finding.text;
      return `${finding.labs.map(labName).join(', ')}: ${text}`;
    });
  const awaited = labs.filter((one) => one.awaited).map(({ work }) => labName(work.lab));
  if (awaited.length > 0) lines.push(`${awaited.join(', ')}: more work may still be collected`);
  return [...new Set(lines), ...ruleEffects.map((effect) => `If staff accept the edited rules: ${effect}`)];
}
