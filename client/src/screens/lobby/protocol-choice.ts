import { signal } from '@preact/signals';
import { defaultProtocolName, findManifest } from '@quorate/shared/manifest';
import { getProtocolKind, isRunActive } from '../../cluster/cluster.js';
import type { RoomSignals } from '../../room/index.js';
import type { Stores } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { broadcastLobbyText, lobbyText } from './text.js';

const picked = signal<string | null>(null);

/** The protocol to run next: the one picked since the page was opened, or else the one that ran last. */
export function getChosenProtocol(room: RoomSignals | null): string {
  return picked.value ?? getRoomInfo(room)?.lastProtocol ?? defaultProtocolName;
}

/**
 * Returns the lobby's UI text, adapted to the running or chosen protocol. For example, broadcast protocols
 * have no voters, so their text avoids that word.
 */
export function getLobbyText({ cluster, room }: Stores<'cluster' | 'room'>): typeof lobbyText.value {
  const lobby = lobbyText.value;
  const broadcastLobby = broadcastLobbyText.value;
  const kind = isRunActive(cluster) ? getProtocolKind(cluster) : findManifest(getChosenProtocol(room))?.kind;
  return kind === 'broadcast' ? { ...lobby, ...broadcastLobby } : lobby;
}

export function chooseProtocol(name: string): void {
  picked.value = name;
}
