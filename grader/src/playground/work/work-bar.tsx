/** The bar below the editor, which says where the visitor's work is. */
import type { JSX } from 'preact';
import type { TabWork } from './tab-work.ts';

export function WorkBar({ work }: { readonly work: TabWork }): JSX.Element {
  return (
    <div class="work-bar">{work.problem === undefined ? 'Saved in this browser only' : 'Not saved'}</div>
  );
}
