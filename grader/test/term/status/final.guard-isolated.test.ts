/** Lab 3 is due on 6 February, and closes on the 14th. */
import '../../term-model/mocks.ts';
import { expect, it, onTestFinished, vi } from 'vitest';
import { deadlineCommand } from '../../../src/cli/staff/term/deadline.ts';
import { readPolicy } from '../../../src/term/gradebook/facts/rules/policy.ts';
import { Play } from '../../term-model/laws/play.ts';
import { optionIn } from '../../term-model/laws/screen.ts';
import { plainTerm } from '../../term-model/lazy/rare-terms.ts';

function start(platform) {
  const play = new Play({ ...plainTerm(['lab3']), platform });
  onTestFinished(() => {
    play.office.close();
    vi.useRealTimers();
  });
  const on = (day) => play.setTime(Date.parse(`2020-02-${day}T10:00+01:00`));
  const submit = (who, day, code) =>
    play.events([
      { kind: 'work', form: 'loose', lab: 'lab3', minute: -600, revision: day + 1, who, day, code },
    ]);
  return { play, on, submit };
}

it('collects after `complete`, without a name, and keeps a suspicion open', async () => {
  for (const [key, value] of Object.entries({ COUNT: '1', KEY_0: 'user.name', VALUE_0: '' }))
    vi.stubEnv(`GIT_CONFIG_${key}`, value);
  const { play, on, submit } = start('github');
  for (const who of ['ann', 'Bob']) await submit(who, 0, 5);
  on('07');
  await play.run('deadline', '--org', 'course', '--lab', '3', '--yes');
  await play.run('complete', '--lab', '3', '--by', 'ta');
  await submit('ann', 2, 1);
  on('20');
  const { printed } = await play.run('deadline', '--yes');
  expect([play.grade('ann').letter, play.grade('Bob').letter]).toEqual(['A', '']);
  expect(printed).toContain('Next: decide 2 cases');
  expect(play.office.read('releases.jsonl')).toContain('"by":"deadline --yes"');
});

it('gives a letter only once staff say that the download is from after the last day', async () => {
  const { play, on, submit } = start('moodle');
  await submit('ann', 0, 1);
  on('17');
  const source = play.source('lab3');
  const { folder } = play.office;
  const options = {
    labs: [3],
    from: optionIn(source, '--from'),
    times: optionIn(source, '--times'),
    private: folder,
    by: 'ta',
  };
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const letterAfter = async (downloaded) => {
    await deadlineCommand(readPolicy(folder), { ...options, sandbox: 'bubblewrap', yes: true, downloaded });
    return play.grade('ann').letter;
  };
  expect([
    await letterAfter(undefined),
    await letterAfter('2020-02-14 10:00'),
    await letterAfter('now'),
  ]).toEqual(['', '', 'A']);
});

it("moves on from a page that can't be published, and publishes it once it can", async () => {
  const { play, on, submit } = start('github');
  await submit('ann', 0, 1);
  const { readers, pages } = play.repositoryOf({ who: 'ann', lab: 'lab3' });
  const bob = play.world.students.find(({ login }) => login === 'Bob');
  const run = () => play.run('deadline', '--org', 'course', '--by', 'ta', '--yes');
  readers.add(bob);
  on('20');
  const stuck = expect.stringMatching(/publish for ann \(Lab 3\).*\nNext, tomorrow/s);
  expect(await run()).toMatchObject({ exitCode: 1, printed: stuck });
  expect((await play.run('report')).printed).toEqual(stuck);
  on('21');
  expect((await play.run('report')).printed).toContain('Next: publish 1 page');
  await run();
  readers.delete(bob);
  expect([(await run()).exitCode, pages.has('lab3.md')]).toEqual([0, true]);
});
