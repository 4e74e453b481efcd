import { FONT_SIZE } from './measure.ts';

const COLORS = [0, 1, 2, 3, 4, 5, 6];

export function colorClass(color: number): string {
  return `c${color % COLORS.length}`;
}

/** Its colors are those of `THEME`. */
export const PICTURE_STYLE = `
.picture{display:block;font:${FONT_SIZE}px var(--sans);color:var(--ink);background:var(--paper);fill:currentColor}
.picture text{direction:ltr;unicode-bidi:isolate}
${COLORS.map((i) => `.picture .c${i}{color:var(--c${i});fill:var(--c${i})}`).join('')}
.picture .time,.picture .caption{fill:var(--soft);font-size:12px}.picture .time,.picture .what{text-anchor:end}
.picture .name{text-anchor:middle;font-weight:650}.picture .remark{font-weight:650}
.picture .event-network .what,.picture .event-gap .what{fill:var(--soft);font-style:italic}
.picture .event rect{fill:transparent}.picture [role=button]{cursor:pointer;outline-offset:-2px}.picture [role=button]:focus:not(:focus-visible){outline:0}
.picture [role=button]:hover rect,.picture .selected rect{fill:var(--panel)}.picture .selected rect{stroke:var(--link);stroke-opacity:.5}
.picture .event.wrong rect{fill:var(--bad-bg)}.picture .wrong.selected rect{stroke:var(--bad)}.picture .wrong .remark{fill:var(--bad)}
.picture .shapes{pointer-events:none}
.picture .lane{stroke:var(--faint);stroke-width:2;shape-rendering:crispEdges}.picture .holds{stroke:currentColor;stroke-width:5}.picture .down{stroke-dasharray:2 6}
.picture .fault{stroke:var(--soft);stroke-width:3;stroke-dasharray:9 5}
.picture .shaft{fill:none;stroke:currentColor;stroke-width:1.6;stroke-linejoin:round}
.picture .loss{color:var(--soft);fill:var(--soft)}.picture .loss path{stroke:currentColor;stroke-width:1.6}.picture .loss .shaft{stroke:var(--faint);stroke-dasharray:3 4}
.picture .mark,.picture .ring{fill:var(--ink);stroke:var(--ink);stroke-width:1.8}.picture .ring{fill:var(--paper)}.picture .mark.current{stroke:var(--link);stroke-width:3}.picture .mark-crash{stroke-width:3.5;stroke-linecap:round}
.picture .badge rect{fill:var(--paper);fill:color-mix(in srgb,currentColor 9%,var(--paper));stroke:currentColor}.picture .badge.current rect{stroke-width:2}
.picture .badge text{text-anchor:middle;font-size:12px;font-weight:650}
.picture .final rect{fill:currentColor}.picture .final text{fill:var(--paper)}
`;
