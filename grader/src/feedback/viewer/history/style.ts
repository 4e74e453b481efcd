/** The styles of `HistoryView`. Their colors are those of `THEME`. */
export const HISTORY_STYLE = `
.history{display:flex;flex-direction:column;min-height:0;min-width:0}
.longest{flex:1;padding:0 24px 16px;overflow:auto;overflow-wrap:anywhere}.longest h2{margin:10px 0 4px;font-size:13px;color:var(--soft)}
.history .controls{padding:10px 24px;color:var(--soft);font-size:13px}.history select{margin:0 12px 0 4px;padding:2px 6px}
.history .scroller{flex:none;height:auto;max-height:45vh}
.history text{fill:var(--ink);direction:ltr;unicode-bidi:isolate;font-size:12px}.operation rect{fill:var(--panel);stroke:var(--soft)}.operation.unanswered rect{stroke-dasharray:4 3}
.operation text{stroke:none}.operation.outside text{fill:var(--soft)}
.operation.selected rect{stroke:var(--link);stroke-width:2}
.operation.blocked rect{stroke:var(--bad);stroke-width:2.5;fill:var(--bad-bg)}.operation.blocked text{fill:var(--bad);font-weight:700}
path.order{fill:none;stroke:var(--c0);stroke-width:2;opacity:.8}.point{fill:var(--c0);stroke:var(--paper)}.point.selected{fill:var(--link);r:6px}
.order-list{margin:0;padding-left:24px}
.order-list button{display:block;width:100%;text-align:left;border:0;background:none;padding:3px 6px}
.order-list button[aria-current]{outline:2px solid var(--link)}.order-list .state{color:var(--c2)}
`;
