import { expect, it } from 'vitest';
import { jsonInPage, textInPage } from '../../../../src/feedback/viewer/failure-page/in-page.ts';

it('escapes markup and invisible characters in JSON and text', () => {
  const value = { a: '</script>\u202e\u2066<!--&\u2028', b: ['\ud800', '😀'] };
  const text = jsonInPage(value);
  expect(JSON.parse(text)).toEqual(value);
  expect(text).not.toMatch(/[<>&\u202e\u2066\u2028]/);
  expect(textInPage('</title>"\u202e')).toBe('&#60;/title&#62;&#34;&#8238;');
});
