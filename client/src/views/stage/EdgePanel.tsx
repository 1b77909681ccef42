import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { strings } from '../../strings/index.js';
import { type Panel, useScreen } from '../screen.js';
import { Costs } from './Costs.js';
import { Happened } from './Happened.js';
import { Inspector } from './Inspector.js';
import { Leases } from './Leases.js';
import { Membership } from './Membership.js';
import { usePanels } from './PanelButtons.js';
import { Rules } from './Safety.js';
import { SpaceTime } from './SpaceTime.js';

const contents: { readonly [P in Panel]: () => JSX.Element | null } = {
  messages: SpaceTime,
  events: Happened,
  rules: Rules,
  votes: Membership,
  costs: Costs,
  leases: () => <Leases />,
  node: Inspector,
};

/** Renders the open side panel. It slides in above the other content, so that the layout does not shift. */
export function EdgePanel() {
  const screen = useScreen();
  const panel = screen.panel.value;
  const panels = usePanels();
  if (panel === null || !(panel === 'node' || panels.includes(panel))) return null;
  const Content = contents[panel];
  return (
    <Edge key={panel} panel={panel}>
      <Content />
    </Edge>
  );
}

function Edge(props: { readonly panel: Panel; readonly children: JSX.Element }) {
  const screen = useScreen();
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const edge = ref.current;
    const opener = document.activeElement;
    // If the focus is inside the panel when it closes, return it to the element that opened the panel.
    return () => {
      if (edge?.contains(document.activeElement) === true && opener instanceof Element) focus(opener);
    };
  }, []);
  return (
    <div class={`edge ${props.panel}`} ref={ref}>
      {props.children}
      <button
        type="button"
        class="edge-close"
        aria-label={strings.value.common.close}
        title={strings.value.common.close}
        onClick={() => screen.showPanel(null)}
      >
        ×
      </button>
    </div>
  );
}

function focus(element: Element): void {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
}
