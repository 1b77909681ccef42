import type { SeatClaim } from '../../../api/groups.js';
import { findReturningStudent } from '../../../room/groups/seat-claims.js';
import { Notice } from '../../../ui/Notice.js';
import { type Action, ActionButton, controlRoom } from '../../../workbench/actions/action.js';
import { useStores } from '../../../workbench/stores/index.js';
import {
  canManageRoom,
  getCurrentGroup,
  getOwnGroup,
  getRoomInfo,
  getTabs,
} from '../../../workbench/stores/room.js';
import { getMemberName } from '../names.js';
import { formatClaimCode } from './claim-code.js';
import { seatsText } from './text.js';

function answerClaim(claim: SeatClaim, isConfirmed: boolean): Action {
  return {
    label: () => seatsText.value[isConfirmed ? 'confirm' : 'decline'],
    kind: () => (isConfirmed ? 'main' : 'plain'),
    perform: controlRoom(({ groups }) => groups.answerClaim(claim, isConfirmed)),
  };
}

/** Asks a tablemate or a teacher about the oldest claim that they can answer. */
export function ClaimPrompt() {
  const { room, roster } = useStores();
  const info = getRoomInfo(room);
  const canAnswer = (seat: string): boolean =>
    roster.tab(seat)?.presence !== 'here' &&
    (canManageRoom(room) || (!info?.locked && getOwnGroup(room)?.members.includes(seat) === true));
  const claim = info?.groupWork?.claims?.find(({ seat }) => seat !== null && canAnswer(seat));
  if (!claim?.seat) return null;
  return (
    <Notice key={claim.node} kind="request" onClose={null}>
      <p>{seatsText.value.request(getMemberName(room, claim.seat), formatClaimCode(claim.node))}</p>
      <div class="buttons">
        <ActionButton action={answerClaim(claim, true)} />
        <ActionButton action={answerClaim(claim, false)} />
      </div>
    </Notice>
  );
}

/** In a room without groups, asks a teacher whether a newcomer is the absent student with the same name. */
export function NamesakePrompt() {
  const { room } = useStores();
  const claim = canManageRoom(room) && !getRoomInfo(room)?.groupWork && findReturningStudent(getTabs(room));
  if (!claim) return null;
  return (
    <Notice key={claim.node} kind="request">
      <p>{seatsText.value.namesake(getMemberName(room, claim.node), getMemberName(room, claim.seat))}</p>
      <ActionButton action={answerClaim(claim, true)} />
    </Notice>
  );
}

/** In a room without groups, explains to a student who has returned with a new key why their node does not vote. */
export function EmptyDiskNotice() {
  const { cluster, room, roster } = useStores();
  const { voters, run } = cluster.status.value;
  const self = roster.self?.id ?? '';
  if (getCurrentGroup(room) !== null) return null;
  if (voters.includes(self) || !voters.some((id) => roster.tab(id)?.replacedBy === self)) return null;
  return (
    <Notice key={run}>
      <p>{seatsText.value.emptyDisk}</p>
    </Notice>
  );
}
