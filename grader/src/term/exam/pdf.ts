import { pathToFileURL } from 'node:url';
import { commandLine } from '../../course/command-line.ts';
import { UsageError } from '../../usage-error.ts';

/** Without this option, Chromium looks up its maker's servers whenever it starts. */
export const ONLY_LOOPBACK = '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost';

/** The path of Chromium. Throws `UsageError` if it is missing. */
export async function requireChromium(): Promise<string> {
  // Loaded only for PDF files, because it takes long.
  const { findChromium } = await import('../../../bin/chromium.mjs');
  const found = findChromium();
  if (found !== undefined) return found;
  throw new UsageError(
    `PDF files require Chromium, which is not installed. Install it with \`${commandLine('setup')}\`, or print the HTML pages in any browser.`,
  );
}

/** The PDF file of an HTML page. */
export function pdfOf(html: string): string {
  return html.replace(/html$/, 'pdf');
}

/** Prints HTML files as PDF, without scripts or network access. */
export interface Printer {
  /** Returns the content of the PDF file. */
  print(html: string): Promise<Buffer>;
  close(): Promise<void>;
}

/** The pages contain students' text, so a missing sandbox is no reason to run without one. */
function launchError(path: string, { message }: Error): UsageError {
  // Playwright reports the cause only as a part of Chromium's log.
  const problem = /sandboxing failed|No usable sandbox|SUID sandbox/.test(message)
    ? `${path} can't start its sandbox, which needs user namespaces. On Ubuntu, allow them for all programs until the next restart:\n  sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0`
    : `${path} did not start. Run it in a terminal to see why.`;
  return new UsageError(`${problem}\nYou can also leave out --pdf, and print the HTML pages in any browser.`);
}

/** Throws `UsageError` if Chromium is missing or doesn't start. */
export async function openPrinter(): Promise<Printer> {
  const executablePath = await requireChromium();
  const playwright = await import('playwright-core');
  const isRoot = process.getuid?.() === 0;
  const browser = await playwright.chromium
    .launch({ executablePath, chromiumSandbox: !isRoot, args: [ONLY_LOOPBACK] })
    .catch((error: Error) => {
      throw launchError(executablePath, error);
    });
  const context = await browser.newContext({ javaScriptEnabled: false, offline: true });
  return {
    print: async (html) => {
      const page = await context.newPage();
      await page.goto(pathToFileURL(html).href);
      const pdf = await page.pdf({ preferCSSPageSize: true, printBackground: true });
      await page.close();
      return pdf;
    },
    close: () => browser.close(),
  };
}
