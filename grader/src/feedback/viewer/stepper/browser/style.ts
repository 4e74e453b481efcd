/** The styles of the stepper, in addition to those of pages with a run. */
export const STEPPER_STYLE = `
${[0, 1, 2, 3, 4, 5, 6].map((i) => `.flight.c${i}{color:var(--c${i})}`).join('')}
.stepper nav{float:right;display:flex;flex-wrap:wrap;gap:8px;margin-left:16px}
.stepper .crumbs select{margin-left:10px;padding:1px 6px;max-width:100%}
.status{margin:0!important;padding:7px 24px;background:var(--panel);border-bottom:1px solid var(--line)}
.status:empty{display:none}
.next{position:relative;padding:6px 0 24px;background:var(--panel);border-top:1px solid var(--line)}
.next .line{position:absolute;top:0;bottom:0;width:2px;margin-left:-1px;background:var(--faint)}
/* Messages in flight are below the last step. */
.stepper .diagram .open{display:none}
.flight{position:relative;display:flex;align-items:flex-end;height:36px}
.deliver{position:relative;height:34px;padding:0 10px 9px;border:0;background:none;font-size:12.5px;color:inherit}
.deliver span{display:block;overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
.deliver::before{content:'';position:absolute;left:8px;right:8px;bottom:6px;border-top:2px dashed}
.deliver::after{content:'';position:absolute;bottom:2px;border:5px solid transparent}
.right .deliver::after{right:4px;border-left:9px solid;border-right:0}
.left .deliver::after{left:4px;border-right:9px solid;border-left:0}
.deliver:hover:enabled{background:var(--paper)}.deliver:hover:enabled::before{border-top-style:solid}
.icon{position:relative;min-width:26px;height:22px;margin:0 0 2px 6px;padding:0 4px;font-size:11px;line-height:1;color:var(--soft)}
.local{position:relative;display:grid;padding-top:14px}
.local fieldset{justify-content:center;align-content:flex-start;justify-self:center;max-width:190px;gap:4px;padding:0 4px}
.local button{max-width:100%;padding:2px 7px;font-size:13px;background:var(--paper);overflow-wrap:anywhere}
.local i{margin-right:7px;font-style:normal;font-size:11px}
.local .fault{color:var(--soft);border-style:dashed}
.alternatives{display:flex;flex-direction:column;align-items:flex-start;gap:10px;font-size:13px}
.alternatives label{max-width:100%}
.alternatives select{display:block;max-width:100%;margin-top:4px;padding:2px 6px}
@media (max-width:800px){.stepper .side{order:0}.stepper nav{float:none;margin:0 0 10px}.status{padding-left:14px;padding-right:14px}}
`;
