/**
 * The page of a failure fills the window, and only its panes scroll.
 *
 * The picture and the explanation are above the state and the code. Without a picture, the code has the whole height.
 * A narrow window and paper have the panes one below the other.
 */
export const DOCKED_STYLE = `
@media screen and (min-width:801px){
  .docked{display:grid;height:100%;min-height:520px;grid-template:"head head" auto "notes code" minmax(0,1fr) "state code" fit-content(35%)/50% 50%}
  .docked:has(>.pane,>.history){grid-template:"head head head" auto "run run notes" minmax(0,47fr) "state code code" minmax(0,53fr)/52% 20% 28%}
  .docked .below,.docked .tables-and-notes{display:contents}
  .docked>header{grid-area:head;max-height:20vh;overflow:auto;padding:6px 16px}.docked h1{margin:0;font-size:16px}
  .docked>.pane,.docked>.history{grid-area:run;max-height:none;padding:0;border-right:1px solid var(--line)}
  .docked>.history{display:block;overflow:auto}
  .docked .timeline{padding:2px 12px}
  .docked .notes{grid-area:notes}.docked .explained,.docked .prints{padding:8px 14px}
  .docked .nodes{grid-area:state;border-top:1px solid var(--line)}.docked .states{padding:0 8px 8px;border:0}
  .docked .side{grid-area:code;position:relative;gap:4px;padding:0 12px 12px;border-top:1px solid var(--line);scroll-padding-top:64px}
  .docked .side>:first-child{padding-top:6px}
  .docked .debugger-heading{position:sticky;top:0;z-index:1;margin:0;padding:4px 0;background:var(--panel)}
}
`;
