import { useCluster, useSelection } from '../../../stores/index.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { formatBrowserName } from '../../lobby/tab-text.js';
import { linkText } from '../../lobby/text.js';
import { type ClusterMember, describeMemberState, useClusterMembers } from '../../members.js';
import { SingleStepHint } from '../playback/SingleStepHint.js';
import { ActiveFaults } from './ActiveFaults.js';
import { NodeFaultControls } from './NodeFaultControls.js';
import { NodeStateFields } from './NodeStateFields.js';
import { PendingEventsSection } from './PendingEvents.js';
import { inspectorText } from './text.js';
import './inspector.css';

/**
 * The panel for the selected node: its controls, its pending messages and timers, and its full state.
 * Frequently changing content comes last and has a fixed height, so that the buttons do not move.
 */
export function NodeInspector() {
  const cluster = useCluster();
  const selection = useSelection();
  const members = useClusterMembers();
  const member = members.find((each) => each.id === selection.node.value);
  return (
    <aside class="panel inspector" aria-label={inspectorText.value.title}>
      {member !== undefined && <NodeHead member={member} />}
      <div class="inspector-body">
        {member === undefined ? (
          <p class="empty">{inspectorText.value.choose}</p>
        ) : (
          <>
            {cluster.control !== null && (
              <>
                <SingleStepHint />
                <NodeFaultControls member={member} />
              </>
            )}
            <PendingEventsSection node={member.id} name={member.name} />
          </>
        )}
        <ActiveFaults />
        {member !== undefined && <NodeStateFields member={member} />}
      </div>
    </aside>
  );
}

function NodeHead(props: { readonly member: ClusterMember }) {
  const { member } = props;
  const link = member.tab === undefined ? '' : linkText.value[member.tab.link];
  const roundTrip = member.tab?.roundTripMs ?? null;
  const about = [
    describeMemberState(member),
    member.tab === undefined ? '' : formatBrowserName(member.tab),
    member.isSelf ? '' : link,
    roundTrip === null ? '' : `${Math.ceil(roundTrip)} ms`,
  ]
    .filter((part) => part !== '')
    .join(' · ');
  return (
    <div class="part head">
      <span class={`dot big ${member.look}`} style={{ '--epoch': getEpochColourCssVar(member.tint) }}>
        {member.node?.observation == null ? '' : member.number}
      </span>
      <div class="head-text">
        <h2 class="clip">{member.name}</h2>
        <p class="clip" title={about}>
          {about}
        </p>
      </div>
    </div>
  );
}
