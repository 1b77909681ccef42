import { canControl } from '../../cluster/cluster.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { groupChoice, groupSizes } from '../../screens/lobby/group-choice.js';
import { lobbyText } from '../../screens/lobby/text.js';
import { getVoterChoice } from '../../screens/lobby/voter-choice.js';
import { showGroup } from '../../stores/group-navigation.js';
import {
  useCluster,
  useCommands,
  useNavigation,
  useRoom,
  useRoster,
  useSelection,
} from '../../stores/index.js';
import { getGroups, requireRoom } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { Button } from '../../ui/Button.js';
import { groupsText } from './text.js';
import './group-choice.css';

/** Lets the host choose, before a run starts, between one cluster and groups of a given size. */
export function GroupSizeSelector() {
  const roster = useRoster();
  const text = groupsText.value;
  const able = getEligibleVoterTabs(roster.tabs).length;
  return (
    <fieldset class="group-choice" aria-label={text.howMany}>
      <span aria-hidden="true">{text.howMany}</span>
      <div class="views">
        {([null, ...groupSizes] as const).map((size) => {
          const disabledReason = size !== null && able < size ? text.needs(size) : null;
          return (
            <button
              key={size}
              type="button"
              aria-pressed={groupChoice.size === size}
              aria-disabled={disabledReason !== null}
              title={disabledReason ?? undefined}
              onClick={() => {
                if (disabledReason === null) groupChoice.choose(size);
              }}
            >
              {size === null ? text.one : text.of(size)}
            </button>
          );
        })}
      </div>
    </fieldset>
  );
}

/** A preview of the planned groups, which replaces the mesh diagram while the host is choosing groups. */
export function GroupPreview() {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const text = groupsText.value;
  const { plan } = getVoterChoice({ cluster, room, roster });
  if (plan === null) return null;
  const { groups, observers } = plan;
  return (
    <section class="panel group-preview" aria-label={text.label}>
      <header>
        <h2>{text.plan(groups.length, observers.length)}</h2>
        {groupChoice.isManual && (
          <Button kind="quiet" onClick={() => groupChoice.suggest()}>
            {lobbyText.value.suggest}
          </Button>
        )}
      </header>
      <ul class="group-lines">
        {groups.map((members, i) => (
          <GroupLine key={i} title={groupText.value.name(i + 1)} members={members} />
        ))}
        {observers.length > 0 && <GroupLine title={text.watch} members={observers} />}
      </ul>
      <p class="hint">{text.byHand}</p>
    </section>
  );
}

function GroupLine(props: { readonly title: string; readonly members: readonly string[] }) {
  return (
    <li>
      <span class="group-title">{props.title}</span>
      <GroupMemberNames members={props.members} />
    </li>
  );
}

/** Lists the names of the given tabs. */
function GroupMemberNames(props: { readonly members: readonly string[] }) {
  const roster = useRoster();
  return (
    <span class="group-members">
      {props.members.map((id) => (
        <span key={id} class={roster.tab(id)?.self === true ? 'member self' : 'member'}>
          {roster.nameOf(id)}
        </span>
      ))}
    </span>
  );
}

/** Lists the running groups, each with a button to view it and, for the host, a button to stop it. */
export function RunningGroups() {
  const cluster = useCluster();
  const room = useRoom();
  const commands = useCommands();
  const navigation = useNavigation();
  const selection = useSelection();
  const text = groupsText.value;
  return (
    <ul class="group-lines">
      {getGroups(room).map((group) => (
        <li key={group.run}>
          <button
            type="button"
            class="group-title"
            onClick={() => showGroup({ room, commands, navigation, selection }, group.run)}
          >
            {groupText.value.name(group.number)}
          </button>
          <GroupMemberNames members={group.voters} />
          {canControl(cluster) && (
            <Button
              kind="quiet"
              label={`${text.stop}: ${groupText.value.name(group.number)}`}
              onClick={() => commands.act(() => requireRoom(room).api.groups.stop(group.run))}
            >
              {text.stop}
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
