/** Links to lines of code, for a page that has an editor of its own. */
import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';

/** Shows a line in the page's editor. Pages without an editor provide none. */
export const OpenLine = /* @__PURE__ */ createContext<((path: string, line: number) => void) | undefined>(
  undefined,
);

interface LineLinkProps {
  readonly path: string;
  readonly line: number;
  readonly children: ComponentChildren;
}

/** Without an editor, it is only its content. */
export function LineLink({ path, line, children }: LineLinkProps): ComponentChildren {
  const open = useContext(OpenLine);
  return open === undefined ? (
    children
  ) : (
    <button type="button" class="link line-link" title="Go to this line" onClick={() => open(path, line)}>
      {children}
    </button>
  );
}
