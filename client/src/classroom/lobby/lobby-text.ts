import { findManifest } from '@quorate/protocols/manifest';
import { getLobbyProtocol } from '../../workbench/setup/run-choices.js';
import type { Stores } from '../../workbench/stores/index.js';
import { broadcastLobbyText, lobbyText } from './text.js';

/**
 * Returns the lobby's UI text, adapted to the running or chosen protocol. For example, broadcast protocols
 * have no voters, so their text avoids that word.
 */
export function getLobbyText(stores: Stores<'cluster' | 'room'>): typeof lobbyText.value {
  const isBroadcast = findManifest(getLobbyProtocol(stores))?.kind === 'broadcast';
  return isBroadcast ? { ...lobbyText.value, ...broadcastLobbyText.value } : lobbyText.value;
}
