/** The styles of the stepper, in addition to those of pages with a run. */
export const STEPPER_STYLE = `
@media (min-width:801px){.stepper{height:100%;min-height:600px}.panes{grid-template-rows:minmax(0,1fr)}}
.tables{grid-column:1/-1;display:flex;height:30vh}.tables:empty{display:none}
.tables .states{flex:3 1 0;overflow:auto}.tables .logs{flex:2 1 0;max-height:none}
.stepper nav{float:right;display:flex;flex-wrap:wrap;gap:8px;margin-left:16px}
.stepper .crumbs select{margin-left:10px;padding:1px 6px;max-width:100%}
.status{margin:0!important;padding:7px 24px;background:var(--panel);border-bottom:1px solid var(--line)}
.status:empty{display:none}
.next{position:relative;padding:6px 0 24px;background:var(--panel);border-top:1px solid var(--line)}
.next .line{position:absolute;top:0;bottom:0;width:2px;margin-left:-1px;background:var(--faint)}
.flight{position:relative;display:flex;align-items:center}
.deliver{position:relative;flex:none;min-height:30px;padding:2px 0;border:0;background:none;font-size:14px;line-height:1.2;color:var(--link)}
.deliver span{display:block;padding-left:12px;text-align:right;overflow-wrap:anywhere}
.deliver i{position:absolute;top:calc(50% - 1px);border-top:2px dashed;font-style:normal;line-height:0;text-indent:5px}
.deliver i::after{content:'';position:absolute;top:-6px;border:5px solid transparent}
.right i::after{right:0;border-left:9px solid;border-right:0}.left i::after{left:0;border-right:9px solid;border-left:0}
.deliver:hover:enabled{box-shadow:inset 0 0 0 1px}.deliver:hover:enabled i{border-top-style:solid}
.icon{position:relative;min-width:26px;height:22px;margin:0 0 2px 6px;padding:0 4px;font-size:11px;line-height:1;color:var(--soft)}
.local{position:relative;display:grid;padding-top:14px}
.local fieldset{justify-content:center;align-content:flex-start;justify-self:center;max-width:190px;gap:4px;padding:0 4px}
.local button{max-width:100%;padding:2px 7px;font-size:13px;background:var(--paper);overflow-wrap:anywhere}
.local i{margin-right:7px;font-style:normal;font-size:11px}
.local .fault{color:var(--soft);border-style:dashed}
.alternatives{display:flex;flex-direction:column;align-items:flex-start;gap:10px;font-size:13px}
.alternatives label{max-width:100%}
.alternatives select{display:block;max-width:100%;margin-top:4px;padding:2px 6px}
@media (max-width:800px){.tables{display:block;height:auto}.stepper nav{float:none;margin:0 0 10px}.status{padding-left:14px;padding-right:14px}}
`;
