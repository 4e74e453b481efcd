import { type Grades, givenFinal, type LabAssessment } from '../../course/policy/grades/grades.ts';
import { plainText } from '../../plain-text.ts';
import { currentVerdict, VERDICT_TEXTS } from '../gradebook/gradebook.ts';

export function Passed({ passed }: { readonly passed: boolean | undefined }) {
  if (passed === undefined) return <span class="soft">not final</span>;
  return passed ? <span class="ok verdict">passed</span> : <span class="bad verdict">not passed</span>;
}

export function LabVerdict({ assessment }: { readonly assessment: LabAssessment }) {
  const verdict = currentVerdict(assessment);
  if (verdict === 'passed' && assessment.exemption) return <span class="soft">exempt</span>;
  const style = assessment.passed ? 'ok verdict' : 'bad verdict';
  return (
    <span class={assessment.isOpen ? 'warn' : style}>
      {VERDICT_TEXTS[verdict]}
      {verdict === 'oral-not-passed' && ' (oral exam)'}
    </span>
  );
}

/** Such as `83.50 (B)`. Empty while it is undecided. */
export function formatFinal(grades: Grades): string {
  const { letter } = grades;
  const final = givenFinal(grades);
  if (letter === undefined) return final?.toFixed2() ?? '';
  return plainText(final === undefined ? letter : `${final.toFixed2()} (${letter})`);
}
