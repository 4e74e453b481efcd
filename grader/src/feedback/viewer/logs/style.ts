/** The styles of the table of logs. States differ in border and font, not only in color. */
export const LOG_STYLE = `
.logs{position:relative;flex:none;max-height:40%;overflow:auto;padding:4px 12px 6px 0;border-top:1px solid var(--line)}
.logs table{border-spacing:4px 3px;font-size:12.5px;line-height:1.2;white-space:nowrap}
.logs th{text-align:left;font-weight:600;padding:2px 8px}
.logs thead{color:var(--soft)}
.logs th:first-child{position:sticky;left:0;min-width:175px;padding-left:20px;background:var(--paper)}
.logs td{min-width:135px;height:36px;padding:1px 8px;border:1px solid var(--line);border-radius:5px}
.logs small{display:block;font-size:11px;font-weight:400;color:var(--soft)}
.logs .open{border:1px dashed var(--soft)}
.logs .final{border-color:var(--ok);background:color-mix(in srgb,var(--ok) 10%,var(--paper));font-weight:600}
.logs .stale{color:var(--soft);background:var(--panel);font-style:italic}
.logs .conflict{border-color:var(--bad);background:var(--bad-bg);color:var(--bad)}
.logs .changed{outline:2px solid var(--link)}
`;
