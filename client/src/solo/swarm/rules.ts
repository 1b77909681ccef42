import type { TabInfo } from '../../api/types.js';
import type { RoomVersion } from '../../room/index.js';
import type { VirtualClass } from '../virtual-class.js';
import type { VirtualTab } from '../virtual-tab.js';
import { forgedName, orderedName, outlawedBrowser } from './mischief.js';
import type { Presses } from './presses.js';

/** Maximum time between a crash command and the crash that it causes. */
const crashWithinMs = 60_000;
/** Time that a thawed tab needs to process its queued messages. */
const awakeAfterMs = 5_000;

/** Maximum time for a newly linked tab to receive the room document. */
const toldWithinMs = 1_000;
/** Deadline for a remote command: 10 s to establish a link, 5 s for the reply, and a margin. */
const answeredWithinMs = 16_000;

/** A violated room invariant and a description of the violation. */
export type Broken = { readonly rule: string; readonly why: string };

/** Checks the invariants that must hold at all times in a simulated room. */
export class Rules {
  readonly #lesson: VirtualClass;
  readonly #presses: Presses;
  /** The current room document version of each tab, by node id. */
  readonly #versions = new Map<string, RoomVersion>();
  /** When each node was last seen running. */
  readonly #ranAtMs = new Map<string, number>();
  readonly #awakeSinceMs = new Map<string, number>();
  /** For each tab without a room document, the time since which it has been linked to a tab that has one. */
  readonly #unawareSinceMs = new Map<string, number>();
  #broken: Broken | null = null;

  constructor(lesson: VirtualClass, presses: Presses) {
    this.#lesson = lesson;
    this.#presses = presses;
  }

  /** Records and checks a document version that a tab has adopted. */
  inForce(tab: VirtualTab, version: RoomVersion): void {
    const before = this.#versions.get(tab.id);
    this.#presses.inForce(tab, version, before ?? null, this.#lesson.clock.now());
    this.#versions.set(tab.id, version);
    if (before !== undefined && isOlder(version, before))
      this.#broken ??= {
        rule: 'never-back',
        why: `${tab.name} went back to version ${version.document.version}`,
      };
    const names = version.document.names.map(({ name }) => name);
    const isOrdered = names.includes(orderedName) && !this.#presses.mayHaveOrdered('rename', 'co-host');
    if (isOrdered || names.includes(forgedName))
      this.#broken ??= {
        rule: 'rights',
        why: `${tab.name} accepted an unauthorised change`,
      };
  }

  /** Returns the first violated invariant, or null if all hold. */
  check(): Broken | null {
    if (this.#broken !== null) return this.#broken;
    const wrong = this.#presses.wrong();
    if (wrong !== null) return { rule: 'rights', why: wrong };
    for (const tab of this.#lesson.open) {
      const broken = this.#checkTab(tab);
      if (broken !== null) return broken;
    }
    const nowMs = this.#lesson.clock.now();
    const late = this.#presses.waiting.find(
      ({ isPrompt, tab, atMs }) =>
        isPrompt && nowMs - Math.max(atMs, this.#awakeSinceMs.get(tab.id) ?? nowMs) > answeredWithinMs,
    );
    return late === undefined
      ? null
      : { rule: 'waits-end', why: `${late.text} by ${late.tab.name} timed out` };
  }

  #checkTab(tab: VirtualTab): Broken | null {
    const { room, name, id, over } = tab;
    if (tab.isTwice) return { rule: 'no-node-twice', why: `a superseded page of ${name} is still running its node` };
    const { tabs } = room.info();
    if (tabs.some(({ browser }) => browser === outlawedBrowser))
      return { rule: 'rights', why: `${name} accepted a tab record from a removed tab` };
    const ids = tabs.map((each) => each.id);
    if (new Set(ids).size < ids.length) return { rule: 'no-node-twice', why: `${name} lists a node twice` };
    if (over === null && tabs.filter(({ self }) => self).length !== 1)
      return { rule: 'no-node-twice', why: `${name} does not list itself exactly once` };
    const nowMs = this.#lesson.clock.now();
    // A frozen tab processes its messages only after it thaws.
    if (tab.isFrozen) this.#awakeSinceMs.delete(id);
    if (tab.isFrozen) return null;
    const awakeSinceMs = this.#awakeSinceMs.get(id) ?? nowMs;
    this.#awakeSinceMs.set(id, awakeSinceMs);
    const isUnaware =
      tab.version === null &&
      this.#lesson.open.some(
        (other) =>
          !other.isFrozen && other.version !== null && tab.mesh.links().get(other.id)?.state === 'direct',
      );
    if (!isUnaware) this.#unawareSinceMs.delete(id);
    const unawareSinceMs = this.#unawareSinceMs.get(id) ?? nowMs;
    if (isUnaware) this.#unawareSinceMs.set(id, unawareSinceMs);
    if (nowMs - unawareSinceMs > toldWithinMs)
      return { rule: 'one-document', why: `${name} is linked but has not received the room document` };
    const isRunning = room.lab?.alive !== false || over !== null;
    if (isRunning && nowMs - awakeSinceMs >= awakeAfterMs) this.#ranAtMs.set(id, nowMs);
    if (!isRunning && !this.#presses.mayHaveCrashed(id, (this.#ranAtMs.get(id) ?? 0) - crashWithinMs))
      return {
        rule: 'crashed-by-nobody',
        why: `the node of ${name} crashed without an authorised command`,
      };
    return null;
  }
}

/**
 * Whether a version precedes `before` in the documented order: an ended room is newest, then the charter
 * version decides, then the document version.
 */
function isOlder({ document, charter }: RoomVersion, before: RoomVersion): boolean {
  if (document.ended !== before.document.ended) return before.document.ended;
  if (charter.version !== before.charter.version) return charter.version < before.charter.version;
  return document.version < before.document.version;
}

/**
 * Returns the first way in which the room has not yet converged, or null if it has. Call it after all faults
 * are repaired. `isFullMesh` requires a direct link between every pair of tabs.
 */
export function unsettled(lesson: VirtualClass, presses: Presses, isSmall: boolean): Broken | null {
  const there = lesson.open.filter(({ over }) => over !== 'removed');
  // A paused or slowed run stays that way if no host or co-host is left, so its requests may never complete.
  const isStuck = ({ room }: VirtualTab): boolean =>
    room.run !== null &&
    (room.run.paused || room.run.pace < 1) &&
    there.every((tab) => !tab.room.isHost && !tab.room.info().coHost);
  const waiting = presses.waiting.find(({ tab }) => !isStuck(tab));
  if (waiting !== undefined)
    return { rule: 'waits-end', why: `${waiting.text} by ${waiting.tab.name} never completed` };
  const documents = new Set(there.map(({ version }) => version?.digest ?? null));
  if (documents.size > 1) return { rule: 'one-document', why: `tabs use ${documents.size} different room documents` };
  if (there.some(({ version }) => version?.document.ended === true)) {
    const unaware = there.find(({ over }) => over !== 'ended');
    return unaware === undefined
      ? null
      : { rule: 'one-document', why: `${unaware.name} is still in a room that has ended` };
  }
  const gone = lesson.open.filter(({ over }) => over === 'removed');
  const lingering = gone.find(({ isDefiant, mesh }) => !isDefiant && mesh.links().size > 0);
  if (lingering !== undefined)
    return { rule: 'all-here', why: `${lingering.name} was removed but still has links` };
  for (const tab of there) {
    const broken = misseen(tab, there, gone) ?? unlinked(tab, there, isSmall);
    if (broken !== null) return broken;
  }
  return null;
}

/** Serialises the fields of a tab's record on which all tabs must agree. */
function saying({ watching, lab, hidden, browser, links }: TabInfo): string {
  return JSON.stringify([watching, lab, hidden, browser, links]);
}

function misseen(
  { name, room }: VirtualTab,
  there: readonly VirtualTab[],
  gone: readonly VirtualTab[],
): Broken | null {
  const here = room.info().tabs.filter(({ presence }) => presence === 'here');
  const missed = there.filter(({ id }) => here.every((tab) => tab.id !== id)).length;
  const made = here.length + missed - there.length + gone.filter(({ id }) => room.links.isHere(id)).length;
  if (missed + made > 0)
    return { rule: 'all-here', why: `${name} is missing ${missed} tabs and lists ${made} that have left` };
  for (const other of there) {
    const own = other.room.info().tabs.find(({ self }) => self);
    const seen = here.find(({ id }) => id === other.id);
    if (own !== undefined && seen !== undefined && saying(own) !== saying(seen))
      return {
        rule: 'all-here',
        why: `${name} sees ${other.name} as ${saying(seen)}, but its own record is ${saying(own)}`,
      };
  }
  return null;
}

function unlinked(
  { name, id, mesh }: VirtualTab,
  there: readonly VirtualTab[],
  isSmall: boolean,
): Broken | null {
  const links = mesh.links();
  const isLinked = (peer: VirtualTab): boolean => {
    const state = links.get(peer.id)?.state;
    return state === 'direct';
  };
  const others = there.filter((tab) => tab.id !== id);
  const lost = others.filter((tab) => !isLinked(tab));
  if (lost.length === 0 || (!isSmall && lost.length < others.length)) return null;
  return { rule: 'all-linked', why: `${name} has no link to ${lost.map((tab) => tab.name).join(', ')}` };
}
