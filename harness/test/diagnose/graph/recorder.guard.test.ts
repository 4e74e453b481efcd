import { expect, it } from 'vitest';
import { diagnoseText } from '../diagnose-text.ts';

it('keeps the meaning of unusual syntax', async () => {
  const text = `export class A { run(id) {
    class C { static k = 1; #p = 2; get p() { return this.#p; } m(...r) { return r; } }
    class B extends C { constructor({ a = id } = {}) { super(); this.r = super.m(a); } }
    function* g() { yield 1; yield* [2, , 3]; }
    let [x, y = 2] = g(), o = { x, [y]: 1, f() { return arguments.length; } };
    [x, y] = [y, x]; ({ x } = o); o.none?.a.b(); o.c = o.f?.(...[1]); delete o.x; o.n ??= (-x) ** 2;
    outer: for (let i = 0, j = 1; i < 2; i++, j--) for (const k in o) if (k) continue outer; else break outer;
    do x--; while (x > 0);
    switch (typeof unknown) { case 'undefined': o.z = String.raw\`a\${x}\`; default: y = (x++, /a/.test('a') ? 1n : null); }
    try { throw new B(); } catch ({ p, r }) { o.p = [p, r]; } finally { o.v = [1].map((v) => ({ v })); }
    o.q = [o.none?.a.b[0].c, o?.p[1].length, o?.v.at(0).v]; try { o?.none.a; } catch { o.threw = true; }
    [o.v[0].v, o[x] = 4] = [5]; ({ length: o.l, ...o.rest } = 'ab'); delete o?.rest[0];
    o.w = ((n) =>
      // old => new
      n + 1)(1);
    const kinds = { B }; o.b = new kinds.B({ a: 3 }).r;
    return JSON.stringify([o, x, String(y), C.k]);
  } }`;
  const results: string[] = [];
  let count = 0;
  const diagnosis = await diagnoseText(
    text,
    ({ A }) => {
      const run = count++;
      results[run] = new A().run(7);
      throw new Error('wrong');
    },
    { suggestEdits: true },
  );
  const A = new Function(text.replace('export', 'return'))();
  // The first run is recorded, and the search for an edit observes the second.
  expect(results.slice(0, 2)).toEqual([new A().run(7), new A().run(7)]);
  expect(diagnosis.chain).not.toEqual([]);
});
