/** Sources import a style sheet as a string: `import STYLE from './page.css?inline'`. */
import { readFile } from 'node:fs/promises';
import { type Plugin, transform } from 'esbuild';

/**
 * Reads a style sheet, and removes its comments and white space. Values stay as written, so that the labs' pictures, which
 * contain the result, depend little on the version of esbuild.
 */
export async function readMinifiedCss(path: string): Promise<string> {
  const { code } = await transform(await readFile(path, 'utf8'), {
    loader: 'css',
    sourcefile: path,
    minifyWhitespace: true,
    charset: 'utf8',
  });
  return code.trimEnd();
}

export const inlineCss: Plugin = {
  name: 'inline-css',
  setup({ onLoad }) {
    onLoad({ filter: /\.css$/ }, async ({ path }) => ({
      contents: await readMinifiedCss(path),
      loader: 'text',
    }));
  },
};
