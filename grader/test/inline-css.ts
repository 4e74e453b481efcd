import type { Plugin } from 'vitest/config';
import { readMinifiedCss } from '../build/css.ts';

/** Gives tests the same style sheets as the build, because they compare pictures with those that the built tool wrote. */
export const inlineCss: Plugin = {
  name: 'inline-css',
  load: (id) => (id.endsWith('.css?inline') ? readMinifiedCss(id.replace(/\?inline$/, '')) : undefined),
};
