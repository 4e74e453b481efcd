/** The styles of diagrams. Their colors are those of `THEME`. */
export const DIAGRAM_STYLE = `
.diagram{font:12px/1.3 var(--sans);color:var(--ink)}
.diagram text{fill:currentColor;direction:ltr;unicode-bidi:isolate;paint-order:stroke;stroke:var(--paper);stroke-width:4px;stroke-linejoin:round}
.diagram .header text{font-weight:650;font-size:14px}
.diagram .tick text{fill:var(--soft);stroke:none;font-size:11px;font-variant-numeric:tabular-nums}
.diagram .wrong-row{fill:var(--bad-bg)}
.diagram .number{font-size:11px;font-weight:700}
.diagram .selected-row{fill:var(--link);fill-opacity:.08;stroke:var(--link);stroke-opacity:.25}
.diagram .on-wrong{fill:none;stroke:var(--bad);stroke-opacity:.5}
.diagram #stripes line{stroke:var(--faint);stroke-width:2}
.diagram .side0{fill:var(--side0)}.diagram .side1{fill:var(--side1)}.diagram .side2{fill:var(--side2)}
.diagram .striped{fill:url(#stripes);opacity:.45}
.diagram .band line,.diagram .network line{stroke:var(--soft);stroke-dasharray:2 3}
.diagram .band .wall{stroke:var(--ink);stroke-width:5;stroke-dasharray:2 4}
.diagram .header .client{font-size:12px;font-weight:400}
.diagram .lane{stroke:var(--faint);stroke-width:1}
.diagram .arrow.client{stroke-width:1.3}
.diagram .life line{stroke:var(--faint);stroke-width:2}
.diagram .life rect{fill:var(--panel);stroke:var(--faint);stroke-dasharray:2 3}
.diagram .life.paused rect{fill:var(--faint);stroke:none}
.diagram .life.down line{display:none}
.diagram .arrow{fill:none;stroke:currentColor;stroke-width:1.8}
.diagram .arrow .head{fill:currentColor;stroke:none}
.diagram .arrow .end{stroke:var(--ink);stroke-width:2.5;stroke-dasharray:none}
.diagram .lost,.diagram .withheld,.diagram .cut,.diagram .down:not(.life){stroke-dasharray:5 5}
.diagram .arrow text{stroke-dasharray:none}
.diagram .faint{stroke-dasharray:2 3;opacity:.6}
${[0, 1, 2, 3, 4, 5, 6].map((i) => `.diagram .c${i},.chip.c${i}{color:var(--c${i})}`).join('')}
.diagram .mark{fill:var(--paper);stroke:var(--ink);stroke-width:2.2}
.diagram .event text{font-weight:600}
.diagram .network text{fill:var(--soft);font-weight:400}
.diagram .crash .mark,.diagram .lose .mark{stroke-width:4}
.diagram .hit{fill:transparent}
.diagram .event.wrong .mark{fill:var(--bad);stroke:var(--bad)}
.diagram .event.wrong text{fill:var(--bad);stroke:var(--bad-bg)}
.diagram .event.selected .mark{stroke:var(--link)}.diagram .event.wrong.selected .mark{stroke:var(--bad)}
.diagram .dim{opacity:.3}
`;
