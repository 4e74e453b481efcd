import type { SourceFile } from 'harness/runtime';
import type { CheckResult } from '../../judging/result/schema.ts';
import type { Authorship } from './authorship.ts';
import { factsOf } from './function-facts.ts';
import type { OralLab, OralQuestions } from './lab-questions.ts';
import type { Question, Snippet } from './question.ts';
import { askNextEvent, askWhatIf, runScenarios, type ScenarioRun } from './run-questions.ts';
import type { FunctionPlace, Runs } from './runs.ts';
import { SeededRandom } from './seeded-random.ts';

/** What questions can be about. */
export interface Material {
  readonly login: string;
  /** The other members of the group. */
  readonly partners: readonly { readonly login: string; readonly name: string }[];
  readonly files: readonly SourceFile[];
  /** Files that students don't change. There are no questions about them. */
  readonly given: readonly SourceFile[];
  readonly outline: readonly FunctionPlace[];
  readonly authorship: Authorship | undefined;
  readonly oral: OralLab | undefined;
  /** Or why the code can't run. */
  readonly runs: Runs | string;
  /** Without hidden checks that are still secret. */
  readonly checks: readonly CheckResult[];
}

/** An oral exam takes ten minutes. */
const QUESTIONS = 6;
/** There are no questions about shorter functions. */
const MIN_FUNCTION_LINES = 4;
/** A function belongs to a student who wrote at least this share of its lines. */
const MIN_SHARE = 0.6;
/** Longer functions are cut, and chosen only if there are no others. */
const MAX_SNIPPET_LINES = 26;
/** Lines before and after the one that a question is about. */
const CONTEXT_LINES = 5;

interface DrawnQuestions {
  readonly questions: readonly Question[];
  /** Why some questions are missing. */
  readonly missing: readonly string[];
}

/** Draws six questions, or fewer if the lab has no questions of its own. The same seed gives the same questions. */
export async function drawQuestions(material: Material, seed: number): Promise<DrawnQuestions> {
  const random = new SeededRandom(seed);
  const { oral, runs } = material;
  const files = [...material.files, ...material.given];
  const ofLab = oral?.questions;
  const functions = functionsOf(material);
  const own = functions.filter(({ share }) => share >= MIN_SHARE);
  const partlyOwn = functions.filter(({ share }) => share > 0);
  const candidates = [own.filter(isShort), own, partlyOwn, functions].find((found) => found.length > 0) ?? [];
  const ownFunction = random.pick(weightedByLength(candidates));
  const ofPartners = functions.filter((one) => one !== ownFunction && (one.partner?.share ?? 0) >= MIN_SHARE);
  const partnerFunction = random.pick(
    weightedByLength(ofPartners.some(isShort) ? ofPartners.filter(isShort) : ofPartners),
  );
  const failure = explainFailure(material, random);
  const missing: string[] = [];
  let completed: readonly ScenarioRun[] = [];
  let whatIf: Question | undefined;
  if (ofLab !== undefined && typeof runs !== 'string') {
    const scenarios = await runScenarios(ofLab.scenarios, runs, random);
    ({ completed } = scenarios);
    missing.push(...scenarios.missing);
    if (failure === undefined) {
      // Prefer another run than that of the next event.
      const others = [...completed.slice(1), ...completed.slice(0, 1)];
      const drawn = await askWhatIf(others, ofLab.quorum, ofLab.outcome, runs, random);
      if (typeof drawn === 'string') missing.push(drawn);
      else whatIf = drawn;
    }
  }
  const facts = ({ place }: Candidate) => factsOf(place, files, completed);
  const rules = random
    .shuffle(ofLab?.rules ?? [])
    .map((rule) => ({ rule, question: explainRule(rule, material, random) }));
  // Prefer code that no other question shows.
  const shown = [ownFunction, partnerFunction].map((one) => one?.place.name);
  const aboutRules = rules
    .flatMap(({ question }) => question ?? [])
    .sort((a, b) => Number(shown.includes(a.snippet?.fn)) - Number(shown.includes(b.snippet?.fn)));
  const theory = random.shuffle(ofLab?.theory ?? []).map(explainTheory);
  const first = [
    ownFunction && explainOwn(ownFunction, material.authorship !== undefined, facts(ownFunction)),
    partnerFunction && explainPartners(partnerFunction, facts(partnerFunction)),
    askNextEvent(completed, random),
    failure ?? whatIf,
    aboutRules[0],
    theory[0],
  ].filter((question) => question !== undefined);
  // These replace missing questions, for example of students without a partner.
  const others = [
    ...aboutRules.slice(1),
    ...theory.slice(1),
    ...random
      .shuffle(functions.filter((one) => one !== ownFunction && one !== partnerFunction))
      .map((one) => explainOwn(one, false, facts(one))),
    ...rules.flatMap(({ rule, question }) => (question === undefined ? [writeRule(rule)] : [])),
  ];
  return { questions: [...first, ...others].slice(0, QUESTIONS), missing };
}

/** A function that a question can be about. */
interface Candidate {
  readonly place: FunctionPlace;
  readonly snippet: Snippet;
  /** The student's share of its lines. */
  readonly share: number;
  /** The partner who wrote most of it. */
  readonly partner: { readonly name: string; readonly share: number } | undefined;
}

function isShort({ place }: Candidate): boolean {
  return place.endLine - place.line < MAX_SNIPPET_LINES;
}

/** Repeats each function once per line, because longer functions make better questions. */
function weightedByLength(candidates: readonly Candidate[]): readonly Candidate[] {
  return candidates.flatMap((one) =>
    Array.from({ length: one.place.endLine - one.place.line + 1 }, () => one),
  );
}

function functionsOf({ files, outline, authorship, login, partners }: Material): Candidate[] {
  return outline.flatMap((place): Candidate[] => {
    const text = files.find(({ path }) => path === place.path)?.text;
    const isClass = outline.some(
      (other) =>
        other !== place &&
        other.path === place.path &&
        other.line > place.line &&
        other.endLine < place.endLine &&
        other.name.startsWith(`${place.name}.`),
    );
    if (text === undefined || isClass || place.endLine - place.line + 1 < MIN_FUNCTION_LINES) return [];
    const notes = authorship?.lines.get(place.path)?.slice(place.line - 1, place.endLine);
    const written = notes?.filter(({ isStarterCode }) => !isStarterCode) ?? [];
    if (notes !== undefined && written.length < 2) return [];
    const shareOf = (author: string) =>
      notes === undefined ? 1 : written.filter((note) => note.login === author).length / written.length;
    const partner = partners
      .map((one) => ({ name: one.name, share: notes === undefined ? 0 : shareOf(one.login) }))
      .reduce<Candidate['partner']>((most, one) => (one.share > (most?.share ?? 0) ? one : most), undefined);
    return [{ place, snippet: snippetOf(place, text), share: shareOf(login), partner }];
  });
}

function snippetOf(place: FunctionPlace, text: string, marked?: number): Snippet {
  const [first, last] =
    marked === undefined
      ? [place.line, place.line + MAX_SNIPPET_LINES - 1]
      : [marked - CONTEXT_LINES, marked + CONTEXT_LINES];
  const [line, endLine] = [Math.max(place.line, first), Math.min(place.endLine, last)];
  const lines = linesOf(text).slice(line - 1, endLine);
  return {
    path: place.path,
    line,
    endLine,
    fn: place.name,
    text: lines.join('\n'),
    marked,
    isCut: marked === undefined && endLine < place.endLine,
  };
}

function linesOf(text: string): string[] {
  return text.replace(/\r\n?/g, '\n').split('\n');
}

function explainOwn(one: Candidate, isAuthorKnown: boolean, facts: readonly string[]): Question {
  const author = isAuthorKnown && one.share >= MIN_SHARE ? 'you wrote' : 'your group wrote';
  return {
    kind: 'own-function',
    question: `Explain ${one.place.name}, which ${author}.`,
    good: [
      'What it changes and sends, when it does nothing, and what would go wrong without each condition.',
      ...facts,
    ],
    snippet: one.snippet,
  };
}

function explainPartners(one: Candidate, facts: readonly string[]): Question {
  return {
    kind: 'partner-function',
    question: `Explain ${one.place.name}, which ${one.partner?.name ?? 'your partner'} wrote.`,
    good: ['What it does, and how the student’s own code depends on it.', ...facts],
    snippet: one.snippet,
  };
}

/** Finds the lines that implement a rule: in the first of its functions that has any, or else in a function that one calls. */
export function linesImplementing(
  { functions, calls, line: pattern }: Pick<OralQuestions['rules'][number], 'functions' | 'calls' | 'line'>,
  { outline, files, authorship }: Pick<Material, 'outline' | 'files' | 'authorship'>,
): readonly { readonly place: FunctionPlace; readonly text: string; readonly number: number }[] {
  const rule = new RegExp(pattern);
  const textOf = (path: string) => files.find((file) => file.path === path)?.text ?? '';
  const bodyOf = ({ path, line, endLine }: FunctionPlace) =>
    linesOf(textOf(path)).slice(line, endLine).map(withoutComment);
  const matchesIn = (place: FunctionPlace) => {
    const notes = authorship?.lines.get(place.path);
    return bodyOf(place).flatMap((code, i) => {
      const number = place.line + 1 + i;
      return rule.test(code) && notes?.[number - 1]?.isStarterCode !== true
        ? [{ place, text: textOf(place.path), number }]
        : [];
    });
  };
  const places = functions.flatMap((name) => outline.filter((one) => one.name === name));
  const called = calls
    ? places.flatMap((place) => {
        const names = new Set(bodyOf(place).flatMap((code) => code.match(/[\w$]+(?=\()/g) ?? []));
        return outline.filter(
          (one) =>
            one.path === place.path && !places.includes(one) && names.has(one.name.split('.').at(-1) ?? ''),
        );
      })
    : [];
  for (const place of [...places, ...called]) {
    const matches = matchesIn(place);
    if (matches.length > 0) return matches;
  }
  return [];
}

function withoutComment(line: string): string {
  return /^\s*(\*|\/\*)/.test(line) ? '' : line.replace(/\/\/.*$/, '');
}

function explainRule(
  rule: OralQuestions['rules'][number],
  material: Material,
  random: SeededRandom,
): Question | undefined {
  const match = random.pick(linesImplementing(rule, material));
  if (match === undefined) return undefined;
  const { place, text, number } = match;
  return {
    kind: 'rule',
    question: `Which rule of the algorithm does line ${number} of ${place.path} implement? What could happen without it?`,
    good: rule.good,
    snippet: snippetOf(place, text, number),
  };
}

/** Asks about a rule if no line was found that implements it. */
function writeRule({ otherwise, good }: OralQuestions['rules'][number]): Question {
  return {
    kind: 'would-write',
    question: `${otherwise} Show where your code ensures this, or explain what you would write.`,
    good,
  };
}

function explainFailure({ checks }: Material, random: SeededRandom): Question | undefined {
  const failed = random.pick(
    checks.filter(
      ({ verdict, failure }) =>
        verdict === 'fail' && failure?.run?.firstViolation !== undefined && failure.run.trace !== undefined,
    ),
  );
  const { firstViolation, trace } = failed?.failure?.run ?? {};
  if (failed === undefined || firstViolation === undefined || trace === undefined) return undefined;
  const { step, node, text, places } = firstViolation;
  const [place] = places;
  return {
    kind: 'failed-check',
    question: `Your submission fails the check “${failed.title}”. Which step of this run is the first wrong one, and what should have happened?`,
    good: [
      `Step ${step}: node ${node} ${text}.`,
      ...(place === undefined ? [] : [`Where: ${place.fn}, ${place.path}:${place.line}.`]),
      ...(failed.hint === '' ? [] : [`Hint of the check: ${failed.hint}`]),
    ],
    run: {
      scenario: failed.id,
      setting: 'The smallest run that fails this check.',
      until: undefined,
      trace,
      change: {},
    },
  };
}

function explainTheory({ question, good, source }: OralQuestions['theory'][number]): Question {
  return { kind: 'theory', question, good: [...good, `See ${source}.`] };
}
