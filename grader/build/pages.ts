import { type BuiltFile, bundle, contentsOf } from './bundle.ts';
import { noticesOf } from './notices.ts';

export function buildPages(): Promise<BuiltFile[]> {
  return Promise.all([
    buildScript('picture.html', 'grader/src/feedback/viewer/failure-page/browser/main.tsx').then(asPage),
    buildScript('stepper.html', 'grader/src/feedback/viewer/stepper/browser/main.tsx').then(asPage),
    buildScript('report.js', 'grader/src/term/pages/browser/main.ts'),
    buildScript('exam.js', 'grader/src/term/exam/room/browser/main.ts'),
  ]);
}

/** Pages are passed on alone, so each script has its own notices. */
async function buildScript(name: string, entry: string): Promise<BuiltFile> {
  const files = await bundle('page.js', entry, {
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    minify: true,
  });
  const script = `/*\n${noticesOf(files).replaceAll('*/', '* /')}*/\n${contentsOf(files, 'page.js')}`;
  return [name, script.replaceAll('</script', '<\\/script'), [], files[0]?.[3] ?? []];
}

/** A self-contained page. Its data is inserted when it is written. */
function asPage([name, script, ...rest]: BuiltFile): BuiltFile {
  const policy =
    "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; connect-src 'self'";
  const html = [
    '<!doctype html>',
    '<html lang="en">',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<title>{{title}}</title>',
    '<div id="root"></div>',
    '<noscript>This page needs JavaScript. The score sheet has the trace as text.</noscript>',
    '<script type="application/json" id="data">{{data}}</script>',
    `<script>${script}</script>`,
    '</html>',
    '',
  ].join('\n');
  return [name, html, ...rest];
}
