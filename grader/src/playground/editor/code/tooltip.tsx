/** The contents of the editor's tooltips: a type with its documentation, or an error with its advice. */
import { type JSX, render } from 'preact';
import { Prose } from '../../../feedback/viewer/code/prose.tsx';
import type { CodeError, Description } from '../language/questions.ts';

export function descriptionElement({ signature, documentation }: Description): HTMLElement {
  const paragraphs = documentation.split(/\n\s*\n/).filter((text) => text !== '');
  return elementOf(
    <>
      <pre>{signature}</pre>
      {paragraphs.map((text) => (
        <p>
          <Prose text={text.replaceAll(/\s+/g, ' ')} />
        </p>
      ))}
    </>,
  );
}

export function errorElement({ message, instead }: CodeError): HTMLElement {
  // Further lines are the compiler's details.
  const [first = '', ...details] = message.split('\n');
  return elementOf(
    <>
      <p>
        <Prose text={first} />
      </p>
      {details.length > 0 && <pre>{details.join('\n')}</pre>}
      {instead !== undefined && (
        <p>
          <Prose text={instead} />
        </p>
      )}
    </>,
  );
}

function elementOf(content: JSX.Element): HTMLElement {
  const element = document.createElement('div');
  element.className = 'editor-tip';
  render(content, element);
  return element;
}
