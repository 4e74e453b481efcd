import type { SearchReport } from 'harness/trace';
import { formatCount } from '../../../plain-text.ts';

/** What a search for a violation did. `isStopped`: a person stopped it. */
export function formatSearch(report: SearchReport, isStopped: boolean): string {
  const { ended, states, steps } = report;
  const searched = `${formatCount(states, 'state')} searched`;
  if (ended === 'found')
    return `Found the nearest violation, ${formatCount(steps, 'step')} later (${searched}).`;
  const limits = `with ${formatLimit(report.maxTimers, 'timer')} and ${formatLimit(report.maxCrashes, 'crash', 'crashes')}`;
  if (ended === 'exhausted')
    return `Found no violation from here ${limits} (${searched}). The search can’t see state in closures.`;
  const within = `violation within ${formatCount(steps, 'step')} from here, ${limits} (${searched}).`;
  if (ended === 'limit') return `No ${within} There are more states than the limit.`;
  return isStopped ? `No ${within}` : `Searching: no ${within}`;
}

function formatLimit(max: number | undefined, noun: string, plural = `${noun}s`): string {
  if (max === undefined) return `any number of ${plural}`;
  return max === 0 ? `no ${plural}` : `at most ${formatCount(max, noun, plural)}`;
}
