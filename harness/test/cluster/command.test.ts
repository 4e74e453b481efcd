import { describe, expect, it } from 'vitest';
import { complete, parseCommand } from '../../src/cluster/command.ts';
import { CommandError } from '../../src/cluster/mistakes.ts';
import { SHOP } from './shop.ts';

const NODES = [0, 1, 2];

describe('a cluster command', () => {
  it('is parsed from one line', () => {
    expect(parseCommand('kill 2', NODES)).toEqual({ type: 'kill', nodes: [2] });
    expect(parseCommand('  start all ', NODES)).toEqual({ type: 'start', nodes: NODES });
    expect(parseCommand('request 0 {"type": "propose", "value": "a b"}', NODES)).toEqual({
      type: 'request',
      nodes: [0],
      request: { type: 'propose', value: 'a b' },
    });
    expect(parseCommand('until 1 {"type": "trust", "leader": 2}', NODES)).toEqual({
      type: 'until',
      nodes: [1],
      each: true,
      indication: { type: 'trust', leader: 2 },
    });
    expect(parseCommand('until any {"type": "trust"}', NODES)).toMatchObject({ nodes: NODES, each: false });
    expect(parseCommand('wait 500', NODES)).toEqual({ type: 'wait', ms: 500 });
    expect(parseCommand('', NODES)).toBeUndefined();
    expect(parseCommand('# a comment', NODES)).toBeUndefined();
  });

  it.each([
    ['kill 7', 'Unknown node "7". The nodes are 0, 1, 2'],
    ['kill', 'The node is missing. Use one of: 0, 1, 2, all'],
    ['destroy 1', 'Unknown command "destroy". Type help for a list.'],
    ['request 0 propose', 'Invalid JSON: "propose". Write for example {"type": "propose", "value": "a"}'],
    [
      'until 0 {"value": 1}',
      'Requests and indications need a "type", such as {"type": "propose", "value": "a"}',
    ],
    ['wait long', '`wait` requires a number of ms: "long"'],
  ])('is rejected: %s', (line, message) => {
    expect(() => parseCommand(line, NODES)).toThrow(new CommandError(message));
  });
});

describe("with a lab's words", () => {
  it.each([
    ['odrer tea 2', 'Did you mean: order tea 2'],
    ['order tea 5o', 'Did you mean: order tea 50'],
    ['order 5 tea', 'Did you mean: order tea 5'],
    ['order tea 1.5', 'For example: order tea 2'],
    ['order tea', 'takes ITEM COUNT'],
    ['order tea 99999999999999999', 'too large'],
    ['constructor', 'Unknown command'],
    ['partition 0 7', 'Unknown node "7"'],
    ['partition leader 0', 'either the ids of nodes, or only "leader"'],
    ['resume leader', 'or only "all"'],
    ['heal 2', 'ends the whole partition'],
    ['at 2 status', 'one node, and then one of: order'],
    ['at 0,1 order tea 2', 'requires one node'],
    ['kill2', 'Did you mean: kill 2'],
    ['kill node 2', 'Did you mean 2?'],
    ['kill laeder', 'Did you mean leader?'],
    ["until 0 {type: 'sold',", 'Did you mean: {"type": "sold"}'],
    ['request 0 {"type": "ordr"}', 'Did you mean "order"?'],
    ['request 0 {"type": "order"}', 'Add for example "seq": 1'],
    ['request 0 {"type": "order", "seq": "1"}', 'Expected a number in "seq"'],
    ['request 0 {"type": "order", "seq": 1, "cart": {"item": "a", "cuont": 1}}', 'Did you mean "count"?'],
  ])('a mistake gets advice: %s', (line, advice) => {
    expect(() => parseCommand(line, NODES, SHOP)).toThrow(advice);
  });

  it.each([
    ['until 0 {"type": "solt"}', 'Did you mean "sold"?'],
    ['request 0 {"type": "dump"}', 'no request "dump"'],
  ])("a type that may be the student's own only gets a warning: %s", (line, warning) => {
    const warnings: string[] = [];
    parseCommand(line, NODES, SHOP, (text) => warnings.push(text));
    expect(warnings).toEqual([expect.stringContaining(warning)]);
  });

  it.each([
    ['partition 1, 0 1', { type: 'partition', nodes: [0, 1] }],
    ['pause leader', { type: 'pause', nodes: 'leader' }],
    ['at 2 order tea 3', { type: 'word', at: [2], args: ['tea', '3'] }],
  ])('%s names its nodes', (line, command) => {
    expect(parseCommand(line, NODES, SHOP)).toMatchObject(command);
  });

  it("the lab's own word `pause` keeps its meaning", () => {
    const lab = { words: { pause: SHOP.words.order } };
    expect(parseCommand('pause tea 2', NODES, lab)).toMatchObject({ type: 'word' });
  });

  it('JSON may have any values, and fields of its own', () => {
    const request = { type: 'order', seq: 1, cart: { item: '', count: -1 }, note: 1 };
    expect(parseCommand(`request 0 ${JSON.stringify(request)}`, NODES, SHOP)).toMatchObject({ request });
  });

  it.each([
    ['or', ['order ']],
    ['sta', ['status ', 'start ']],
    ['kill l', ['leader ']],
    ['at 2 ', ['order ']],
    ['at 2 order m', ['milk ']],
    ['order m', ['milk ']],
    ['order milk ', []],
  ])('"%s" is completed', (line, expected) => {
    expect(complete(line, NODES, SHOP, ['order milk 1'])[0]).toEqual(expected);
  });
});
