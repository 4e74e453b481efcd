/** Answers the editor's questions with TypeScript's language service, on files in memory. */
import { describeTypeError, loadParser, withoutConsequences } from 'harness/core';
import type { ts as Ts } from 'ts-morph';
import type { TypeFiles } from '../../exercise.ts';
import type { About, Answer, CodeError, Description, Kind, Place, Question, Questions } from './questions.ts';

/** The folder of the visitor's files. The declarations are outside it, so no name can replace one. */
const LAB = '/lab/';
/** More errors in one file help nobody, and slow the page down. */
const MAX_ERRORS_IN_FILE = 100;
const PREFERENCES: Ts.UserPreferences = { includeCompletionsWithInsertText: true, quotePreference: 'single' };

export class LanguageService {
  readonly #ts: typeof Ts;
  readonly #service: Ts.LanguageService;
  #code: ReadonlyMap<string, string> = new Map();

  constructor({ compilerOptions, files }: TypeFiles) {
    const ts = loadParser();
    const declarations = new Map(files.map(({ path, text }) => [`/${path}`, text]));
    const { options } = ts.convertCompilerOptionsFromJson(compilerOptions, '/');
    const read = (name: string): string | undefined => this.#code.get(name) ?? declarations.get(name);
    this.#ts = ts;
    this.#service = ts.createLanguageService({
      getCompilationSettings: () => options,
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/lib/lib.d.ts',
      getScriptFileNames: () => [...declarations.keys(), ...this.#code.keys()],
      // A version only has to differ whenever the text does.
      getScriptVersion: (name) => read(name) ?? '',
      getScriptSnapshot: (name) => {
        const text = read(name);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      fileExists: (name) => read(name) !== undefined,
      readFile: read,
      useCaseSensitiveFileNames: () => true,
    });
  }

  answer<K extends Kind>({ kind, about, files }: Omit<Question<K>, 'type'>): Answer<K> {
    this.#code = new Map(files.map(({ path, text }) => [LAB + path, text]));
    const answers: { readonly [One in keyof Questions]: (about: About<One>) => Answer<One> } = {
      errors: () => files.flatMap(({ path }) => this.#errorsIn(path)),
      describe: (place) => this.#describe(place),
      suggest: (place) => this.#suggest(place),
      describeSuggestion: (place) => this.#describeSuggestion(place),
    };
    return answers[kind](about);
  }

  #errorsIn(path: string): CodeError[] {
    // Broken syntax causes type errors that would hide it.
    const ofSyntax = this.#service.getSyntacticDiagnostics(LAB + path);
    const found = ofSyntax.length > 0 ? ofSyntax : this.#service.getSemanticDiagnostics(LAB + path);
    const problems = found
      .slice(0, MAX_ERRORS_IN_FILE)
      .map(({ file, start = 0, length = 0, code, messageText }): CodeError => {
        const { line = 0, character = 0 } = file?.getLineAndCharacterOfPosition(start) ?? {};
        const text = this.#ts.flattenDiagnosticMessageText(messageText, '\n').replaceAll(LAB, '');
        return {
          kind: 'types',
          path,
          line: line + 1,
          column: character + 1,
          from: start,
          to: start + length,
          code,
          ...describeTypeError(code, text),
        };
      });
    const kept = new Set(withoutConsequences(problems));
    return problems.filter((problem) => kept.has(problem));
  }

  #describe({ path, position }: Place): Answer<'describe'> {
    const info = this.#service.getQuickInfoAtPosition(LAB + path, position);
    if (info === undefined) return undefined;
    const { start, length } = info.textSpan;
    return { from: start, to: start + length, ...this.#descriptionOf(info) };
  }

  #suggest({ path, position, trigger }: About<'suggest'>): Answer<'suggest'> {
    const found = this.#service.getCompletionsAtPosition(LAB + path, position, {
      ...PREFERENCES,
      ...(trigger && { triggerCharacter: trigger }),
    });
    if (found === undefined) return undefined;
    const entries = found.entries
      // Warnings are words of the file that may not exist here.
      .filter(({ kind }) => kind !== this.#ts.ScriptElementKind.warning)
      .map(({ name, kind, sortText, insertText, replacementSpan }) => ({
        name,
        kind,
        // The compiler puts a `z` before the rank of what is deprecated.
        rank: Number.parseInt(sortText.replace(/^z/, '1'), 10),
        text: insertText ?? name,
        from: replacementSpan?.start,
      }));
    return { from: found.optionalReplacementSpan?.start ?? position, entries };
  }

  #describeSuggestion({ path, position, name }: About<'describeSuggestion'>): Description | undefined {
    const details = this.#service.getCompletionEntryDetails(
      LAB + path,
      position,
      name,
      {},
      undefined,
      PREFERENCES,
      undefined,
    );
    return details && this.#descriptionOf(details);
  }

  #descriptionOf(info: Pick<Ts.QuickInfo, 'displayParts' | 'documentation'>): Description {
    return {
      signature: this.#ts.displayPartsToString(info.displayParts).replaceAll(LAB, ''),
      documentation: this.#ts.displayPartsToString(info.documentation),
    };
  }
}
