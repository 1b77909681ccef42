import type { ReadonlySignal } from '@preact/signals';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { RouteParams } from '../../ui/platform/routes.js';
import type { Stores } from '../../workbench/stores/index.js';

/** The state of the playground page that is shared by all of its branches. */
export interface PlaygroundState {
  /**
   * True if the displayed branch has run for longer than `maxSavedDurationMs`. The URL then holds only the part
   * up to that time.
   */
  readonly isTooLong: ReadonlySignal<boolean>;
  /** The UI state of the displayed branch. Showing another branch replaces it. */
  readonly stores: Stores;
  readonly routeParams: RouteParams<'playground'>;
  /** Returns a URL fragment for the displayed instant, or null without a run. The page's own URL can be two seconds older. */
  formatHash(): string | null;
  /** Discards the run and its branches, and shows the setup of a cluster with this many nodes. */
  setNodeCount(count: number): void;
  /** Returns true on the first call after the page is remounted. The caller should then restore keyboard focus. */
  claimFocus(): boolean;
}

export const PlaygroundContext = createContext<PlaygroundState | null>(null);

/** Returns the playground's state, or null on any other page. */
export function usePlayground(): PlaygroundState | null {
  return useContext(PlaygroundContext);
}
