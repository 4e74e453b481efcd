/** Finds the type errors of a check with the compiler that the editor uses. A browser has no native `tsc`. */
import { isCode, NotExamined } from 'harness/core';
import type { TypeCheck } from '../../judging/load/warnings.ts';
import { LanguageService } from '../editor/language/service.ts';
import type { TypeFiles } from '../exercise.ts';

export function typeCheckWith(types: TypeFiles): TypeCheck {
  // Kept, so that only the first check parses the standard library.
  let service: LanguageService | undefined;
  return async (files, { only }) => {
    service ??= new LanguageService(types);
    try {
      return service
        .answer({ kind: 'errors', about: undefined, files: files.filter(isCode) })
        .filter(({ path }) => only.has(path))
        .map(({ from: _from, to: _to, ...problem }) => problem);
    } catch (error) {
      // Deeply nested code overflows the compiler's stack, and leaves it in an unknown state.
      service = undefined;
      throw new NotExamined(`The type checker failed (${String(error)}).`);
    }
  };
}
