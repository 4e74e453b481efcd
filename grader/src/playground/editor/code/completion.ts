/** Suggests names while the visitor types, each with its type and documentation. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
  pickedCompletion,
} from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import type { Ask, Place, Suggestion, Trigger } from '../language/questions.ts';
import { descriptionElement } from './tooltip.tsx';

const TRIGGERS: readonly Trigger[] = ['.', "'", '"'];

export function completion(ask: Ask, openPath: () => string): Extension {
  return autocompletion({ override: [(context) => suggest(context, ask, openPath())], icons: false });
}

async function suggest(context: CompletionContext, ask: Ask, path: string): Promise<CompletionResult | null> {
  const { state, pos: position, explicit } = context;
  const trigger = TRIGGERS.find((character) => character === state.sliceDoc(position - 1, position));
  const word = context.matchBefore(/[#$\p{L}_][$\p{L}\d_]*/u);
  if (state.readOnly || (!explicit && trigger === undefined && word === null)) return null;
  const found = await ask('suggest', { path, position, trigger: explicit ? undefined : trigger });
  if (found === undefined) return null;
  return {
    from: found.from,
    options: found.entries.map((entry) => optionOf(entry, { path, position }, ask)),
    validFor: /^[#$\w]*$/,
  };
}

function optionOf(entry: Suggestion, place: Place, ask: Ask): Completion {
  return {
    label: entry.name,
    detail: entry.kind,
    boost: -Math.min(entry.rank, 99),
    apply: (view, option, from, to) =>
      view.dispatch({
        ...insertCompletionText(view.state, entry.text, entry.from ?? from, to),
        annotations: pickedCompletion.of(option),
      }),
    info: async () => {
      if (entry.kind === 'keyword' || entry.kind === 'string') return null;
      const description = await ask('describeSuggestion', { ...place, name: entry.name });
      return description === undefined ? null : descriptionElement(description);
    },
  };
}
