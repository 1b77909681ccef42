import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useNavigation, useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';
import { getAvailablePanels } from '../feature.js';
import { NodeInspector } from './inspector/NodeInspector.js';
import './side-panel.css';

/** The buttons that toggle the side panels, of which one is open at a time. */
export function SidePanelButtons() {
  const stores = useStores();
  const { navigation } = stores;
  return (
    <div class="panel-buttons">
      {getAvailablePanels(stores, 'sidePanels').map(({ name, label, isAlarm }) => (
        <Button
          key={name}
          pressed={navigation.panel.value === name}
          kind={isAlarm?.(stores) === true ? 'fault' : 'plain'}
          onClick={() => navigation.showPanel(navigation.panel.value === name ? null : name)}
        >
          {label(stores)}
        </Button>
      ))}
    </div>
  );
}

/** Renders the open side panel. It slides in above the other content, so that the layout does not shift. */
export function SidePanel() {
  const stores = useStores();
  const panel = stores.navigation.panel.value;
  const Content =
    panel === 'node'
      ? NodeInspector
      : getAvailablePanels(stores, 'sidePanels').find(({ name }) => name === panel)?.Content;
  if (panel === null || Content === undefined) return null;
  return (
    <Drawer key={panel} panel={panel}>
      <Content />
    </Drawer>
  );
}

function Drawer(props: { readonly panel: string; readonly children: JSX.Element }) {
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
    <div class="side-panel" data-panel={props.panel} ref={ref}>
      {props.children}
      <button
        type="button"
        class="side-panel-close"
        aria-label={commonText.value.close}
        title={commonText.value.close}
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
