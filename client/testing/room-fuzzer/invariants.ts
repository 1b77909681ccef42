import type { TabInfo } from '../../src/api/types.js';
import type { RoomDocumentVersion } from '../../src/room/index.js';
import { isRemovedFromRoom } from '../../src/room/state/changes/permissions.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import type { ActionHistory } from './action-history.js';
import { forgedBrowser, forgedDocumentTabName, uncheckedRenameTabName } from './attacks.js';

/** Maximum time between a crash command and the crash that it causes. */
const crashWithinMs = 60_000;
/** Time that a tab needs to process its queued messages after it is unfrozen. */
const awakeAfterMs = 5_000;

/** Maximum time for a newly linked tab to receive the room document. */
const documentDeadlineMs = 1_000;
/** Deadline for a remote command: 10 s to establish a link, 5 s for the reply, and a margin. */
const answeredWithinMs = 16_000;

/** A violated room invariant and a description of the violation. */
export type RoomViolation = { readonly invariant: string; readonly reason: string };

/** Checks the invariants that must hold at all times in a simulated room. */
export class RoomInvariantChecker {
  readonly #sim: SimulatedRoom;
  readonly #actionHistory: ActionHistory;
  /** The current room document version of each tab, by node id. */
  readonly #versions = new Map<string, RoomDocumentVersion>();
  /** When each node was last seen running. */
  readonly #ranAtMs = new Map<string, number>();
  readonly #awakeSinceMs = new Map<string, number>();
  /** For each tab without a room document, the time since which it has been linked to a tab that has one. */
  readonly #unawareSinceMs = new Map<string, number>();
  #violation: RoomViolation | null = null;

  constructor(sim: SimulatedRoom, actionHistory: ActionHistory) {
    this.#sim = sim;
    this.#actionHistory = actionHistory;
  }

  /** Records and checks a document version that a tab has adopted. */
  onVersionAdopted(tab: VirtualTab, version: RoomDocumentVersion): void {
    const before = this.#versions.get(tab.id);
    this.#actionHistory.onVersionAdopted(tab, version, before ?? null, this.#sim.clock.now());
    this.#versions.set(tab.id, version);
    if (before !== undefined && isOlder(version, before))
      this.#violation ??= {
        invariant: 'monotonic-version',
        reason: `${tab.name} went back to version ${version.document.version}`,
      };
    const names = version.document.names.map(({ name }) => name);
    const isOrdered =
      names.includes(uncheckedRenameTabName) &&
      !this.#actionHistory.hasAuthorisedCommand('rename', 'co-host');
    if (isOrdered || names.includes(forgedDocumentTabName))
      this.#violation ??= {
        invariant: 'rights',
        reason: `${tab.name} accepted an unauthorised change`,
      };
  }

  /** Returns the first violated invariant, or null if all hold. */
  check(): RoomViolation | null {
    if (this.#violation !== null) return this.#violation;
    const wrong = this.#actionHistory.findPermissionViolation();
    if (wrong !== null) return { invariant: 'rights', reason: wrong };
    for (const tab of this.#sim.openTabs) {
      const violation = this.#checkTab(tab);
      if (violation !== null) return violation;
    }
    const nowMs = this.#sim.clock.now();
    const late = this.#actionHistory.waiting.find(
      ({ isPrompt, tab, atMs }) =>
        isPrompt && nowMs - Math.max(atMs, this.#awakeSinceMs.get(tab.id) ?? nowMs) > answeredWithinMs,
    );
    return late === undefined
      ? null
      : { invariant: 'requests-complete', reason: `${late.text} by ${late.tab.name} timed out` };
  }

  #checkTab(tab: VirtualTab): RoomViolation | null {
    const { room, name, id, endReason } = tab;
    if (tab.hasDuplicateNode)
      return { invariant: 'unique-nodes', reason: `a superseded page of ${name} is still running its node` };
    const { tabs } = room.info();
    if (tabs.some(({ browser }) => browser === forgedBrowser))
      return { invariant: 'rights', reason: `${name} accepted a forged tab record` };
    const ids = tabs.map((each) => each.id);
    if (new Set(ids).size < ids.length)
      return { invariant: 'unique-nodes', reason: `${name} lists a node twice` };
    if (endReason === null && tabs.filter(({ self }) => self).length !== 1)
      return { invariant: 'unique-nodes', reason: `${name} does not list itself exactly once` };
    if (
      endReason === null &&
      [...room.reachability.present].some((node) => isRemovedFromRoom(tab.version, node))
    )
      return { invariant: 'roster-converges', reason: `${name} counts a removed tab as present` };
    const nowMs = this.#sim.clock.now();
    // A frozen tab processes its messages only after it thaws.
    if (tab.isFrozen) this.#awakeSinceMs.delete(id);
    if (tab.isFrozen) return null;
    const awakeSinceMs = this.#awakeSinceMs.get(id) ?? nowMs;
    this.#awakeSinceMs.set(id, awakeSinceMs);
    const isUnaware =
      tab.version === null &&
      this.#sim.openTabs.some(
        (other) =>
          !other.isFrozen && other.version !== null && tab.mesh.links().get(other.id)?.state === 'direct',
      );
    if (!isUnaware) this.#unawareSinceMs.delete(id);
    const unawareSinceMs = this.#unawareSinceMs.get(id) ?? nowMs;
    if (isUnaware) this.#unawareSinceMs.set(id, unawareSinceMs);
    if (nowMs - unawareSinceMs > documentDeadlineMs)
      return {
        invariant: 'one-document',
        reason: `${name} is linked but has not received the room document`,
      };
    const isRunning = room.nodeHandle?.alive !== false || endReason !== null;
    if (isRunning && nowMs - awakeSinceMs >= awakeAfterMs) this.#ranAtMs.set(id, nowMs);
    if (
      !isRunning &&
      !this.#actionHistory.hasAuthorisedCrash(id, (this.#ranAtMs.get(id) ?? 0) - crashWithinMs)
    )
      return {
        invariant: 'no-unauthorised-crash',
        reason: `the node of ${name} crashed without an authorised command`,
      };
    return null;
  }
}

/**
 * Returns true if the first version of the room's settings is older than `before`.
 *
 * A version that ends the room is always the newest. Other versions are ordered by the version number of
 * their co-host list, and then by their own.
 */
function isOlder({ document, coHostList }: RoomDocumentVersion, before: RoomDocumentVersion): boolean {
  if (document.ended !== before.document.ended) return before.document.ended;
  if (coHostList.version !== before.coHostList.version) return coHostList.version < before.coHostList.version;
  return document.version < before.document.version;
}

/**
 * Returns the first way in which the room has not yet converged, or null if it has. Call it after all faults
 * are repaired. `isFullMesh` requires a direct link between every pair of tabs.
 */
export function findUnconvergedState(
  sim: SimulatedRoom,
  actionHistory: ActionHistory,
  isFullMesh: boolean,
): RoomViolation | null {
  const present = sim.openTabs.filter(({ endReason }) => endReason !== 'removed');
  // Nobody can resume a paused or slowed run if no host or co-host is left, or at a tab that ignores its removal.
  const isStuck = ({ room, endReason, ignoresRemoval }: VirtualTab): boolean =>
    room.run !== null &&
    (room.run.paused || room.run.speed < 1) &&
    ((endReason === 'removed' && ignoresRemoval) ||
      present.every((tab) => !tab.room.isHost && !tab.room.info().coHost));
  const waiting = actionHistory.waiting.find(({ tab }) => !isStuck(tab));
  if (waiting !== undefined)
    return {
      invariant: 'requests-complete',
      reason: `${waiting.text} by ${waiting.tab.name} never completed`,
    };
  const documents = new Set(present.map(({ version }) => version?.digest ?? null));
  if (documents.size > 1)
    return { invariant: 'one-document', reason: `tabs use ${documents.size} different room documents` };
  if (present.some(({ version }) => version?.document.ended === true)) {
    const unaware = present.find(({ endReason }) => endReason !== 'ended');
    return unaware === undefined
      ? null
      : { invariant: 'one-document', reason: `${unaware.name} is still in a room that has ended` };
  }
  const gone = sim.openTabs.filter(({ endReason }) => endReason === 'removed');
  const lingering = gone.find(({ ignoresRemoval, mesh }) => !ignoresRemoval && mesh.links().size > 0);
  if (lingering !== undefined)
    return { invariant: 'roster-converges', reason: `${lingering.name} was removed but still has links` };
  for (const tab of present) {
    const violation = findRosterMismatch(tab, present, gone) ?? findMissingLink(tab, present, isFullMesh);
    if (violation !== null) return violation;
  }
  return findAdmissionMismatch(sim, present);
}

/** Checks that every teacher lists every tab in the room, and that no revoked tab has a link or a place. */
function findAdmissionMismatch(sim: SimulatedRoom, present: readonly VirtualTab[]): RoomViolation | null {
  for (const { name, room } of present) {
    const listed = room.admitted.list().map(({ nodeId }) => nodeId);
    const unseen = room.isSigner ? present.find(({ id }) => !listed.includes(id)) : undefined;
    if (unseen !== undefined)
      return { invariant: 'roster-converges', reason: `${name} does not list the member ${unseen.name}` };
    const intruder = sim.openTabs.find(
      (tab) => room.admission.isRevoked(tab.room.admission.ticket) && room.reachability.isConfirmed(tab.id),
    );
    if (intruder !== undefined)
      return { invariant: 'rights', reason: `${intruder.name} is revoked but still connected to ${name}` };
  }
  return null;
}

/** Serialises the fields of a tab's record on which all tabs must agree. */
function describeTab({ watching, nodeState, hidden, browser, links }: TabInfo): string {
  return JSON.stringify([watching, nodeState, hidden, browser, links]);
}

function findRosterMismatch(
  { name, room }: VirtualTab,
  present: readonly VirtualTab[],
  gone: readonly VirtualTab[],
): RoomViolation | null {
  const here = room.info().tabs.filter(({ presence }) => presence === 'here');
  const missed = present.filter(({ id }) => here.every((tab) => tab.id !== id)).length;
  const made =
    here.length + missed - present.length + gone.filter(({ id }) => room.reachability.isPresent(id)).length;
  if (missed + made > 0)
    return {
      invariant: 'roster-converges',
      reason: `${name} is missing ${missed} tabs and lists ${made} that have left`,
    };
  for (const other of present) {
    const own = other.room.info().tabs.find(({ self }) => self);
    const seen = here.find(({ id }) => id === other.id);
    if (own !== undefined && seen !== undefined && describeTab(own) !== describeTab(seen))
      return {
        invariant: 'roster-converges',
        reason: `${name} sees ${other.name} as ${describeTab(seen)}, but its own record is ${describeTab(own)}`,
      };
  }
  return null;
}

function findMissingLink(
  { name, id, mesh }: VirtualTab,
  present: readonly VirtualTab[],
  isFullMesh: boolean,
): RoomViolation | null {
  const links = mesh.links();
  const isLinked = (peer: VirtualTab): boolean => {
    const state = links.get(peer.id)?.state;
    return state === 'direct';
  };
  const others = present.filter((tab) => tab.id !== id);
  const lost = others.filter((tab) => !isLinked(tab));
  if (lost.length === 0 || (!isFullMesh && lost.length < others.length)) return null;
  return {
    invariant: 'all-linked',
    reason: `${name} has no link to ${lost.map((tab) => tab.name).join(', ')}`,
  };
}
