import { findGroupOf } from '../../../api/seating.js';
import type { GroupWork, TabInfo } from '../../../api/types.js';
import { findClaim, listPossibleSeats, seemsToHaveSeat } from '../../../room/groups/seat-claims.js';
import { type Action, ActionButton, controlRoom } from '../../../workbench/actions/action.js';
import { type Stores, useStores } from '../../../workbench/stores/index.js';
import { canManageRoom, getRoomInfo, getTabs, isStudyGroup } from '../../../workbench/stores/room.js';
import { groupText } from '../../../workbench/stores/text.js';
import { formatClaimCode } from './claim-code.js';
import { seatsText } from './text.js';
import '../lobby/group-lobby.css';

type Props = { readonly work: GroupWork };

const joinAsNew: Action = {
  label: () => seatsText.value.isNew,
  perform: controlRoom(({ groups }) => groups.claimSeat(null)),
};

function claimSeat({ id, name, presence }: TabInfo, isClaimed: boolean): Action {
  return {
    label: () => seatsText.value.claim(name),
    isPressed: () => isClaimed,
    disabledReason: () => (presence === 'here' ? seatsText.value.stillOpen(name) : null),
    perform: controlRoom(({ groups }) => groups.claimSeat(id)),
  };
}

/** Returns whether this tab has to say whose it is before it gets a seat. */
export function isSeatInQuestion({ room, roster: { self } }: Stores, work: GroupWork): boolean {
  const isTeacher = canManageRoom(room) && !isStudyGroup(room) && self?.replacedBy === undefined;
  if (!self || self.watching || self.holder || isTeacher) return false;
  // While a class is sitting down, most tabs are new. The lobby lists the absent seats below the tables.
  return work.seating === 'choice' && work.assignment === null
    ? seemsToHaveSeat(work, getTabs(room), self.id)
    : listPossibleSeats(work, getTabs(room), self.id).length > 0;
}

/** The page on which a tab without a seat claims an absent student's, or asks for a new one. */
export function SeatQuestion({ work }: Props) {
  const { room, roster } = useStores();
  const text = seatsText.value;
  const claim = findClaim(work, roster.self?.id ?? '');
  const ask = getRoomInfo(room)?.locked ? text.askHost : text.askTablemate;
  return (
    <main class="student-lobby">
      <h1>{claim ? text.waiting : text.question}</h1>
      <div role="status">
        <p class="muted">{claim ? ask : text.intro}</p>
        {claim && <p class="own-group-members mono">{formatClaimCode(claim.node)}</p>}
      </div>
      <PossibleSeats work={work} />
      <ActionButton action={joinAsNew} />
    </main>
  );
}

/** One button for each seat that may be this student's. */
export function PossibleSeats({ work }: Props) {
  const { room, roster } = useStores();
  const text = seatsText.value;
  const self = roster.self?.id ?? '';
  const seats = listPossibleSeats(work, getTabs(room), self);
  const open = seats.find(({ presence }) => presence === 'here');
  if (seats.length === 0) return null;
  return (
    <>
      <div class="table-choice">
        {seats.map((tab) => (
          <ActionButton key={tab.id} action={claimSeat(tab, findClaim(work, self)?.seat === tab.id)}>
            <strong>
              {findClaim(work, self)?.seat === tab.id && '✓ '}
              {text.claim(tab.name)}
            </strong>{' '}
            {!isStudyGroup(room) && (
              <span>{groupText.value.name(findGroupOf(work.groups, tab.id)?.number ?? 0)}</span>
            )}
          </ActionButton>
        ))}
      </div>
      {open && <p class="hint">{text.stillOpen(open.name)}</p>}
    </>
  );
}
