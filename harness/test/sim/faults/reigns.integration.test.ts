import { describe, expect, it } from 'vitest';
import { judgeTexts } from '../../judge/judge-texts.ts';

/** It forgets its oldest request when it has more than 2 ** 8. */
const submission = `
import { Node } from 'harness/student';

export class Subject extends Node {
  private seen: number[] = [];
  override onRequest(client: number) {
    if (!this.seen.includes(client)) this.env.emit({ type: 'executed', client });
    this.seen = [...this.seen, client].slice(-(2 ** 8));
  }
}
`;

const checks = `
  import { labTest, nodeCountOf, property, reigns, simulate } from 'harness/author';
  const play = (isRepeated) =>
    property([reigns({ maxLength: 2, draw: (dice) => ({ size: dice.chance(0.5) ? dice.size() : 0 }) })], (_, all) => {
      const run = simulate({ nodes: nodeCountOf(all), node: (student, env) => new student.Subject(env) });
      let client = 100;
      run.start();
      run.playReigns(all, ({ size }) => {
        const first = client;
        while (client < first + size) run.request(client++, 0, { type: 'ask' });
        if (isRepeated && size > 0) run.request(first, 0, { type: 'ask' });
        return size > 0;
      });
      run.expectNow('Exactly once', () => run.emitted(0).length === client - 100 || 'twice');
    }, { runs: 20 });
  labTest('repeats', play(true));
  labTest('passes', play(false));
`;

describe('a check with reigns', () => {
  it('reaches a limit in the code, shrinks the list, and counts the decisive reigns', async () => {
    const judged = await judgeTexts(submission, checks, { job: { limitMs: 10_000 } });
    const [all] = judged.outcome('repeats')?.failure?.replay?.values ?? [];
    expect(all).toEqual([expect.objectContaining({ size: expect.toBeOneOf([257, 258, 259]) })]);
    const { played, decisive } = judged.outcome('passes')?.reigns ?? {};
    expect(played).toBe(40);
    expect(decisive).toSatisfy((count) => count > 0 && count < 40);
  });
});
