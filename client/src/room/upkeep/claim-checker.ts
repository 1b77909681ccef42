import type { NodeId } from '@quorate/shared/core';
import { isHostOrCoHost } from '@quorate/shared/wire';
import { QuorateError } from '../../api/error.js';
import type { DocumentChange } from '../changes/changes.js';
import { getCurrentKey } from '../document/replaced-keys.js';
import type { Room } from '../room.js';

/** Checks what the room document does not show about a claim to a seat. */
export class ClaimChecker {
  readonly #room: Room;
  /** The members of each student's table when this tab last saw that student. */
  #tablemates = new Map<NodeId, readonly NodeId[]>();

  constructor(room: Room) {
    this.#room = room;
  }

  /** Call this whenever the seating or a tab's presence has changed. */
  recordTablemates(): void {
    const { document, reachability, isSigner } = this.#room;
    const groups = (isSigner && document?.groupWork?.groups) || [];
    // Members are listed in the order in which they sat down, which is all that a reloaded tab knows.
    const recall = (node: NodeId, i: number, members: readonly NodeId[]) =>
      [
        node,
        reachability.isPresent(node) ? members : (this.#tablemates.get(node) ?? members.slice(0, i)),
      ] as const;
    this.#tablemates = new Map(groups.flatMap(({ members }) => members.map(recall)));
  }

  /** Returns why `by` cannot make this change, or null if it can or the change does not concern a claim. */
  check(change: DocumentChange, by: NodeId): QuorateError | null {
    if (change.kind === 'answerClaim' && change.isConfirmed)
      return this.#checkAbsence(change.claim.seat) ?? this.#checkConfirmer(change.claim.seat, by);
    if (change.kind !== 'claimSeat') return null;
    return this.#room.info().tabs.some(({ id, watching }) => id === change.node && !watching)
      ? this.#checkAbsence(change.seat)
      : new QuorateError('watching', 'An observer cannot join a group.');
  }

  #checkAbsence(seat: NodeId | null): QuorateError | null {
    const { reachability } = this.#room;
    if (seat === null || reachability.isLingering(seat)) return null;
    if (!reachability.hasMemberList && !reachability.isInScope(seat))
      return new QuorateError('unreachable', 'The server is not connected.');
    return reachability.isPresent(seat) ? new QuorateError('not-allowed', 'That student is present.') : null;
  }

  /** Without this check, anyone could sit down beside an absent student and confirm their own second key. */
  #checkConfirmer(seat: NodeId | null, by: NodeId): QuorateError | null {
    const { document, admission } = this.#room;
    const isStranger = this.#tablemates
      .get(seat ?? '')
      ?.every((node) => getCurrentKey(document, node) !== by);
    return isStranger && !isHostOrCoHost(admission.policy, by)
      ? new QuorateError(
          'not-host',
          'The host’s tab has not seen you at a table with that student. Ask another member or the host.',
        )
      : null;
  }
}
