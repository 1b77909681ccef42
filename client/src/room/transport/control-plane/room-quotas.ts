import { type NodeId, type QuotaOverrun, RateQuota, type RateQuotaLimits } from '@quorate/protocols/core';
import { readInflatedLength } from '@quorate/runtime/wire';
import { Listeners, type Scheduler } from '../../../net/index.js';
import { findSpare, getRoomRole, type RoomDocuments } from '../../state/index.js';
import type { ControlMessage } from './messages.js';

const mebibyte = 1024 * 1024;

/** Rates per member and real second. The first three are in bytes. */
const limits = {
  /** Control messages that a tab sends on its own account, after decompression. */
  messages: { quota: 'messages', isCertain: true, burst: 8 * mebibyte, perSecond: mebibyte },
  /** Control messages that pass on what other tabs have written. Correct forwarders stay below this rate. */
  relayed: { quota: 'messages', isCertain: false, burst: 32 * mebibyte, perSecond: 4 * mebibyte },
  /** Trace requests and responses. A correct tab sends at most 200 responses of about 48 KiB per second. */
  traceFrames: { quota: 'trace', isCertain: false, burst: 48 * mebibyte, perSecond: 16 * mebibyte },
  commands: { quota: 'controls', isCertain: true, burst: 500, perSecond: 50 },
  /** Requested changes of the room document, each of which every tab must verify. */
  roomChanges: { quota: 'controls', isCertain: true, burst: 100, perSecond: 4 },
  /** This tab's changes of its group's document. */
  groupChanges: { quota: 'controls', isCertain: false, burst: 600, perSecond: 20 },
  /** Received versions of a group's document. A correct member sends one per change and per command. */
  groupVersions: { quota: 'controls', isCertain: false, burst: 1_200, perSecond: 70 },
} as const satisfies Record<string, RateQuotaLimits>;

/** The fixed cost of handling a control message, in bytes. A `request` makes the receiver send its own state. */
const overheadBytes = { relayed: 256, own: 2 * 1024, request: 16 * 1024 } as const;
const relayedTypes: readonly ControlMessage['type'][] = ['overlay', 'tunnel', 'sync', 'group', 'proposal'];

/** Limits the work that each member can cause in this page. The node worker has its own `NodeQuotas`. */
export class RoomQuotas {
  /** Emits whenever this page or its node refuses something because of a quota. */
  readonly exceeded = new Listeners<[overrun: QuotaOverrun]>();
  readonly #rates = new Map<keyof typeof limits, RateQuota>();
  readonly #scheduler: Pick<Scheduler, 'now'>;
  readonly #document: Pick<RoomDocuments, 'version'>;

  constructor(scheduler: Pick<Scheduler, 'now'>, document: Pick<RoomDocuments, 'version'>) {
    this.#scheduler = scheduler;
    this.#document = document;
  }

  /** Returns the member who is charged for a node. For a spare, that is its holder. */
  getMember(node: NodeId): NodeId {
    return findSpare(this.#document.version?.document, node)?.holder ?? node;
  }

  /** Charges a member and returns true, or returns false if its quota is used up. The host and co-hosts have none. */
  admit(name: keyof typeof limits, node: NodeId, cost = 1): boolean {
    const member = this.getMember(node);
    if (getRoomRole(this.#document.version, member) !== 'student') return true;
    const rate =
      this.#rates.get(name) ??
      new RateQuota(
        limits[name],
        () => this.#scheduler.now(),
        (overrun) => this.exceeded.emit(overrun),
      );
    this.#rates.set(name, rate);
    return rate.admit(member, cost);
  }

  /** Returns whether a peer's next control frame may be decoded. */
  admitFrame(peer: NodeId): boolean {
    return this.admit('messages', peer, 0) && this.admit('relayed', peer, 0);
  }

  /** Charges for a decoded control frame. `message` is null if the frame contained none. */
  chargeFrame(peer: NodeId, bytes: number, message: ControlMessage | null): void {
    if (message !== null && requestsState(message)) this.admit('messages', peer, overheadBytes.request);
    if (message !== null && relayedTypes.includes(message.type))
      return void this.admit('relayed', peer, bytes + overheadBytes.relayed);
    // A broadcast that claims to be larger is rejected without being decompressed.
    const inflated =
      message?.type === 'broadcast' ? Math.min(mebibyte, readInflatedLength(message.payload)) : 0;
    this.admit('messages', peer, Math.max(bytes, inflated) + overheadBytes.own);
  }
}

function requestsState(message: ControlMessage): boolean {
  if (message.type === 'sync') return message.requestedBuckets !== undefined;
  if (message.type === 'group') return message.purpose === 'open' || message.purpose === 'digest';
  return ['hello', 'digest', 'requestRecords', 'proposal'].includes(message.type);
}
