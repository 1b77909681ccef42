import type { NodeId } from '@quorate/shared/core';
import { useMemo } from 'preact/hooks';
import { findLatestAuthor } from '../../../model/narration/latest-author.js';
import { useRoster, useStores } from '../../../stores/index.js';
import { diagramText } from './text.js';
import './cluster.css';

/** The height of the row below the ring in which the client is drawn. */
export const clientRowEm = 2;

/**
 * Returns the client that most recently submitted a command. Ignores servers, which the diagram already draws
 * in its ring of nodes.
 */
export function useLatestClient(): NodeId | undefined {
  const { viewStore, roster } = useStores();
  const { narration } = viewStore.panels.value;
  const { clients } = roster;
  return useMemo(
    () => findLatestAuthor(narration, clients),
    [narration.committed, narration.uncommitted, narration.proposals, clients.join()],
  );
}

export function ClientBox({ client }: { readonly client: NodeId }) {
  const roster = useRoster();
  return (
    <p class="client-box">
      <strong>{roster.nameOf(client)}</strong> <small class="muted">{diagramText.value.client}</small>
    </p>
  );
}
