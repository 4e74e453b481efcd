import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { labNumbers, readLab } from '../../../src/course/catalogue.ts';
import { readRuleExamples } from '../../../src/course/rule-examples.ts';
import { examplePage } from '../../../src/feedback/examples/example-page.ts';
import { writePicturePage } from '../../../src/feedback/viewer/failure-page/write.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { launch, open } from '../viewer/chromium.ts';

const file = join(scratchFolder(), 'examples.html');

/** Runs in the page. */
function flawsOf({ id, rowCount }): Promise<string[]> {
  history.replaceState(null, '', `?example=${id}`);
  dispatchEvent(new PopStateEvent('popstate'));
  return new Promise((resolve) => requestAnimationFrame(resolve)).then(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const boxOf = (element) => element.getBoundingClientRect();
    const isWithin = (a, b) =>
      a.left >= b.left && a.right <= b.right && a.top >= b.top && a.bottom <= b.bottom;
    const overlap = (a, b) =>
      a.left < b.right && b.left < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
    const shapes = all('.shapes path, .shapes rect, .shapes circle').map(boxOf);
    const texts = all('.scroller .picture text').filter((one) => one.textContent !== '');
    const flaws = texts.flatMap((text) => {
      const box = boxOf(text);
      // A badge is opaque, and lines pass behind it.
      const badge = text.closest('.badge')?.querySelector('rect');
      const others = badge
        ? all('.badge rect').filter((one) => one !== badge)
        : texts.filter((one) => one !== text);
      if (!isWithin(box, boxOf(badge ?? text.closest('svg'))) || text.textContent.includes('…'))
        return `cuts off ${text.textContent}`;
      return [...others.map(boxOf), ...(badge ? [] : shapes)].some((one) => overlap(box, one))
        ? `crosses ${text.textContent}`
        : [];
    });
    const picture = boxOf(all('.scroller .picture').at(-1));
    if (!isWithin(picture, boxOf(all('.scroller')[0])) || picture.bottom > innerHeight)
      flaws.push(`scrolls to ${picture.right}, ${picture.bottom}`);
    if (boxOf(all('.legend')[0]).height > 40) flaws.push('has a legend of more than two lines');
    if (all('.event').length !== rowCount || !document.title.startsWith(id)) flaws.push('is not shown');
    return flaws.map((flaw) => `${id} ${flaw}`);
  });
}

it('shows each example at 1366×768 without scrolling, and no label is cut off or crossed', async () => {
  const examples = labNumbers()
    .map((number) => readLab(number))
    .flatMap((lab) => readRuleExamples(lab).map((one) => examplePage(lab, one)));
  writePicturePage(file, { ...examples[0], examples });
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page, complaints } = await open(browser, pathToFileURL(file).href, { width: 1366, height: 768 });
  const flaws = [];
  for (const { check, explanation } of examples)
    flaws.push(
      ...(await page.evaluate(flawsOf, {
        id: check.split(',')[0],
        rowCount: explanation.picture.rows.length,
      })),
    );
  expect(examples.length).toBeGreaterThan(80);
  expect([...flaws, ...complaints]).toEqual([]);
});
