import { PICTURE_STYLE } from '../../picture/draw/style.ts';

/** The styles of `ExplanationView`. Their colors are those of `THEME`. */
export const EXPLANATION_STYLE = `${PICTURE_STYLE}
.explanation{display:flex;flex-direction:column;min-width:0;gap:10px;font-size:14px;line-height:1.35;overflow-wrap:anywhere}
.explanation.explanation>*{margin:0;max-width:100%}.explanation .picture{height:auto}
.explanation .sentence{font-size:15px}
.explanation .warning{padding:6px 10px;border-radius:8px;background:var(--warn-bg)}.explanation .warned{display:block;margin:2px 0;padding:0;background:none}
.values{display:grid;grid-template-columns:auto 1fr;gap:4px 14px;align-items:baseline}.values dt{color:var(--soft);white-space:nowrap}.values dd{margin:0;font:13px/1.5 var(--mono);white-space:pre-wrap}
.field-table{border-collapse:collapse;font:12.5px/1.5 var(--mono)}.field-table th{overflow-wrap:normal;color:var(--soft);font-weight:400}
.field-table :is(th,td,caption){padding:0 12px 0 0;border:0;text-align:left;vertical-align:top;caption-side:bottom}
.chain{padding:0;list-style:none}.chain li+li{margin-top:10px}.chain li>span{display:block;margin-bottom:4px;color:var(--soft)}
.chain .code{display:flex;gap:12px;width:100%;padding:2px 8px;border:0;border-radius:0;background:var(--panel);font:12.5px/1.5 var(--mono);text-align:left}
.chain .text{display:flex;flex:1;flex-wrap:wrap;gap:0 12px;white-space:pre-wrap}.chain .unreached *{color:var(--soft);font-style:italic}
.chain .place{flex:none;min-width:3ch;color:var(--soft);text-align:right}.chain .read{margin-left:auto;font-weight:600}
.chain li.linked{margin-top:2px}.chain button.link{font-size:inherit}.chain button.link[aria-current]{background:var(--warn-bg);color:var(--ink)}
pre.calls{padding:10px 12px;background:var(--panel);border:1px solid var(--line);border-radius:8px;white-space:pre-wrap}
.calls span{display:block;padding:2px 0 2px 3ch;text-indent:-3ch}
.wire{width:100%;table-layout:fixed;border-collapse:collapse}.wire th{padding:0 0 4px;border:0;text-align:left}.wire th span{float:right}
.wire td{padding:3px 0 6px;border:solid var(--line);border-width:0 2px}
.wire div{position:relative;padding:0 14px 1px;border-bottom:1.5px solid var(--link);font:12.5px/1.5 var(--mono);text-align:center}
.wire-left::after,.wire-right::after{content:'';position:absolute;bottom:-5.5px;border:5px solid transparent}
.wire-right::after{right:-5px;border-left:10px solid var(--link)}.wire-left::after{left:-5px;border-right:10px solid var(--link)}
.wire .wire-broken{border-bottom:1.5px dashed;color:var(--bad)}.wire .wire-remark{border:0;color:var(--soft);font:inherit}
`;
