import type { ReadonlySignal } from '@preact/signals';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Stores } from '../../stores/index.js';

/** The state of the playground page that is shared by all of its branches. */
export interface PlaygroundState {
  /**
   * True if the history of user actions has grown too long to be saved in the page's URL. The URL then keeps
   * the last history that fitted.
   */
  readonly isTooLong: ReadonlySignal<boolean>;
  /** The UI state of the displayed branch. Showing another branch replaces it. */
  readonly stores: Stores;
}

export const PlaygroundContext = createContext<PlaygroundState | null>(null);

/** Returns the playground's state, or null on any other page. */
export function usePlayground(): PlaygroundState | null {
  return useContext(PlaygroundContext);
}
