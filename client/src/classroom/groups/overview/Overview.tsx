import type { GroupAssignment } from '../../../api/types.js';
import { QrCode } from '../../../ui/QrCode.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getGroups, getRoomInfo } from '../../../workbench/stores/room.js';
import { groupText } from '../../../workbench/stores/text.js';
import { formatRoomCode, useInvite } from '../../lobby/invite/invite.js';
import { MembersButton } from '../../lobby/members/MembersDialog.js';
import { lobbyText } from '../../lobby/text.js';
import { compareResults, toggleAllPaused } from '../actions.js';
import { describeActivity } from '../activity.js';
import { ClassPage } from '../ClassPage.js';
import { LabHint } from '../LabHint.js';
import { listUnseated } from '../lobby/tables.js';
import { groupStatusText, groupsText } from '../text.js';
import { GroupRow } from './GroupRow.js';
import { useGroupStatus } from './useGroupStatus.js';
import './overview.css';

/** Maximum number of groups whose full rows fit on one screen. */
const maxFullRows = 6;
/** Maximum number of groups that fit on the projector with two lines each. */
const maxDenseRows = 14;
/** Maximum number of groups that leave space for the QR code on the projector. */
const maxRowsWithQrCode = 3;

/** Shows one row for each group, and highlights the groups that need help. */
export function Overview({ assignment }: { readonly assignment: GroupAssignment }) {
  const {
    room,
    navigation: { isProjector },
  } = useStores();
  const describe = useGroupStatus(assignment);
  const text = groupsText.value;
  const { activity } = assignment;
  const rows = getGroups(room).map((group) => ({ group, status: describe(group) }));
  const stuckCount = rows.filter(({ status }) => status.kind === 'stuck').length;
  const caption = [
    text.kinds[activity.kind],
    groupText.value.count(rows.length),
    ...(assignment.paused ? [groupStatusText.value.paused] : []),
    ...(stuckCount > 0 ? [groupStatusText.value.needHelp(stuckCount)] : []),
  ];
  const density =
    rows.length > maxDenseRows ? 'is-long is-crowded' : rows.length > maxFullRows ? 'is-long' : '';
  return (
    <ClassPage caption={caption.join(' · ')} title={describeActivity(activity).title} controls={<Controls />}>
      <ul class={`group-rows ${density}`} aria-label={text.allGroups}>
        {rows.map((row) => (
          <GroupRow key={row.group.number} activity={activity} {...row} />
        ))}
      </ul>
      <LabHint activity={activity} />
      <Latecomers hasQrCode={isProjector && rows.length <= maxRowsWithQrCode} />
    </ClassPage>
  );
}

function Controls() {
  return (
    <>
      <ActionButton action={toggleAllPaused} />
      <ActionButton action={compareResults} />
    </>
  );
}

/** Shows how to join, and who has joined without choosing a group. */
function Latecomers({ hasQrCode }: { readonly hasQrCode: boolean }) {
  const { room, navigation } = useStores();
  const invite = useInvite();
  const work = getRoomInfo(room)?.groupWork;
  const names = work ? listUnseated(work, room).map(({ name }) => name) : [];
  return (
    <footer class="latecomers">
      <p>
        <span class="muted">
          {getRoomInfo(room)?.locked ? `${lobbyText.value.locked} ·` : groupsText.value.latecomers}{' '}
          {invite.address}
        </span>{' '}
        <strong>{formatRoomCode(invite.code)}</strong>
      </p>
      {names.length > 0 && <p>{groupStatusText.value.unseated(names.join(', '))}</p>}
      {!navigation.isProjector && (
        <div class="buttons">
          <MembersButton />
        </div>
      )}
      {hasQrCode && <QrCode text={invite.link} label={invite.link} />}
    </footer>
  );
}
