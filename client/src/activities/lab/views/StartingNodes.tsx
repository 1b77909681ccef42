import { NoticeArea } from '../../../ui/Notice.js';
import { ClusterScene } from '../../../workbench/ClusterView.js';
import { StartingMembers, toStartingMember } from '../../../workbench/picture/use-picture.js';
import { useRoster } from '../../../workbench/stores/index.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

/** Draws a group's nodes and links while its run starts. It omits their state, which could reveal a secret role. */
export function StartingNodes({ view: { present } }: LabViewProps) {
  const roster = useRoster();
  const members = roster.tabs
    .filter(({ id, holder }) => present.includes(holder ?? id))
    .map((tab) => toStartingMember(roster.nameOf(tab.id), tab));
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
