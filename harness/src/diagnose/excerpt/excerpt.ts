/** Puts an excerpt together: one place, and a second one for the write behind a wrong value. */
import type { RecordedRun } from '../graph/record.ts';
import type { Site } from '../sites.ts';
import { atLine, type Focus } from './focus.ts';
import { originOf } from './origin.ts';
import { type Quote, Quoter } from './quote.ts';
import type { Words } from './words.ts';

type Line = Pick<Site, 'path' | 'line'>;

/** A small change to the line `repaired` makes the run pass. That is better evidence than `focus`, so the excerpt always has this line. */
export function excerptOf(
  focus: Focus | undefined,
  repaired: Line | undefined,
  run: RecordedRun,
  words: Words,
): readonly Quote[] {
  const quoter = new Quoter(run, words);
  const quotesAt = (one: Focus | undefined): readonly Quote[] => {
    if (one === undefined) return [];
    const origin = originOf(one, run);
    const alone = [quoter.first(one, 'alone')];
    if (origin === undefined) return alone;
    if (origin.at.call.step === one.at.call.step && hasLine(alone, origin.at.site)) return alone;
    return [quoter.first(one, 'withSecond'), quoter.second(origin)];
  };
  const quotes = quotesAt(focus);
  if (repaired === undefined || hasLine(quotes, repaired)) return quotes;
  return quotesAt(atLine(repaired, focus, run) ?? focus);
}

function hasLine(quotes: readonly Quote[], { path, line }: Line): boolean {
  return quotes.some(({ link }) => link.lines.some((one) => one.path === path && one.line === line));
}
