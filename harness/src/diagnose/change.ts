/** A change to the student's code, and how it is put into a bundle. */
import type { AnyNode } from 'acorn';
import type { Insertion } from './records.ts';
import type { Site, Sites } from './sites.ts';

export interface Edit {
  readonly site: Site;
  /** Only statements have code before and after them. */
  readonly where: 'instead' | 'before' | 'after';
  readonly code: string;
}

/** An experiment with the student's code. */
export interface Change extends Edit {
  /** Continues "the run passes". */
  readonly how: string;
  /** How likely it undoes a mistake, relative to 1 for removing a statement. With 0, it is not worth trying as a repair. */
  readonly odds: number;
  readonly also?: Edit;
  /** Set if an exam may show the change in the student's own line. */
  readonly rewrite?: Rewrite | undefined;
}

/** A change as a person would type it: `text` replaces a part of the site. Without a text, that part replaces the whole site. */
export interface Rewrite {
  readonly kind:
    | 'operator'
    | 'side'
    | 'count'
    | 'method'
    | 'argument'
    | 'boolean'
    | 'name'
    | 'guard'
    | 'removal';
  readonly part: Pick<AnyNode, 'start' | 'end'>;
  readonly text?: string;
}

/** An edit that is in effect if the expression `test` is true. */
type Switch = Edit & { readonly test: string };

export function editsOf(change: Change): readonly Edit[] {
  return change.also === undefined ? [change] : [change, change.also];
}

/** One bundle with all changes. The field `change` of its counter has the index of the one that is in effect. */
export function withSwitches(sites: Sites, changes: readonly Change[]): string {
  const edits = new Map<Site, Switch[]>();
  for (const [index, change] of changes.entries()) {
    for (const edit of editsOf(change)) {
      if (!edits.has(edit.site)) edits.set(edit.site, []);
      edits.get(edit.site)?.push({ ...edit, test: `${sites.counter}.change===${index}` });
    }
  }
  return sites.wrapped((site) => {
    const here = edits.get(site);
    return here && textsAround(site, here);
  });
}

/** Puts a change in effect for good. The old code stays, so insertions for other sites can be added. */
export function insertionsOf(sites: Sites, change: Change): Insertion[] {
  return editsOf(change).flatMap((edit) =>
    sites.insertions([edit.site], (site) => textsAround(site, [{ ...edit, test: 'true' }])),
  );
}

function textsAround(site: Site, here: readonly Switch[]): readonly [string, string] {
  if (!site.isStatement) return [`(${here.map(({ test, code }) => `${test}?(${code}):`).join('')}`, ')'];
  const branches = (wanted: Edit['where'], end = ''): string =>
    here.map(({ where, test, code }) => (where === wanted ? `if(${test}){${code}}${end}` : '')).join('');
  return [branches('before') + branches('instead', 'else '), branches('after')];
}
