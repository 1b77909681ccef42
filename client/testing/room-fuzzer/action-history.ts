import { QuorateError } from '../../src/api/error.js';
import type { QuorateErrorCode } from '../../src/api/types.js';
import type { RoomDocumentVersion } from '../../src/room/index.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { isPermitted, type RequiredPermission } from './permissions.js';
import type { UserAction } from './user-actions.js';

/**
 * The result of a user action: null while it is pending, `done` on success, `closed` if its page closed
 * first, or an error code.
 */
export type ActionOutcome = null | 'done' | 'closed' | QuorateErrorCode;

export type PerformedAction = UserAction & {
  readonly tab: VirtualTab;
  readonly by: string;
  readonly atMs: number;
  /** The run in which the acting tab took part, or null if there was none. */
  readonly run: string | null;
  /** Every version of the room's settings that was in use while the action was pending. */
  readonly versions: Set<RoomDocumentVersion | null>;
  outcome: ActionOutcome;
  answeredAtMs: number | null;
  /**
   * For a rename, the last time at which the host or a co-host applied the new name. A rename is applied
   * again if a concurrent change overwrites it.
   */
  namedAtMs: number | null;
  /** The value or error that the caller received. */
  answer: unknown;
};

/**
 * How long a command that was sent directly to another tab, bypassing the API, is assumed to be in flight.
 */
const deliveredWithinMs = 60_000;

const retryWindowMs = 1_000;

type RawCommand = Pick<PerformedAction, 'by' | 'atMs' | 'versions'> & { readonly what: 'crash' | 'rename' };

function wasEverPermitted(
  { by, versions }: Pick<PerformedAction, 'by' | 'versions'>,
  needs: RequiredPermission,
): boolean {
  return [...versions].some((version) => isPermitted(version, by, needs));
}

function isNamed(version: RoomDocumentVersion | null, { renames }: UserAction): boolean {
  const names = version?.document.names ?? [];
  return names.some(({ node, name }) => node === renames?.node && name === renames.name);
}

function isNotifiedOfLoss({ room }: VirtualTab): boolean {
  return room.info().rejectedUpdates.some(({ kind }) => kind === 'conflict' || kind === 'lost');
}

/**
 * Records all user actions of a simulation, and checks that each was accepted or refused in line with the
 * room's permissions.
 */
export class ActionHistory {
  readonly all: PerformedAction[] = [];
  /** Remote commands that were sent directly, bypassing the API's permission checks. */
  readonly #raw: RawCommand[] = [];
  readonly #notifiedOfLoss = new Set<string>();

  perform(
    tab: VirtualTab,
    action: UserAction,
    tabs: readonly VirtualTab[],
    nowMs: () => number,
  ): PerformedAction {
    const versions = tabs.filter(({ isOpen }) => isOpen).map(({ version }) => version);
    const performed: PerformedAction = {
      ...action,
      tab,
      by: tab.id,
      atMs: nowMs(),
      run: tab.room.run?.id ?? null,
      versions: new Set(versions),
      outcome: null,
      answeredAtMs: null,
      namedAtMs: null,
      answer: null,
    };
    this.all.push(performed);
    const end = (outcome: ActionOutcome, answer: unknown): void => {
      if (performed.outcome !== null) return;
      performed.outcome = outcome;
      performed.answeredAtMs = nowMs();
      performed.answer = answer;
    };
    action.call(tab.quorate).then(
      (answer) => end('done', answer),
      (error: unknown) => end(error instanceof QuorateError ? error.code : 'internal', error),
    );
    return performed;
  }

  get waiting(): readonly PerformedAction[] {
    return this.all.filter(({ outcome }) => outcome === null);
  }

  /** Records that a tab has replaced the document version `before` with `version`. */
  onVersionAdopted(
    tab: VirtualTab,
    version: RoomDocumentVersion,
    before: RoomDocumentVersion | null,
    nowMs: number,
  ): void {
    const underWay = this.#raw.filter(({ atMs }) => nowMs - atMs < deliveredWithinMs);
    for (const { versions } of [...this.waiting, ...underWay]) versions.add(version);
    if (version.signer !== tab.id) return;
    for (const performed of this.all)
      if (isNamed(version, performed) && !isNamed(before, performed)) performed.namedAtMs = nowMs;
  }

  /**
   * Records that a tab has sent a crash or rename command directly to its peers, bypassing the API's
   * permission check.
   */
  recordRawCommand(
    what: RawCommand['what'],
    by: VirtualTab,
    tabs: readonly VirtualTab[],
    atMs: number,
  ): void {
    this.#raw.push({ what, by: by.id, atMs, versions: new Set(tabs.map(({ version }) => version)) });
  }

  /**
   * Returns true if an authorised tab has sent a command of the kind `what` since `sinceMs`. Only commands
   * that bypassed the API count.
   */
  hasAuthorisedCommand(what: RawCommand['what'], needs: RequiredPermission, sinceMs = 0): boolean {
    return this.#raw.some(
      (each) => each.what === what && each.atMs >= sinceMs && wasEverPermitted(each, needs),
    );
  }

  /** Whether an authorised tab has requested a crash of this node since `sinceMs`. */
  hasAuthorisedCrash(node: string, sinceMs: number): boolean {
    return (
      this.all.some(
        (each) => each.crashes === node && each.atMs >= sinceMs && wasEverPermitted(each, each.needs),
      ) || this.hasAuthorisedCommand('crash', 'control', sinceMs)
    );
  }

  /** Marks a tab's pending actions as `closed` when its page closes. */
  onPageClosed(tab: VirtualTab): void {
    if (isNotifiedOfLoss(tab)) this.#notifiedOfLoss.add(tab.id);
    const nowMs = tab.room.page.scheduler.now();
    // A rename that has just succeeded may have lost to a concurrent change, and the page was about to retry
    // it.
    const isUnderWay = ({ answeredAtMs, renames }: PerformedAction): boolean =>
      answeredAtMs === null || (renames !== undefined && nowMs - answeredAtMs < retryWindowMs);
    for (const performed of this.all)
      if (performed.tab === tab && isUnderWay(performed)) performed.outcome = 'closed';
  }

  /** Returns whether this tab was ever notified that some of its changes to the room's settings were lost. */
  wasNotifiedOfLoss(tab: VirtualTab): boolean {
    return this.#notifiedOfLoss.has(tab.id) || isNotifiedOfLoss(tab);
  }

  /**
   * Describes the first action whose outcome contradicts the room's permissions, or returns null if there is
   * none.
   */
  findPermissionViolation(): string | null {
    for (const { outcome, versions, by, needs, text, answer, isByzantine } of this.all) {
      const may = [...versions].map((version) => isPermitted(version, by, needs));
      if (outcome === 'done' && !may.includes(true)) return `${text} succeeded for an unauthorised tab`;
      // Only the tab that made a node Byzantine may change its behaviour, so even the node's owner can be
      // refused.
      const isRefused =
        outcome === 'not-host' || (outcome === 'not-allowed' && needs === 'own-node' && !isByzantine);
      if (isRefused && !may.includes(false)) return `${text} was refused for an authorised tab`;
      if (outcome === 'internal')
        return `${text} failed with an internal error: ${String(answer instanceof Error ? answer.stack : answer)}`;
    }
    return null;
  }
}
