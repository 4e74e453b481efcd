/** Colors by name, for screens. The value colors `--c0` to `--c6` work for color-blind readers (Okabe and Ito 2008). */
const LIGHT = `
--ink:#16202b;--soft:#5b6876;--faint:#c9d1d9;--line:#e3e8ed;--paper:#fff;--panel:#f6f8fa;--link:#0b5cad;
--bad:#c0262d;--bad-bg:#fdecec;--warn:#8a5200;--warn-bg:#fff4d6;--ok:#0f7b5f;--bar:#8fb4dc;
--c0:#0b6bcb;--c1:#a34a07;--c2:#0f7b5f;--c3:#8b3fa8;--c4:#2f7ba8;--c5:#6b5d00;--c6:#4b4b4b;`;
const DARK = `
--ink:#e6edf3;--soft:#9aa7b4;--faint:#48525d;--line:#2b333c;--paper:#0e1319;--panel:#161c24;--link:#6cb2ff;
--bad:#ff7b72;--bad-bg:#3a1a1c;--warn:#e3b341;--warn-bg:#33290f;--ok:#4ccba4;--bar:#2f5f94;
--c0:#5fb0ff;--c1:#f0a35e;--c2:#4ccba4;--c3:#d08be8;--c4:#9fd2f5;--c5:#e0d265;--c6:#bdbdbd;`;

/**
 * The start of every style sheet: one set of colors and fonts for all pages, and the look of text, links, buttons and code.
 * Pages add only their layout.
 */
export const THEME = `
:root{color-scheme:light dark;${LIGHT}
--sans:system-ui,'Segoe UI',Roboto,'DejaVu Sans',sans-serif;--mono:ui-monospace,'SF Mono','DejaVu Sans Mono',monospace}
@media (prefers-color-scheme:dark){:root{${DARK}}}
@media print{:root{color-scheme:light;${LIGHT}}}
*{box-sizing:border-box}
body{margin:0;background:var(--paper);color:var(--ink);font:15px/1.45 var(--sans)}
h1{margin:4px 0 6px;font-size:24px;line-height:1.25;letter-spacing:-.01em}
h2{margin:28px 0 8px;font-size:16px}
h3{margin:18px 0 6px;font-size:14px}
a{color:var(--link)}
code,pre,kbd{font:13px/1.5 var(--mono)}
button,input,select,textarea{font:inherit;color:inherit;background:var(--panel);border:1px solid var(--line);border-radius:7px}
button{padding:5px 14px;cursor:pointer}button:disabled{opacity:.5;cursor:default}
input,select,textarea{padding:5px 10px}
button.primary{background:var(--link);border-color:var(--link);color:var(--paper);font-weight:600}
:focus-visible{outline:2px solid var(--link);outline-offset:2px}
.soft{color:var(--soft)}.bad{color:var(--bad)}.warn{color:var(--warn)}.ok{color:var(--ok)}
`;
