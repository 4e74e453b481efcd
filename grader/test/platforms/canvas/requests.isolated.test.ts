import '../../term-model/mocks.ts';
import { expect, it, vi } from 'vitest';
import { isAddress, parseAddress } from '../../../src/platforms/canvas/api/address.ts';
import { dueTerm } from './term.ts';

it.each([
  [{ anonymous_grading: true }, 'turn off "Anonymous Grading"'],
  [{ moderated_grading: true }, 'turn off "Moderated Grading"'],
  [{ group_category_id: '5', grade_group_students_individually: false }, 'Each Student Individually'],
  [{ group_category_id: '5' }, 'students work alone'],
  [{ grading_type: 'pass_fail' }, '"Display Grade as"'],
  [{ points_possible: 0 }, 'has no points'],
  [{ post_manually: true }, 'Grade Posting Policy'],
  [{ published: false }, 'publish an assignment'],
  [{ name: 'Lab 3 upload' }, '--column lab3="Lab 3 upload'],
])('refuses %j before anything is written', async (setting, advice) => {
  const term = await dueTerm();
  Object.assign(term.lab3, setting);
  expect(await term.deadline()).toMatchObject({ exitCode: 2, printed: expect.stringContaining(advice) });
  expect([term.writes(), ['roster.csv', 'canvas.json', 'submissions.csv'].filter(term.office.has)]).toEqual([
    0,
    [],
  ]);
});

it('remembers a chosen assignment', async () => {
  const term = await dueTerm();
  term.lab3.name = 'Elections';
  await term.on(-3).deadline(`--column 'lab3=Elections (${term.lab3.id})'`);
  await term.on(3).run('deadline --yes');
  expect(term.scores()).toEqual([100, 80, null]);
});

it('refuses a course with other students, and a roster from some sections', async () => {
  const term = await dueTerm();
  term.canvas.visibleSections = ['A'];
  expect((await term.deadline()).printed).toContain('sees only some sections');
  term.office.write('roster.csv', ['name,login', 'Zoe,zoe']);
  expect((await term.deadline()).printed).toContain('No student of roster.csv');
});

it.each(['http://canvas.example/courses/1', 'https://canvas.example/', 'canvas.example/courses/1'])(
  'refuses the address %s',
  (address) => {
    expect([isAddress(address), isAddress('../courses/1.csv')]).toEqual([true, false]);
    expect(() => parseAddress(address)).toThrow('https://HOST/courses/123');
  },
);

it.each([
  ['', 'is not set'],
  ['other', 'rejected the token'],
  ['other\nline', 'several lines'],
])('explains the token %j', async (token, message) => {
  const term = await dueTerm();
  vi.stubEnv('CANVAS_TOKEN', token);
  expect(await term.deadline()).toMatchObject({ exitCode: 2, printed: expect.stringContaining(message) });
});

it.each([
  ['throttling', () => [429, '429 Too Many Requests (Rate Limit Exceeded)']],
  ['throttling of a self-hosted Canvas', () => [403, '403 Forbidden (Rate Limit Exceeded)']],
  ['an error before the request', () => [502, 'Bad Gateway']],
  ['an error after the request', (carryOut) => carryOut().then(() => [504, 'Gateway Timeout'])],
])('does each write once despite %s', async (_, fail) => {
  const term = await dueTerm();
  const failed = new Set();
  term.canvas.intercept = ({ method, url, body }, carryOut) => {
    const kind = `${method} ${url.pathname} ${body.includes('text_comment')}`.replace(
      /files\/\d+\/create/,
      '',
    );
    return failed.size < failed.add(kind).size ? fail(carryOut) : carryOut();
  };
  const { exitCode, printed } = await term.deadline();
  expect([exitCode, term.scores()], printed).toEqual([0, [100, 80, null]]);
  expect([term.ann, term.bob, term.cyd].map((one) => term.comments(one).length)).toEqual([1, 1, 1]);
});

it('sends the token to no other origin, not even for the next page', async () => {
  const term = await dueTerm();
  await term.deadline();
  const { origin } = new URL(term.canvas.address);
  const elsewhere = term.canvas.requests.filter(({ url }) => url.origin !== origin);
  expect(new Set(elsewhere.map(({ method, headers }) => `${method} ${headers.authorization}`))).toEqual(
    new Set(['GET undefined', 'POST undefined']),
  );
  term.canvas.intercept = async ({ url }, carryOut) =>
    url.pathname.endsWith('/users') ? [200, [], { link: `<${elsewhere[0].url}>; rel="next"` }] : carryOut();
  expect((await term.deadline()).printed).toContain('to another host');
});

it("releases nothing from cron while Canvas is down, and doesn't blame the token", async () => {
  const term = await dueTerm();
  await term.on(1).deadline();
  term.canvas.intercept = () => [503, ''];
  expect(await term.on(3).deadline()).toMatchObject({
    exitCode: 2,
    errors: expect.stringContaining('status 503'),
  });
  expect(term.office.has('releases.jsonl')).toBe(false);
});
