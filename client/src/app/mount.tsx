import { type ComponentChildren, render } from 'preact';
import { mountPage } from '../ui/mount-page.js';
import type { Action } from '../workbench/actions/action.js';
import { installKeyboardShortcuts } from '../workbench/actions/keyboard.js';
import { getPageActions } from '../workbench/actions/page-actions.js';
import { findReplacementActions } from '../workbench/feature.js';
import { type Stores, StoresProvider } from '../workbench/stores/index.js';
import { PlaygroundContext, type PlaygroundState } from './playground/context.js';
import { type CustomPage, Root } from './Root.js';

/** The optional, page-specific content and state that `mountCluster` renders along with the cluster. */
export type PageContexts = {
  readonly playground?: PlaygroundState;
  readonly page?: CustomPage;
  /** The page to show until this tab enters a room, including its header. */
  readonly home?: ComponentChildren;
  /** The page's own actions, which replace those of a room. */
  readonly actions?: readonly Action[];
};

/** Renders a cluster's screens into an element. Returns a function that unmounts them. */
export function mountCluster(stores: Stores, element: Element, contexts: PageContexts = {}): () => void {
  const { playground = null, page = null, actions = null } = contexts;
  const getActions = () => getPageActions(stores, actions ?? findReplacementActions(stores));
  // Install the shortcuts before rendering, because an effect would miss keys pressed before the first frame.
  const removeShortcuts = installKeyboardShortcuts(stores, getActions);
  mountPage(
    <StoresProvider stores={stores}>
      <PlaygroundContext.Provider value={playground}>
        <Root getActions={getActions} customPage={page} home={contexts.home} />
      </PlaygroundContext.Provider>
    </StoresProvider>,
    element,
  );
  return () => {
    removeShortcuts();
    render(null, element);
  };
}
