/** A tab for each file. It shows whether the file is given, or has errors. Arrow keys choose one. */
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { formatCount } from '../../plain-text.ts';

/** The id of the element that shows the open file. */
export const PANEL_ID = 'editor-panel';

export interface Tab {
  readonly path: string;
  readonly isGiven: boolean;
  readonly errorCount: number;
}

interface TabsProps {
  readonly tabs: readonly Tab[];
  readonly openPath: string;
  readonly onOpen: (path: string) => void;
}

export function Tabs({ tabs, openPath, onOpen }: TabsProps): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const index = tabs.findIndex(({ path }) => path === openPath);
  useEffect(() => {
    const [all, open] = [list.current, list.current?.children[index]];
    // `scrollIntoView` would also scroll the page.
    if (all && open instanceof HTMLElement)
      all.scrollTop = open.offsetTop - (all.clientHeight - open.offsetHeight) / 2;
  }, [index]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    const next = (target + tabs.length) % tabs.length;
    onOpen(tabs[next]?.path ?? openPath);
    list.current?.querySelectorAll('button')[next]?.focus();
  };
  return (
    <div ref={list} class="editor-tabs" role="tablist" aria-label="Files" onKeyDown={onKeyDown}>
      {tabs.map(({ path, isGiven, errorCount }) => (
        <button
          key={path}
          type="button"
          role="tab"
          aria-selected={path === openPath}
          aria-controls={PANEL_ID}
          class={errorCount > 0 ? 'has-errors' : undefined}
          title={errorCount > 0 ? formatCount(errorCount, 'error') : undefined}
          tabIndex={path === openPath ? 0 : -1}
          onClick={() => onOpen(path)}
        >
          {path}
          {isGiven && <small> given</small>}
        </button>
      ))}
    </div>
  );
}
