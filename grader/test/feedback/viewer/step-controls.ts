import type { Page } from 'playwright-core';

/** A projector, a small laptop and a phone. */
export const SCREENS = [
  { width: 1920, height: 1080 },
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
];

/** Which of previous, play and next are too small for a finger, covered, or off a screen of this size. */
export async function unreachableControls(page: Page, screen: (typeof SCREENS)[number]): Promise<string[]> {
  await page.setViewportSize(screen);
  return page.evaluate(() => {
    scrollTo(0, 0);
    return ['Previous step', 'Play', 'Next step']
      .filter((name) => {
        const button = document.querySelector(`button[aria-label="${name}"]`);
        const { x, top, bottom, width, height } = button.getBoundingClientRect();
        const isOnTop = [top + 1, bottom - 1].every(
          (y) => document.elementFromPoint(x + width / 2, y) === button,
        );
        return !isOnTop || Math.min(width, height) < 44;
      })
      .map((name) => `${name} at ${innerWidth}×${innerHeight}`);
  });
}
