import { sum } from '../../course/stages.ts';
import type { Result } from '../../judging/result/schema.ts';
import { formatScore } from '../terminal/score-text.ts';
import { formatMessage } from './check-text.ts';
import { countedChecks } from './counted-checks.ts';

/**
 * Formats `result.json` for Classroom 50 (`classroom50/result/v1`). The variables of its runner name the
 * classroom, the assignment and the URLs. Elsewhere they are derived from the repository. `submittedAt` is
 * the committer date.
 */
export function classroom50(
  result: Result,
  variables: NodeJS.ProcessEnv,
  times: { readonly submittedAt: string; readonly gradedAt: string },
): string {
  const { GITHUB_SERVER_URL = '', GITHUB_REPOSITORY = 'local/local', GITHUB_SHA = 'local' } = variables;
  const commit = variables.COMMIT_URL || `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}/commit/${GITHUB_SHA}`;
  const tests = countedChecks(result).map((check) => ({
    'test-name': check.title,
    passed: check.verdict === 'pass' && check.earned === check.points,
    score: check.earned,
    'max-score': check.points,
    id: check.id,
    message: formatMessage(check, result),
  }));
  // The limit is out of all points, and Classroom 50 passes by percentage: 60 of 75 public points would be 80%.
  if (result.limit !== undefined && result.hiddenNotRun > 0)
    tests.push({
      'test-name': "Hidden checks, which don't lift the limit",
      passed: false,
      score: 0,
      'max-score': result.hiddenNotRun,
      id: 'hidden-checks',
      message: formatScore(result),
    });
  return JSON.stringify(
    {
      schema: 'classroom50/result/v1',
      classroom: variables.CLASSROOM || GITHUB_REPOSITORY.split('/')[0],
      assignment: variables.ASSIGNMENT || result.lab.id,
      submission: variables.SUBMISSION_TAG || `submit/${GITHUB_SHA.slice(0, 12)}`,
      commit,
      release: variables.RELEASE_URL || commit,
      review: variables.REVIEW_URL || commit,
      datetime: times.submittedAt,
      graded_at: times.gradedAt,
      score: sum(tests.map(({ score }) => score)),
      'max-score': sum(tests.map((test) => test['max-score'])),
      tests,
    },
    null,
    2,
  );
}
