/** The tab that sent a form gets to see its result. */
import { expect, it, onTestFinished } from 'vitest';
import { serveReport } from '../../../src/term/report/serve.ts';
import { CASES, termWith } from '../../remedies/cases.ts';

it('leads to the overview only if a form has taken away its own page', async () => {
  const server = await serveReport({ folder: termWith(CASES['renamed-login']), by: 'Tia', sandbox: 'none' });
  onTestFinished(server.close);
  const nextAfter = async (path: string, form: Record<string, string>) => {
    const page = `${server.address}report/${path}`;
    const response = await fetch(page, {
      method: 'POST',
      headers: { origin: new URL(page).origin },
      body: new URLSearchParams({ ...form, reply: 'yes' }),
    });
    const { next = '' } = await response.json();
    return new URL(next, page).href.replace(`${server.address}report/`, '');
  };
  const exemption = { action: 'exemption', owner: 'ada', lab: 'lab3', reason: 'ill' };
  expect(await nextAfter('students/ada.html', exemption)).toBe('students/ada.html');
  expect(await nextAfter('students/ada.html', { action: 'login', old: 'ada', new: 'alder' })).toBe(
    'index.html',
  );
});
