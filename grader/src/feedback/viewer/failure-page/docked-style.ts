/**
 * The page of a failure fills the window, and only its panes scroll.
 *
 * The picture is above the state, and beside them the explanation is above the code. Without a picture, the explanation
 * takes its place. A long table of lost fields scrolls, so that the disk below it stays in view.
 * A narrow window and paper have the panes one below the other.
 */
export const DOCKED_STYLE = `
.nodes>.field-table{margin:6px 14px}.nodes>.field-table :is(th,td){padding-right:20px}.nodes>.field-table tr:first-child th{font:600 13px var(--sans);color:var(--ink);white-space:nowrap}
@media screen and (min-width:801px){
  .docked{display:grid;height:100%;min-height:520px;grid-template:"head head" auto "notes code" minmax(0,1fr) "state code" fit-content(35%)/50% 50%}
  .docked:has(.notes-and-code){grid-template:"head head" auto "run code" fit-content(60%) "state code" minmax(0,1fr)/64% 36%}
  .docked .below,.docked .tables-and-notes{display:contents}
  .docked>header{grid-area:head;max-height:20vh;overflow:auto;padding:6px 16px}.docked h1{margin:0;font-size:16px}
  .docked>.pane,.docked>.history{grid-area:run;max-height:none;padding:0;overflow:hidden}
  .docked>.history{display:block;overflow:auto}
  .docked .scroller{padding-bottom:6px}.docked .timeline{padding:2px 12px}
  .notes-and-code{grid-area:code;display:flex;flex-direction:column;min-height:0;border-left:1px solid var(--line)}
  .notes-and-code .notes{flex:none;max-height:45%}.notes-and-code .side{flex:1 1 0;border-left:0}
  .docked .notes-and-code .prints{padding-top:0}.notes-and-code .explanation{gap:6px}.notes-and-code .chain{order:1}.notes-and-code .side .step-title{font-size:14px;line-height:1.3}
  .docked .notes{grid-area:notes}.docked .explained,.docked .prints{padding:8px 14px}
  .nodes>.field-table:has(+.field-table){display:block;max-height:6.8em;overflow:auto}
  .docked .nodes{grid-area:state;border-top:1px solid var(--line)}.docked .states{padding:0 8px 8px;border:0}
  .docked .side{grid-area:code;position:relative;gap:4px;padding:0 12px 12px;border-top:1px solid var(--line);scroll-padding-top:64px}
  .docked .side>:first-child{padding-top:6px}
  .docked .debugger-heading{position:sticky;top:0;z-index:1;margin:0;padding:4px 0;background:var(--panel)}
}
`;
