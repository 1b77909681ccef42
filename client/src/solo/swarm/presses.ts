import { QuorateError } from '../../api/error.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { RoomVersion } from '../../room/index.js';
import type { VirtualTab } from '../virtual-tab.js';
import type { Press } from './buttons.js';
import { mayDo, type Right } from './rights.js';

/**
 * The result of a user action: null while it is pending, `done` on success, `closed` if its page closed
 * first, or an error code.
 */
export type Outcome = null | 'done' | 'closed' | QuorateErrorCode;

export type Pressed = Press & {
  readonly tab: VirtualTab;
  readonly by: string;
  readonly atMs: number;
  /** The run in which the acting tab took part, or null if there was none. */
  readonly run: string | null;
  /** Every room document version that any tab used between the start of the action and its result. */
  readonly versions: Set<RoomVersion | null>;
  outcome: Outcome;
  answeredAtMs: number | null;
  /**
   * For a rename, the last time that a signer adopted a version with the new name. A rename that loses to a
   * concurrent change is applied again later.
   */
  namedAtMs: number | null;
  /** The value or error that the caller received. */
  answer: unknown;
};

/**
 * Time after which a raw remote command is assumed to have been delivered. Only one addressed to a frozen tab
 * takes longer.
 */
const deliveredWithinMs = 60_000;

const madeAgainWithinMs = 1_000;

type RawOrder = Pick<Pressed, 'by' | 'atMs' | 'versions'> & { readonly what: 'crash' | 'rename' };

function mayEver({ by, versions }: Pick<Pressed, 'by' | 'versions'>, needs: Right): boolean {
  return [...versions].some((version) => mayDo(version, by, needs));
}

function isNamed(version: RoomVersion | null, { renames }: Press): boolean {
  const names = version?.document.names ?? [];
  return names.some(({ node, name }) => node === renames?.node && name === renames.name);
}

function isToldOfLoss({ room }: VirtualTab): boolean {
  return room.info().refused.some(({ kind }) => kind === 'overtaken' || kind === 'lost');
}

/**
 * Records all user actions of a simulation, and checks that each was accepted or refused in line with the
 * room's permissions.
 */
export class Presses {
  readonly all: Pressed[] = [];
  /** Remote commands that were sent directly, bypassing the API's permission checks. */
  readonly #raw: RawOrder[] = [];
  readonly #toldOfLoss = new Set<string>();

  press(tab: VirtualTab, press: Press, tabs: readonly VirtualTab[], nowMs: () => number): Pressed {
    const inForce = tabs.filter(({ isOpen }) => isOpen).map(({ version }) => version);
    const pressed: Pressed = {
      ...press,
      tab,
      by: tab.id,
      atMs: nowMs(),
      run: tab.room.run?.id ?? null,
      versions: new Set(inForce),
      outcome: null,
      answeredAtMs: null,
      namedAtMs: null,
      answer: null,
    };
    this.all.push(pressed);
    const end = (outcome: Outcome, answer: unknown): void => {
      if (pressed.outcome !== null) return;
      pressed.outcome = outcome;
      pressed.answeredAtMs = nowMs();
      pressed.answer = answer;
    };
    press.call(tab.quorate).then(
      (answer) => end('done', answer),
      (error: unknown) => end(error instanceof QuorateError ? error.code : 'internal', error),
    );
    return pressed;
  }

  get waiting(): readonly Pressed[] {
    return this.all.filter(({ outcome }) => outcome === null);
  }

  /** Records that a tab has replaced the document version `before` with `version`. */
  inForce(tab: VirtualTab, version: RoomVersion, before: RoomVersion | null, nowMs: number): void {
    const underWay = this.#raw.filter(({ atMs }) => nowMs - atMs < deliveredWithinMs);
    for (const { versions } of [...this.waiting, ...underWay]) versions.add(version);
    if (version.signer !== tab.id) return;
    for (const pressed of this.all)
      if (isNamed(version, pressed) && !isNamed(before, pressed)) pressed.namedAtMs = nowMs;
  }

  /**
   * Records that a tab has sent a raw crash or rename command to its peers, whether or not it is authorised.
   */
  orders(what: RawOrder['what'], by: VirtualTab, tabs: readonly VirtualTab[], atMs: number): void {
    this.#raw.push({ what, by: by.id, atMs, versions: new Set(tabs.map(({ version }) => version)) });
  }

  /** Whether an authorised tab has sent a raw command of this kind since `sinceMs`. */
  mayHaveOrdered(what: RawOrder['what'], needs: Right, sinceMs = 0): boolean {
    return this.#raw.some((each) => each.what === what && each.atMs >= sinceMs && mayEver(each, needs));
  }

  /** Whether an authorised tab has requested a crash of this node since `sinceMs`. */
  mayHaveCrashed(node: string, sinceMs: number): boolean {
    return (
      this.all.some((each) => each.crashes === node && each.atMs >= sinceMs && mayEver(each, each.needs)) ||
      this.mayHaveOrdered('crash', 'lab', sinceMs)
    );
  }

  /** Marks a tab's pending actions as `closed` when its page closes. */
  closed(tab: VirtualTab): void {
    if (isToldOfLoss(tab)) this.#toldOfLoss.add(tab.id);
    const nowMs = tab.room.page.scheduler.now();
    // A rename that has just succeeded may have lost to a concurrent change, and the page was about to retry
    // it.
    const isUnderWay = ({ answeredAtMs, renames }: Pressed): boolean =>
      answeredAtMs === null || (renames !== undefined && nowMs - answeredAtMs < madeAgainWithinMs);
    for (const pressed of this.all)
      if (pressed.tab === tab && isUnderWay(pressed)) pressed.outcome = 'closed';
  }

  /** Whether any page of this tab was notified that some of its changes were lost. */
  wasToldOfLoss(tab: VirtualTab): boolean {
    return this.#toldOfLoss.has(tab.id) || isToldOfLoss(tab);
  }

  /**
   * Describes the first action whose outcome contradicts the room's permissions, or returns null if there is
   * none.
   */
  wrong(): string | null {
    for (const { outcome, versions, by, needs, text, answer, isLie } of this.all) {
      const may = [...versions].map((version) => mayDo(version, by, needs));
      if (outcome === 'done' && !may.includes(true)) return `${text} succeeded for an unauthorised tab`;
      // Only the tab that made a node Byzantine may change its behaviour, so even the node's owner can be
      // refused.
      const isRefused =
        outcome === 'not-host' || (outcome === 'not-allowed' && needs === 'own-node' && !isLie);
      if (isRefused && !may.includes(false)) return `${text} was refused for an authorised tab`;
      if (outcome === 'internal')
        return `${text} failed with an internal error: ${String(answer instanceof Error ? answer.stack : answer)}`;
    }
    return null;
  }
}
