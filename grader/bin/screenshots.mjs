// Staff: `node grader/bin/screenshots.mjs [runs|term]` takes the screenshots for docs/ from the demo and a synthetic term. Needs Chromium.

import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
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
/** The pictures are public, and the excerpt of the demo's bug gives no task away. */
const MUTANT = JSON.parse(
  readFileSync(join(root, 'solutions-private', 'lab4-paxos', 'demo.json'), 'utf8'),
).mutant;
/** GitHub renders the feedback. This is close to its look. */
const MARKDOWN_STYLE = `body{font:16px/1.5 system-ui;margin:28px}table{border-collapse:collapse}td,th{border:1px solid #ccc;padding:4px 12px}
pre{background:#f5f6f8;padding:16px;overflow:auto;font-size:85%}code{font-size:inherit}img{max-width:100%}`;
const [only] = process.argv.slice(2);
if (![undefined, 'runs', 'term'].includes(only)) {
  console.error(`Unknown argument: ${only}. Use runs, term, or none for both.`);
  process.exit(2);
}
const home = mkdtempSync(join(tmpdir(), 'lab-screenshots-'));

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

function blur(elements) {
  for (const { style } of elements) style.filter = 'blur(5px)';
}

function run(...words) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...words], { cwd: home });
  // Exit code 1 means that something needs attention, which the term is meant to show.
  if (status !== 0 && status !== 1) throw new Error(`${words.join(' ')} failed: ${stdout}${stderr}`);
  return String(stdout);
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
  const [, demo] = /browser: +(.*)/.exec(run('demo'));
  await shoot('wrong-step', pathToFileURL(demo).href, { width: 1140 }, async (page) => {
    // The details of a step show what to store, which is a task.
    await page.addStyleTag({ content: '.side,.states,.replay{display:none}' });
    const { y, height } = await page.locator('.explained').boundingBox();
    await page.setViewportSize({ width: 1140, height: Math.ceil(y + height) });
  });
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

/** Ends the picture just below an element. */
async function endBelow(page, selector) {
  const bottom = await page.locator(selector).evaluate((one) => one.getBoundingClientRect().bottom + scrollY);
  await page.setViewportSize({ ...page.viewportSize(), height: Math.ceil(bottom) + 16 });
}

async function shootReport(address) {
  const lab = `${address}report/labs/lab4.html`;
  await shoot('overview', `${address}report/index.html`, {}, (page) => endBelow(page, '#students'));
  await shoot('report', lab, {}, (page) => endBelow(page, '#owners'));
  await shoot('submission', lab, { height: 666 }, async (page) => {
    await page.locator('#owners').getByRole('link', { name: 'group-01' }).click();
    await page.waitForURL(/submissions/);
    // What to store is a task.
    await page.locator('.calls span', { hasText: ' put ' }).evaluateAll(blur);
  });
  await shoot('student', `${address}report/index.html`, {}, async (page) => {
    await page.locator('#students').getByRole('link', { name: /Cleo/i }).first().click();
    await page.locator('.enter summary').click();
    await endBelow(page, '.enter');
  });
}

async function shootExam(address) {
  await shoot('oral-exam', address, { width: 1366, height: 768 }, async (page) => {
    await page.getByRole('link', { name: 'Hold an exam' }).click();
    await page.locator('tr', { hasText: 'group-02' }).getByRole('link').first().click();
    await page.getByRole('button', { name: 'Prepare the questions' }).click({ timeout: 300_000 });
    await page.getByRole('button', { name: /^Start/ }).click({ timeout: 300_000 });
    const student = await browser.newPage();
    await student.goto(await page.getByText('Open the student’s window').getAttribute('href'));
    await page.getByRole('button', { name: /^Right/ }).waitFor();
    // The group's code is a solution.
    await page.locator('.files > *, code:has-text(";")').evaluateAll(blur);
  });
}

async function shootTerm() {
  // It stays, so that a second run reuses the results.
  const term = join(tmpdir(), 'lab-screenshots-term');
  // With --private, the pictured commands would show this path.
  process.env.LABS_PRIVATE = term;
  const { createPicturedTerm, picturedFeedback } = await loadPicturedTerm();
  createPicturedTerm(term, MUTANT);
  run('grade', 'batch');
  const report = await serve('report', '--serve', '--by', 'Tove');
  try {
    await shootReport(report.address);
    await shootExam(report.address);
  } finally {
    report.stop();
  }
  run('report', 'release', '--lab', '4', '--by', 'Tove');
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
  await shoot('feedback', pathToFileURL(join(home, 'feedback.html')).href, { width: 920 }, (page) =>
    endBelow(page, 'pre >> nth=0'),
  );
}

try {
  mkdirSync(INTO, { recursive: true });
  if (only !== 'term') await shootRuns();
  if (only !== 'runs') await shootTerm();
} finally {
  await browser.close();
  rmSync(home, { recursive: true, force: true });
}
