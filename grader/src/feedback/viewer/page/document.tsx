import type { ComponentChildren } from 'preact';
import { render } from 'preact-render-to-string';
import { plainText } from '../../../plain-text.ts';

interface Resources {
  readonly style: string;
  readonly script?: string;
  /** The script may ask the page's server. */
  readonly isServed?: true;
  /** The address of a script, which may load more from the page's server and start workers. */
  readonly moduleUrl?: string;
}

/** Renders a confidential page with a footer that says so. */
export function renderDocument(title: string, body: ComponentChildren, resources: Resources): string {
  const content = (
    <>
      <main>{body}</main>
      <footer>Confidential: this page contains personal data.</footer>
    </>
  );
  return renderFile(title, content, resources);
}

/** Renders a page as one file. Without `moduleUrl`, it loads nothing. */
export function renderFile(
  title: string,
  content: ComponentChildren,
  { style, script, isServed, moduleUrl }: Resources,
): string {
  const inline = script === undefined ? '' : " script-src 'unsafe-inline';";
  const scripts = moduleUrl === undefined ? inline : " script-src 'self';";
  const html = render(
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="referrer" content="same-origin" />
        <meta
          http-equiv="Content-Security-Policy"
          content={`default-src 'none'; style-src 'unsafe-inline';${scripts}${isServed ? " connect-src 'self';" : ''} img-src data:`}
        />
        <link rel="icon" href="data:," />
        <title>{plainText(title)}</title>
        <style dangerouslySetInnerHTML={{ __html: style }} />
        {moduleUrl === undefined ? null : <script type="module" src={moduleUrl} />}
      </head>
      <body>
        {content}
        {script === undefined ? null : <script dangerouslySetInnerHTML={{ __html: script }} />}
      </body>
    </html>,
  );
  return `<!doctype html>\n${html}\n`;
}
