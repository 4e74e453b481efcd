// Staff: `node grader/bin/screenshots.mjs [runs|term]` takes the screenshots for docs/ from real failures of mutants and a synthetic term. Needs Chromium.

import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { chromium } from 'playwright-core';
import { root } from './build.mjs';

const PROGRAM = join(root, 'grader', 'bin', 'run.mjs');
const INTO = join(root, 'docs', 'pictures');
const MUTANT = 'ignores-reported-values';
/** GitHub renders the feedback. This is close to its look. */
const MARKDOWN_STYLE = `body{font:16px/1.5 system-ui;margin:28px}table{border-collapse:collapse}td,th{border:1px solid #ccc;padding:4px 12px}
pre{background:#f5f6f8;padding:16px;overflow:auto}img{max-width:100%}`;
const [only] = process.argv.slice(2);
if (![undefined, 'runs', 'term'].includes(only)) {
  console.error(`Unknown argument: ${only}. Use runs, term, or none for both.`);
  process.exit(2);
}
const home = mkdtempSync(join(tmpdir(), 'lab-screenshots-'));

/** The reference with a mutant's change, in a folder of its own. */
function mutant(lab, name) {
  const folder = join(root, 'solutions-private', lab);
  const found = readdirSync(join(folder, 'mutants'))
    .flatMap((file) => JSON.parse(readFileSync(join(folder, 'mutants', file), 'utf8')))
    .find((one) => one.name === name);
  if (found === undefined) throw new Error(`${lab} has no mutant ${name}`);
  const into = join(home, name);
  cpSync(join(folder, 'solution'), into, { recursive: true });
  const path = join(into, found.file);
  let text = readFileSync(path, 'utf8');
  for (const { find, replace } of found.edits) text = text.replace(find, () => replace);
  writeFileSync(path, text);
  return into;
}

/** The page of a check that a mutant fails. */
function failure(lab, name, check) {
  // The page shows this path.
  const impl = 'mine';
  cpSync(mutant(lab, name), join(home, impl), { recursive: true });
  const number = lab.slice(0, 4);
  spawnSync(process.execPath, [PROGRAM, number, '--check', '--impl', impl, '--only', check], { cwd: home });
  return pathToFileURL(join(home, '.lab', `${number}-${check}.html`)).href;
}

/** Starts a command that serves pages. Returns its address and a function that stops it. */
function serve(...args) {
  const child = spawn(process.execPath, [PROGRAM, ...args], { cwd: home });
  return new Promise((resolve, reject) => {
    let printed = '';
    child.stdout.on('data', (text) => {
      printed += text;
      const address = /http:\S+/.exec(printed)?.[0];
      if (address !== undefined) resolve({ address, stop: () => child.kill('SIGINT') });
    });
    child.once('exit', () => reject(new Error(`${args[0]} exited: ${printed}`)));
  });
}

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox'],
});

async function shoot(name, url, { width = 1280, height = 860 }, act = async () => {}) {
  const page = await browser.newPage({ viewport: { width, height } });
  await page.goto(url);
  await act(page);
  await page.screenshot({ path: join(INTO, `${name}.png`) });
  await page.close();
  console.log(`docs/pictures/${name}.png`);
}

function run(...words) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...words], { cwd: home });
  // Exit code 1 means that something needs attention, which the term is meant to show.
  if (status !== 0 && status !== 1) throw new Error(`${words.join(' ')} failed: ${stdout}${stderr}`);
}

/** The bundle must be inside the project, to find the labs. */
async function loadPicturedTerm() {
  const outfile = join(root, '.lab', 'pictured-term.cjs');
  await build({
    entryPoints: [join(root, 'grader', 'demo-term', 'pictured-term.ts')],
    outfile,
    bundle: true,
    platform: 'node',
    external: ['esbuild', 'ts-morph', 'playwright-core'],
    logLevel: 'error',
    define: { 'import.meta.dirname': '__dirname', 'import.meta.url': JSON.stringify(pathToFileURL(outfile)) },
  });
  return createRequire(import.meta.url)(outfile);
}

async function shootRuns() {
  const ignored = failure('lab4-paxos', 'accept-with-own-value', 'pn-races');
  await shoot('wrong-step', ignored, { width: 1366, height: 768 });
  run('lab4', '--example');
  const example = pathToFileURL(join(home, '.lab', 'lab4-example.html')).href;
  // The step in which the new leader starts a round.
  await shoot('../for-students/run', `${example}#18`, {});
  run('lab5', '--example');
  await shoot(
    '../for-students/lab5',
    pathToFileURL(join(home, '.lab', 'lab5-example.html')).href,
    { height: 940 },
    async (page) => {
      await page.keyboard.press('End');
      await page.waitForURL(/#\d+$/);
    },
  );
}

async function shootTerm() {
  // It stays, so that a second run reuses the results.
  const term = join(tmpdir(), 'lab-screenshots-term');
  const { createPicturedTerm, picturedFeedback } = await loadPicturedTerm();
  createPicturedTerm(term, MUTANT);
  run('grade', 'batch', '--private', term);
  const report = await serve('report', '--serve', '--by', 'Tove', '--private', term);
  await shoot('report', `${report.address}report/labs/lab4.html`, {});
  await shoot('submission', `${report.address}report/labs/lab4.html`, {}, (page) =>
    page.locator('#owners td:nth-child(4) a').first().click(),
  );
  await shoot('oral-exam', report.address, { width: 1366, height: 768 }, async (page) => {
    await page.getByRole('link', { name: 'Hold an exam' }).click();
    // Some names in the term test how pages escape them. This group has none of those.
    await page.locator('tr', { hasText: 'group-05' }).getByRole('link').first().click();
    await page.getByRole('button', { name: 'Prepare the questions' }).click({ timeout: 300_000 });
    await page.getByRole('button', { name: /^Start/ }).click({ timeout: 300_000 });
    const student = await browser.newPage();
    await student.goto(await page.getByText('Open the student’s window').getAttribute('href'));
    await page.getByRole('button', { name: /^Right/ }).waitFor();
    // The group's code is a solution.
    await page.locator('.files > *, code:has-text(";")').evaluateAll((elements) => {
      for (const { style } of elements) style.filter = 'blur(5px)';
    });
  });
  report.stop();
  run('report', 'release', '--lab', '4', '--by', 'Tove', '--private', term);
  const pages = picturedFeedback(term);
  const html = micromark(pages.get('lab4.md'), {
    allowDangerousHtml: true,
    extensions: [gfm()],
    htmlExtensions: [gfmHtml()],
  });
  const feedback = `<!doctype html><meta charset="utf-8"><style>${MARKDOWN_STYLE}</style>${html}`;
  for (const [path, text] of [...pages, ['feedback.html', feedback]]) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text);
  }
  await shoot('feedback', pathToFileURL(join(home, 'feedback.html')).href, { width: 900, height: 1150 });
}

try {
  mkdirSync(INTO, { recursive: true });
  if (only !== 'term') await shootRuns();
  if (only !== 'runs') await shootTerm();
} finally {
  await browser.close();
  rmSync(home, { recursive: true, force: true });
}
