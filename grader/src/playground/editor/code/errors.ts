/** Underlines the compiler's errors in a file. */
import { type Diagnostic, forEachDiagnostic, setDiagnostics } from '@codemirror/lint';
import type { EditorState, TransactionSpec } from '@codemirror/state';
import type { CodeError } from '../language/questions.ts';
import { errorElement } from './tooltip.tsx';

/** Changes nothing if the file shows these errors already, because new ones close the tooltip that the visitor reads. */
export function withErrors(state: EditorState, errors: readonly CodeError[]): TransactionSpec {
  const shown: string[] = [];
  forEachDiagnostic(state, ({ message }, from, to) => shown.push(`${from} ${to} ${message}`));
  const wanted = errors.map(({ from, to, message }) => `${from} ${to} ${message}`);
  if (shown.sort().join() === wanted.sort().join()) return {};
  return setDiagnostics(state, errors.map(diagnosticOf));
}

function diagnosticOf(error: CodeError): Diagnostic {
  const { from, to, message } = error;
  return { from, to, message, severity: 'error', renderMessage: () => errorElement(error) };
}
