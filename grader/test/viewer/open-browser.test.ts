import { expect, it } from 'vitest';
import { browserCommand } from '../../src/feedback/viewer/page/open-browser.ts';

it.each([
  ['linux', 'xdg-open'],
  ['darwin', 'open'],
  ['win32', 'rundll32'],
] as const)('opens a browser on %s only for a person at the screen', (platform, program) => {
  const desktop = { platform, env: { DISPLAY: ':0' }, isTerminal: true };
  expect(browserCommand(desktop)?.[0]).toBe(program);
  expect(browserCommand({ ...desktop, isTerminal: false })).toBeUndefined();
  for (const more of [{ CI: 'true' }, { SSH_CONNECTION: 'a 1 b 22' }, { BROWSER: 'none' }])
    expect(browserCommand({ ...desktop, env: { ...desktop.env, ...more } })).toBeUndefined();
});

it('opens no browser on Linux without a display', () => {
  expect(browserCommand({ platform: 'linux', env: {}, isTerminal: true })).toBeUndefined();
});
