import type { ComponentChildren } from 'preact';
import { deferTranslations } from '../ui/text/language.js';
import { createStores, type Stores } from '../workbench/stores/index.js';
import { mountCluster } from './mount.js';
import { followTraceScope } from './trace-scope.js';

/** Renders the page of a tab that opens or joins a room. It shows `home` until then. */
export function mountRoomPage(
  sources: Stores<'cluster' | 'room' | 'connection'>,
  element: Element,
  home: ComponentChildren,
): void {
  const stores = createStores(sources);
  followTraceScope(stores);
  deferTranslations();
  mountCluster(stores, element, { home });
}
