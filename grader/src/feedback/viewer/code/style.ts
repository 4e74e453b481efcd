/** The styles of `CodeView`. Their colors are those of `THEME`. */
export const CODE_STYLE = `
.code-file p.code-title{display:flex;justify-content:space-between;gap:12px;max-width:none;margin:0 0 4px;font-size:13px;font-weight:600;color:var(--soft);white-space:pre-wrap}
.code-title a{font-weight:400;white-space:nowrap}
.code-file+.code-file{margin-top:10px}
.code{background:var(--paper);border:1px solid var(--line);border-radius:8px;padding:4px 0}
.code pre{margin:0;padding:0;border:0;border-radius:0;background:none;font-size:12.5px;line-height:1.6}
.code pre+pre{border-top:1px dashed var(--faint);margin-top:4px;padding-top:4px}
.code span.line{display:flex;padding-right:12px}
.code i{flex:none;width:44px;padding-right:14px;text-align:right;font-style:normal;color:var(--soft);user-select:none}
.code code{font:inherit;white-space:pre-wrap;overflow-wrap:anywhere}
.code .marked{background:var(--panel)}
.code .marked i{color:var(--link);font-weight:700}
.code .chosen{background:var(--warn-bg)}.code .chosen i{color:var(--ink);font-weight:700}
.code b{flex:none;width:80px;font-weight:400;color:var(--soft);overflow:hidden}
.code .wrong{background:var(--bad-bg)}
.code .line.wrong{box-shadow:inset 3px 0 var(--bad)}
.code .wrong i{color:var(--bad);font-weight:700}
.code .note{display:block;padding:0 12px 5px 44px;font:13px/1.4 var(--sans);white-space:normal;color:var(--link)}
.code .note code{font:12.5px/1.4 var(--mono)}
.code .note.wrong{color:var(--bad)}
.code .comment{color:var(--soft)}.code .string{color:var(--c2)}.code .keyword{color:var(--c3)}
`;
