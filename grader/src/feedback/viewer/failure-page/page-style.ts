import { LOG_STYLE } from '../logs/style.ts';
import { STATE_STYLE } from '../states/style.ts';

/** The styles of pages with a run. Their colors are those of `THEME`. */
export const PAGE_STYLE = `${LOG_STYLE}${STATE_STYLE}
html,body,#root{height:100%}
.page{display:flex;flex-direction:column;min-height:100%}
.page>header{padding:14px 24px 12px;border-bottom:1px solid var(--line)}
.page p{margin:4px 0}
.crumbs,.why{color:var(--soft);max-width:140ch}.crumbs{font-size:13px}
.page>header .choice{float:right;font-size:13px;margin-left:16px}
.examples{font-size:14px}.examples summary{color:var(--link);cursor:pointer;width:fit-content}
.examples nav{columns:30em;margin-top:6px}.examples a{display:block;padding:2px 0;break-inside:avoid;color:var(--link);text-decoration:none}
.examples a:hover{text-decoration:underline}.examples a[aria-current]{color:var(--ink)}.page .lesson p{margin:0 0 8px}
.unseen{position:absolute!important;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
button.link{border:0;background:none;padding:0;color:var(--link);text-decoration:underline;font-size:13px;font-weight:400}
fieldset{border:0;padding:0;margin:0;display:flex;flex-wrap:wrap;gap:2px 12px;min-width:0}
.choice{gap:0}
.choice button{border-radius:0;margin-left:-1px;padding:2px 10px}
.choice button:first-of-type{border-radius:7px 0 0 7px}.choice button:last-of-type{border-radius:0 7px 7px 0}
button[aria-pressed=true]:not(.link){background:var(--ink);border-color:var(--ink);color:var(--paper)}
.pane{display:flex;flex-direction:column;flex:1;min-height:0;min-width:0}
.panes{display:grid;grid-template-columns:minmax(0,2.55fr) minmax(380px,1fr);flex:1;min-height:0}
.toolbar{display:flex;flex-wrap:wrap;gap:6px 16px;align-items:center;padding:4px 12px;font-size:13px;color:var(--soft)}
.toolbar label{white-space:nowrap}.toolbar input[type=checkbox]{vertical-align:-2px;margin:0 5px 0 0}
.find{width:110px}
.scroller{flex:1 1 auto;overflow:auto;position:relative;min-height:0}
.names{position:sticky;top:0;z-index:1}
.page h1{font-size:19px;margin-bottom:0}
.page>.pane{flex:none;padding:4px 12px 8px}.page>.whole{max-height:max(62vh,380px);padding-bottom:0}
.page>.pane .picture{margin:0 auto}
.below{display:flex;flex:1;border-top:1px solid var(--line)}.below>*{flex:1 1 0;min-width:0}.below>:empty,.tables-and-notes:not(:has(>*>*)){display:none}
.notes,.nodes{overflow:auto}.notes:empty,.nodes:empty{display:none}.notes,.nodes,.side{outline-offset:-2px}
.below .side{flex-grow:1.15;gap:8px;padding-top:12px}.below .side .step-title{margin:0}.below .logs{max-height:none;border:0}
.below .event-details{display:flex;flex-wrap:wrap;gap:0 12px;align-items:baseline}.below .event-details h2{width:100%}
.explained,.prints{padding:8px 24px 4px}.prints summary{font-size:13px;color:var(--soft)}.prints pre{margin:4px 0;white-space:pre-wrap;overflow-wrap:anywhere}
.side{display:flex;flex-direction:column;gap:18px;padding:14px 20px 20px;overflow:auto;background:var(--panel);border-left:1px solid var(--line);overflow-wrap:anywhere}
.side h2{margin:0 0 6px;font-size:13px;font-weight:600;color:var(--soft);display:flex;justify-content:space-between;gap:12px}
.side .step-title{font-size:15px;color:var(--ink)}.step-title small{font-weight:400;color:var(--soft);white-space:nowrap}
.message code{color:var(--soft)}
.effects{font-size:14px;margin:0;padding-left:20px}
.page p.replay{margin:10px 0 0;font-size:14px;overflow-wrap:anywhere}.replay code{user-select:all}
.timeline{display:flex;align-items:center;gap:10px;padding:8px 24px;border-top:1px solid var(--line)}
.timeline button{min-width:36px;padding:5px 0}
.timeline strong{white-space:nowrap;font-variant-numeric:tabular-nums}
.track{position:relative;flex:1;height:30px;display:flex;align-items:center;gap:1px;min-width:60px}
.track span{flex:1;height:8px;border-radius:2px;background:var(--faint);opacity:.6}
.track .fault{background:var(--ink);opacity:.7}.track .wrong{background:var(--bad);height:20px;opacity:1}
.track b{position:absolute;width:12px;height:26px;margin-left:-6px;border:2px solid var(--ink);border-radius:5px}
.track input{position:absolute;inset:0;width:100%;height:100%;margin:0;opacity:0;cursor:pointer}
.track:focus-within{outline:2px solid var(--link);outline-offset:2px;border-radius:4px}
.keys{color:var(--soft);font-size:13px;white-space:nowrap}
kbd{font-size:12px;border:1px solid var(--faint);border-radius:4px;padding:0 5px}
@media (max-width:800px){
  .page>header .choice{float:none;margin:0 0 8px}
  .page{height:auto}.page>header,.timeline,.toolbar{padding-left:14px;padding-right:14px}.page h1{font-size:18px}
  .panes,.below{display:block}.side{border:0}.side,.explained,.prints{padding:12px 14px}
  .panes .scroller,.notes:has(.prints){max-height:70vh}.keys,.find{display:none}
}
@media print{
  .page,.panes,.pane,.below{height:auto;display:block}.page>.whole,.page .notes{max-height:none}.scroller{overflow:visible}.toolbar,.timeline,.replay{display:none}
  .picture{max-width:100%;height:auto}.side{background:none;border:0}
}
`;
