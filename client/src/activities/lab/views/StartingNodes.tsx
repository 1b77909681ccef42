import { NoticeArea } from '../../../ui/Notice.js';
import { ClusterScene } from '../../../workbench/ClusterView.js';
import { StartingMembers, toStartingMember } from '../../../workbench/picture/use-picture.js';
import { useRoster } from '../../../workbench/stores/index.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import '../../../workbench/cluster-view.css';
import './lab.css';

/** Draws a group's nodes and links while its run starts. It omits their state, which could reveal a secret role. */
export function StartingNodes({ view: { driver, progress, round, present } }: LabViewProps) {
  const roster = useRoster();
  const players = progress.phase === 'setUp' ? progress.players : present;
  const spares = roster.tabs.filter(({ holder }) => holder && holder === players.at(-1));
  // A spare has its place before it has joined, so that the others do not move.
  const tabs = [...roster.tabs.filter(({ id }) => players.includes(id)), ...spares];
  const length = Math.max(players.length, round.minPlayers ?? driver.lab.minPlayers);
  const members = Array.from({ length }, (_, i) => {
    const tab = tabs[i];
    return tab ? toStartingMember(roster.nameOf(tab.id), tab) : { ...toStartingMember(''), id: `spare ${i}` };
  });
  return (
    <main class="cluster-view">
      <header>
        <p class="lab-sentence muted" role="status">
          {labsText.value.settingUp}
        </p>
      </header>
      <StartingMembers.Provider value={members}>
        <ClusterScene />
      </StartingMembers.Provider>
      <NoticeArea />
    </main>
  );
}
