// Staff: `node grader/bin/screenshots.mjs [page|runs|term|exam]` takes the screenshots for docs/ from the demo and synthetic terms. Needs Chromium.

import { spawn, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { chromium } from 'playwright-core';
import { loadBuildFile, root } from './build.mjs';

const INTO = join(root, 'docs', 'pictures');
/** The pictures are public, and the excerpt of the demo's bug gives no task away. */
const MUTANT = JSON.parse(
  readFileSync(join(root, 'solutions-private', 'lab4-paxos', 'demo.json'), 'utf8'),
).mutant;
const MARKDOWN_STYLE = readFileSync(join(import.meta.dirname, 'screenshots.css'), 'utf8');
const [only] = process.argv.slice(2);
if (![undefined, 'page', 'runs', 'term', 'exam'].includes(only)) {
  console.error(`Unknown argument: ${only}. Use page, runs, term, exam, or none for all.`);
  process.exit(2);
}
const home = mkdtempSync(join(tmpdir(), 'lab-screenshots-'));
/** How commands run: for the course in this checkout, or for one that has only the sample lab of `new-lab`. */
const OUR_COURSE = { program: join(root, 'grader', 'bin', 'run.mjs'), cwd: home };
const SAMPLE_COURSE = { program: join(root, 'grader', 'bin', 'ds-labs.mjs'), cwd: join(home, 'course') };

/** Starts a command that serves pages. Returns its address and a function that stops it. */
function serve({ program, cwd }, ...args) {
  const child = spawn(process.execPath, [program, ...args], { cwd });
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
  args: ['--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});

async function shoot(name, url, { width = 1280, height = 860 }, act = async () => {}) {
  const page = await browser.newPage({ viewport: { width, height } });
  await page.goto(url);
  await act(page);
  await page.screenshot({ path: join(INTO, `${name}.png`) });
  await page.close();
  console.log(`docs/pictures/${name}.png`);
}

function run({ program, cwd }, ...words) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...words], { cwd });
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
    plugins: [loadBuildFile('css.ts').inlineCss],
    logLevel: 'error',
    define: { 'import.meta.dirname': '__dirname', 'import.meta.url': JSON.stringify(pathToFileURL(outfile)) },
  });
  return createRequire(import.meta.url)(outfile);
}

/** The editor of a lab would show a solution, so this is the tutorial. */
async function shootPage() {
  const site = await serve(OUR_COURSE, 'handout', '--site', join(home, 'site'), '--lab', '3', '--serve');
  try {
    await shoot(
      'solving',
      `${site.address}solve/tutorial.html`,
      { width: 1366, height: 670 },
      async (page) => {
        await page.locator('.cm-content').waitFor();
        await page.getByText('Loading types').waitFor({ state: 'hidden' });
        await page.keyboard.press('Control+Enter');
        await page.locator('#result .fitted svg').first().waitFor();
      },
    );
  } finally {
    site.stop();
  }
}

async function shootRuns() {
  const [, demo] = /browser: +(.*)/.exec(run(OUR_COURSE, 'demo'));
  await shoot('wrong-step', pathToFileURL(demo).href, { width: 1140, height: 520 }, async (page) => {
    // The details of a step show what to store, which is a task.
    await page.addStyleTag({
      content: '.side,.nodes,.replay{display:none} .page .notes{grid-row-end:-1}',
    });
  });
  run(OUR_COURSE, 'lab4', '--example');
  const example = pathToFileURL(join(home, '.lab', 'lab4-example.html')).href;
  // The step in which the new leader starts a round.
  await shoot('../for-students/run', `${example}#18`, {});
  run(OUR_COURSE, 'lab5', '--example');
  await shoot(
    '../for-students/lab5',
    pathToFileURL(join(home, '.lab', 'lab5-example.html')).href,
    { height: 560 },
    async (page) => {
      await page.keyboard.press('End');
      await page.waitForURL(/#\d+$/);
    },
  );
}

/** Ends the picture just below an element. */
async function endBelow(page, selector, margin = 16) {
  const bottom = await page.locator(selector).evaluate((one) => one.getBoundingClientRect().bottom + scrollY);
  await page.setViewportSize({ ...page.viewportSize(), height: Math.ceil(bottom) + margin });
}

async function shootReport(address) {
  const lab = `${address}report/labs/lab4.html`;
  await shoot('report', lab, {}, (page) => endBelow(page, '#owners'));
  await shoot('submission', lab, {}, async (page) => {
    await page.locator('#owners').getByRole('link', { name: 'group-01' }).click();
    await page.waitForURL(/submissions/);
    await endBelow(page, '.failure svg >> nth=0', 6);
  });
  await shoot('student', `${address}report/index.html`, {}, async (page) => {
    await page.locator('#students').getByRole('link', { name: /Cleo/i }).first().click();
    await page.locator('.enter summary').click();
    await endBelow(page, '.enter');
  });
}

async function openQuestion(page) {
  await page.getByRole('link', { name: 'Hold an exam' }).click();
  await page.locator('tr', { hasText: 'Cleo' }).getByRole('link').first().click();
  await page.getByRole('button', { name: /^Start/ }).click();
  const student = await browser.newPage();
  await student.goto(await page.getByText('Open the student’s window').getAttribute('href'));
  await page.getByText('Find the bug').first().click();
  await page.getByRole('heading', { level: 2 }).first().waitFor();
}

/** An exam shows a whole solution and its answers. The sample lab's solution comes with the tool, so it is no secret. */
async function shootExam() {
  const { cwd } = SAMPLE_COURSE;
  // The jail can run as another user.
  chmodSync(home, 0o755);
  cpSync(join(root, 'labs', 'course.json'), join(cwd, 'labs', 'course.json'));
  run(SAMPLE_COURSE, 'new-lab', 'lab12-broadcast');
  process.env.LABS_PRIVATE = join(home, 'exam-term');
  const { createExamTerm } = await loadPicturedTerm();
  createExamTerm(process.env.LABS_PRIVATE, join(cwd, 'solutions-private', 'lab12-broadcast', 'solution'));
  run(SAMPLE_COURSE, 'grade', 'batch');
  run(SAMPLE_COURSE, 'oral');
  const report = await serve(SAMPLE_COURSE, 'report', '--serve', '--by', 'Tove');
  try {
    await shoot('oral-exam', report.address, { width: 1366, height: 768 }, openQuestion);
  } finally {
    report.stop();
  }
}

async function shootTerm() {
  // It stays, so that a second run reuses the results.
  const term = join(tmpdir(), 'lab-screenshots-term');
  // With --private, the pictured commands would show this path.
  process.env.LABS_PRIVATE = term;
  const { createPicturedTerm, picturedFeedback } = await loadPicturedTerm();
  createPicturedTerm(term, MUTANT);
  run(OUR_COURSE, 'grade', 'batch');
  const report = await serve(OUR_COURSE, 'report', '--serve', '--by', 'Tove');
  try {
    // After the release, these pages would show today's date in a term of 2020.
    await shootReport(report.address);
    run(OUR_COURSE, 'release', '--lab', '4', '--by', 'Tove');
    await shoot('overview', `${report.address}report/index.html`, {}, (page) => endBelow(page, '#students'));
  } finally {
    report.stop();
  }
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
  const parts = { page: shootPage, runs: shootRuns, term: shootTerm, exam: shootExam };
  for (const [name, shootAll] of Object.entries(parts)) {
    if (only === undefined || only === name) await shootAll();
  }
} finally {
  await browser.close();
  rmSync(home, { recursive: true, force: true });
}
