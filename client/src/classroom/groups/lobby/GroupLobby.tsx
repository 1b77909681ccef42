import type { GroupWork } from '../../../api/types.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { useRoom } from '../../../workbench/stores/index.js';
import { canManageRoom, getHostName, getOwnGroup } from '../../../workbench/stores/room.js';
import { groupText } from '../../../workbench/stores/text.js';
import { joiningText } from '../../home/text.js';
import { InvitePanel } from '../../lobby/invite/InvitePanel.js';
import { KeepScreenOnHint, LeaveButton } from '../../lobby/Lobby.js';
import { lobbyText } from '../../lobby/text.js';
import { formGroups, joinGroup } from '../actions.js';
import { formatMemberNames, listTables } from '../members.js';
import { PossibleSeats } from '../seats/Seats.js';
import { groupLobbyText } from '../text.js';
import { ActivityPanel } from './ActivityPanel.js';
import { SeatingPanel } from './SeatingPanel.js';
import '../../lobby/lobby.css';
import './group-lobby.css';

type Props = { readonly work: GroupWork };

/** The lobby's primary action for a teacher, which divides the class into groups. */
export function GroupLabsCard() {
  const text = groupLobbyText.value;
  return (
    <section class="panel start-card" aria-label={text.cardTitle}>
      <h2>{text.cardTitle}</h2>
      <p class="muted">{text.cardIntro}</p>
      <ActionButton action={formGroups} />
    </section>
  );
}

/** The lobby of a room that is divided into groups. A latecomer also sees it until they have a group. */
export function GroupLobby({ work }: Props) {
  if (!canManageRoom(useRoom())) return <StudentLobby work={work} />;
  return (
    <main class="group-lobby">
      <InvitePanel />
      <SeatingPanel work={work} />
      <ActivityPanel work={work} />
    </main>
  );
}

function StudentLobby({ work }: Props) {
  const room = useRoom();
  const text = groupLobbyText.value;
  const own = getOwnGroup(room);
  const canChoose = work.seating === 'choice';
  return (
    <main class="student-lobby">
      {own === undefined ? (
        <>
          <h1>{canChoose ? text.chooseGroup : joiningText.value.joined}</h1>
          <p class="muted">{canChoose ? text.chooseGroupHint : text.willBeSeated}</p>
        </>
      ) : (
        <>
          <h1>{text.ownGroup(own.number)}</h1>
          {!canChoose && <p class="own-group-members">{formatMemberNames(room, own.members)}</p>}
          <p class="muted">{lobbyText.value.willStart(getHostName(room))}</p>
        </>
      )}
      {canChoose && (
        <div class="table-choice">
          {listTables(work, room).map(({ number, members }) => (
            <ActionButton key={number} action={joinGroup({ number, members })}>
              <strong>{groupText.value.name(number)}</strong>{' '}
              <span>{members.length === 0 ? text.empty : formatMemberNames(room, members)}</span>
            </ActionButton>
          ))}
        </div>
      )}
      <PossibleSeats work={work} />
      <KeepScreenOnHint />
      <div>
        <LeaveButton />
      </div>
    </main>
  );
}
