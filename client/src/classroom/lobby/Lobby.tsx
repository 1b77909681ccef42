import { Slot } from '../../workbench/feature.js';
import { useStores } from '../../workbench/stores/index.js';
import { InvitePanel } from './invite/InvitePanel.js';
import { ParticipantsPanel } from './participants/ParticipantsPanel.js';
import { StartPanel } from './StartPanel.js';
import { isWaitingForHost, WaitingPanel } from './WaitingPanel.js';
import './lobby.css';

/** The lobby screen: how to join, who has joined, and what to start. Everything else is in its settings. */
export function Lobby() {
  const isWaiting = isWaitingForHost(useStores());
  return (
    <main class="lobby">
      <InvitePanel />
      <ParticipantsPanel />
      <div class="lobby-start">
        <Slot name="aboveStart" />
        {isWaiting ? <WaitingPanel /> : <StartPanel />}
      </div>
    </main>
  );
}
