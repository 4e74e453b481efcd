import { type Trace, withRecentSlots } from 'harness/trace';
import { messagesIn } from '../../explanation/message-labels.ts';
import { jsonInPage } from './in-page.ts';
import type { PageData } from './page-data.ts';

/** The size of the page of a failure. */
export const MAX_PAGE_BYTES = 3_000_000;

/** In characters. The page shows no more of a sentence. */
const MAX_TEXT = 1000;
const MAX_CALLS = 100;

/** What a page gives up, one after the other, if even its key steps don't fit. */
const REDUCTIONS: readonly ((page: PageData) => PageData)[] = [
  (page) => ({ ...page, prints: page.prints?.slice(-MAX_CALLS) ?? [] }),
  (page) => ({ ...page, recording: undefined }),
  (page) => ({ ...page, states: page.states && { trees: [], nodes: [], steps: {} } }),
  (page) => ({ ...page, files: undefined }),
  (page) => withShortTexts(page),
  ({ trace: _trace, labels: _labels, history: _history, ...page }) => page,
];

/** The data of a page as JSON of at most `maxBytes`. The steps of the run get the room that all else leaves. */
export function jsonWithin(data: PageData, maxBytes: number): string {
  const fits = (json: string): boolean => new TextEncoder().encode(json).length <= maxBytes;
  const all = jsonInPage(data);
  if (fits(all)) return all;
  const { keys, others } = stepsByNeed(data);
  const jsonOf = (page: PageData, count: number): string =>
    jsonInPage(withSteps(page, new Set([...keys, ...others.slice(0, count)])));
  let page = data;
  for (const reduce of REDUCTIONS) if (!fits(jsonOf(page, 0))) page = reduce(page);
  let [low, high] = [0, others.length];
  while (low < high) {
    const count = Math.ceil((low + high) / 2);
    if (fits(jsonOf(page, count))) low = count;
    else high = count - 1;
  }
  return jsonOf(page, low);
}

/** The steps that the explanation names, and the others: first those with recorded code, and of those the nearest to the failure. */
function stepsByNeed({ trace, explanation, wrong, recording }: PageData): {
  readonly keys: ReadonlySet<number>;
  readonly others: readonly number[];
} {
  const drawn =
    explanation?.picture?.rows.toSorted((a, b) => a.rank - b.rank).flatMap(({ steps }) => steps) ?? [];
  const keys = new Set([...drawn, wrong, ...(explanation?.chain ?? [])].flatMap((one) => one?.step ?? []));
  const [moment = trace?.length ?? 0] = keys;
  const recorded = new Set(recording?.calls.map(({ step }) => step));
  const others = (trace?.steps ?? [])
    .map(({ step }) => step)
    .filter((step) => !keys.has(step))
    .sort(
      (a, b) =>
        Number(recorded.has(b)) - Number(recorded.has(a)) || Math.abs(a - moment) - Math.abs(b - moment),
    );
  return { keys, others };
}

function withSteps(page: PageData, kept: ReadonlySet<number>): PageData {
  if (page.trace === undefined) return page;
  const steps = page.trace.steps.filter(({ step }) => kept.has(step));
  const trace: Trace = withRecentSlots({ ...page.trace, steps });
  const messages = new Set(messagesIn(trace).map((message) => JSON.stringify(message)));
  const labels = Object.entries(page.labels ?? {}).filter(([message]) => messages.has(message));
  return { ...page, trace, labels: Object.fromEntries(labels) };
}

function withShortTexts({ explanation, ...page }: PageData): PageData {
  const fewer = {
    ...page,
    explanation: explanation && { ...explanation, calls: explanation.calls.slice(-MAX_CALLS) },
  };
  const shorten = (_key: string, value: unknown): unknown =>
    typeof value === 'string' && value.length > MAX_TEXT ? `${value.slice(0, MAX_TEXT)}…` : value;
  return JSON.parse(JSON.stringify(fewer, shorten)) as PageData;
}
