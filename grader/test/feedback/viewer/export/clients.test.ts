import { readFileSync } from 'node:fs';
import { Trace } from 'harness/runtime';
import { typeOf } from 'harness/trace';
import { describe, expect, it } from 'vitest';
import { exampleFile, readLab } from '../../../../src/course/catalogue.ts';
import { wholePicture } from '../../../../src/feedback/picture/picture.ts';
import { mermaidDiagram } from '../../../../src/feedback/viewer/export/mermaid.ts';
import { shivizLog } from '../../../../src/feedback/viewer/export/shiviz.ts';
import { pictureSvg } from '../../../../src/feedback/viewer/export/svg.tsx';
import { causesOf } from '../../../../src/feedback/viewer/failure-page/related-steps.ts';

const trace = Trace.parse(JSON.parse(readFileSync(exampleFile(readLab(5)), 'utf8')));

describe('clients', () => {
  it('pass on causes: a redirect causes the next request', () => {
    const [redirected, repeated] = trace.steps.slice(-2);
    expect(causesOf(repeated, trace)).toContain(redirected.step);
  });

  it('are in all exports', () => {
    expect(pictureSvg(wholePicture({ trace, format: typeOf, keys: [] }))).toMatch(
      /client: request.*reply \(lost\).*redirect/,
    );
    expect(mermaidDiagram({ trace })).toMatch(/actor c100.*c100->>n0.*n0--xc100.*n0-->>c100/s);
    // Three requests, and the two answers that arrive.
    expect(shivizLog(trace).match(/^client100 /gm)).toHaveLength(5);
  });
});
