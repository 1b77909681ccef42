import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { CostsPanel } from '../../features/costs/CostsPanel.js';
import { useNavigation } from '../../stores/index.js';
import type { SidePanelName } from '../../stores/navigation.js';
import { strings } from '../../strings/index.js';
import { EventLogPanel } from './EventLogPanel.js';
import { InvariantsPanel } from './InvariantsPanel.js';
import { LeasesPanel } from './LeasesPanel.js';
import { MembershipPanel } from './MembershipPanel.js';
import { NodeInspector } from './NodeInspector.js';
import { useAvailablePanels } from './SidePanelButtons.js';
import { SpaceTimePanel } from './SpaceTimePanel.js';

const contents: { readonly [P in SidePanelName]: () => JSX.Element | null } = {
  messages: SpaceTimePanel,
  events: EventLogPanel,
  invariants: InvariantsPanel,
  membership: MembershipPanel,
  costs: CostsPanel,
  leases: () => <LeasesPanel />,
  node: NodeInspector,
};

/** Renders the open side panel. It slides in above the other content, so that the layout does not shift. */
export function SidePanel() {
  const navigation = useNavigation();
  const panel = navigation.panel.value;
  const panels = useAvailablePanels();
  if (panel === null || !(panel === 'node' || panels.includes(panel))) return null;
  const Content = contents[panel];
  return (
    <Drawer key={panel} panel={panel}>
      <Content />
    </Drawer>
  );
}

function Drawer(props: { readonly panel: SidePanelName; readonly children: JSX.Element }) {
  const navigation = useNavigation();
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
    <div class={`side-panel ${props.panel}`} ref={ref}>
      {props.children}
      <button
        type="button"
        class="side-panel-close"
        aria-label={strings.value.common.close}
        title={strings.value.common.close}
        onClick={() => navigation.showPanel(null)}
      >
        ×
      </button>
    </div>
  );
}

function focus(element: Element): void {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
}
