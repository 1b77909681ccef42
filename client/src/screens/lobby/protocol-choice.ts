import { signal } from '@preact/signals';
import { findManifest } from '@quorate/shared/manifest';
import { strings } from '../../strings/index.js';
import type { Screen } from '../screen.js';

const picked = signal<string | null>(null);

/** The protocol to run next: the one picked since the page was opened, or else the one that ran last. */
export function getChosenProtocol({ app }: Screen): string {
  return picked.value ?? app.room.value?.lastProtocol ?? 'raft';
}

/**
 * Returns the lobby's UI text, adapted to the running or chosen protocol. For example, broadcast protocols
 * have no voters, so their text avoids that word.
 */
export function getLobbyText(screen: Screen): typeof strings.value.lobby {
  const { lobby, broadcastLobby } = strings.value;
  const kind = screen.isRunActive ? screen.kind : findManifest(getChosenProtocol(screen))?.kind;
  return kind === 'broadcast' ? { ...lobby, ...broadcastLobby } : lobby;
}

export function chooseProtocol(name: string): void {
  picked.value = name;
}
