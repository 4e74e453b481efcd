/** The styles of `StateTable`. A change differs by its bar and its type, and not only by color. */
export const STATE_STYLE = `
.states{flex:none;padding:0 16px 16px;border-top:1px solid var(--line)}.page p.states{padding:12px 24px}
.states table{width:100%;min-width:calc(160px + var(--nodes)*100px);table-layout:fixed;border-spacing:0;font:12px/1.45 var(--mono)}
.states caption{padding:6px 12px 0;text-align:left;font:13px var(--sans);color:var(--soft)}
.states th,.states td{padding:1px 6px;text-align:left;vertical-align:top;font-weight:400;overflow-wrap:anywhere;border-bottom:1px solid var(--line)}
.states thead th{position:sticky;top:0;padding-block:7px 5px;background:var(--paper);font:600 13px var(--sans)}.states thead th:first-child{width:160px}
.states tbody tr:first-child,.states tbody tr:hover{background:var(--panel)}.states tbody tr:first-child th{font-family:var(--sans);font-weight:600}
.states button{width:100%;padding:0;border:0;border-radius:0;background:none;text-align:left}
.states button::before{content:'▸'/'';display:inline-block;width:1em;margin-left:-1em;color:var(--link)}.states [aria-expanded=true]::before{content:'▾'/''}
.states .changed{background:var(--warn-bg);box-shadow:inset 2px 0 var(--warn)}
.states del{color:var(--soft)}.states ins{display:inline-block;text-decoration:none;font-weight:700}
.below>:has(.states thead th:nth-child(5)){flex-grow:1.75}
@media (max-width:800px){.states{overflow-x:auto}}
`;
