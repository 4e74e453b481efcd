import { type BuiltFile, bundle, contentsOf } from './bundle.ts';

export async function buildPages(): Promise<BuiltFile[]> {
  return [
    ['picture.html', await buildPage('grader/src/feedback/viewer/failure-page/browser/main.tsx')],
    ['stepper.html', await buildPage('grader/src/feedback/viewer/stepper/browser/main.tsx')],
    ['exam.js', await buildScript('grader/src/term/exam/room/browser/main.ts')],
  ];
}

async function buildScript(entry: string): Promise<string> {
  const files = await bundle('page.js', entry, {
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    minify: true,
  });
  return contentsOf(files, 'page.js').replaceAll('</script', '<\\/script');
}

/** A self-contained page. Its data is inserted when it is written. */
async function buildPage(entry: string): Promise<string> {
  const script = await buildScript(entry);
  const policy =
    "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; connect-src 'self'";
  return [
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
}
