import { readFileSync } from 'node:fs';
import { Trace } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { exampleFile, readLab } from '../../src/course/catalogue.ts';
import { diagramSvg, layOut } from '../../src/feedback/viewer/diagram/index.ts';
import { mermaidDiagram } from '../../src/feedback/viewer/export/mermaid.ts';
import { shivizLog } from '../../src/feedback/viewer/export/shiviz.ts';
import { causesOf } from '../../src/feedback/viewer/failure-page/related-steps.ts';
import { run } from './runs.ts';

const trace = Trace.parse(JSON.parse(readFileSync(exampleFile(readLab(5)), 'utf8')));
const requests = [1, 2, 3, 4, 5, 6].map((client) => ({
  node: 0,
  event: { type: 'request', client, request: { type: 'get' } } as const,
}));

describe('clients', () => {
  it('have a lane with requests, answers and the lost reply in the example of Lab 5', () => {
    const arrows = layOut({ trace }).arrows.filter(({ color }) => color === 'client');
    expect(arrows.map(({ type, from, to, fate }) => `${type} ${from} ${to} ${fate}`)).toEqual([
      'request 100 0 delivered',
      'reply 0 100 lost',
      'request 100 1 delivered',
      'redirect 1 100 delivered',
      'request 100 0 delivered',
      'reply 0 100 delivered',
    ]);
  });

  it('pass on causes: a redirect causes the next request', () => {
    const [redirected, repeated] = trace.steps.slice(-2);
    expect(causesOf(repeated, trace)).toContain(redirected.step);
  });

  it('are in all exports', () => {
    expect(diagramSvg({ trace })).toContain('arrow client lost');
    expect(mermaidDiagram({ trace })).toMatch(/actor c100.*c100->>n0.*n0--xc100.*n0-->>c100/s);
    // Three requests, and the two answers that arrive.
    expect(shivizLog(trace).match(/^client100 /gm)).toHaveLength(5);
  });

  it('share a lane if there are many', () => {
    const { lanes, arrows } = layOut({ trace: run(requests, { hasClients: true }) });
    expect(lanes.map(({ clients }) => clients)).toEqual([[1, 2, 3], [4], [5], [6]]);
    expect(arrows[1].text).toBe('2: get');
  });

  it('have no lane in a trace without marked answers', () => {
    const { lanes, events } = layOut({ trace: run(requests) });
    expect(lanes).toEqual([]);
    expect(events[0].label?.text).toBe('client: get');
  });
});
