import {
  KeyedTokenBuckets,
  type NodeId,
  type QuotaOverrun,
  RateQuota,
  type RateQuotaLimits,
  type RunId,
} from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import type { RuntimeOptions } from './options.js';

const mebibyte = 1024 * 1024;
/** The fixed cost of handling a frame or a broadcast, in bytes. */
const overheadBytes = 1_024;

/**
 * What each byte of a frame costs. A server's frames carry the load of all clients, and a correct node sends no
 * invalid ones. Frames for a process that is not running are normal only just after a restart.
 */
const frameWeights = { server: 1 / 4, participant: 1, unused: 8, invalid: 16 } as const;
export type FrameCostClass = keyof typeof frameWeights;

/** Rates per member and real second. All are in bytes, except those that count commands. */
const limits = {
  /** Frames from a peer, and replies to its client. The throughput benchmark needs a few MiB per second. */
  frames: { quota: 'messages', isCertain: false, burst: 64 * mebibyte, perSecond: 16 * mebibyte },
  /** Forwarded requests and retransmissions. The burst covers a full PBFT window. */
  requested: { quota: 'requests', isCertain: false, burst: 16 * mebibyte, perSecond: mebibyte },
  /** Snapshots sent to a peer. The burst covers the largest one. */
  snapshots: { quota: 'requests', isCertain: false, burst: 96 * mebibyte, perSecond: 4 * mebibyte },
  /** This node's own broadcasts. Gossip has no backpressure. */
  ownBroadcasts: { quota: 'requests', isCertain: false, burst: 8 * mebibyte, perSecond: mebibyte / 4 },
  /** Delivered broadcasts of one origin. The burst covers catching up on a neighbour's full store. */
  deliveries: { quota: 'requests', isCertain: false, burst: 32 * mebibyte, perSecond: mebibyte / 2 },
  /** Chat commands of one client that are traced. The burst covers the log that a restart applies again. */
  chat: { quota: 'requests', isCertain: false, burst: 8_192, perSecond: 20 },
  /** This node's own commands that failed with `busy`. Remote commands cannot arrive this fast. */
  refusals: { quota: 'requests', isCertain: true, burst: 512, perSecond: 100 },
} as const satisfies Record<string, RateQuotaLimits>;

/** Limits the work that each member can cause at one node. The limits are reset for each run. */
export class NodeQuotas {
  private readonly options: RuntimeOptions;
  private readonly rates = new Map<keyof typeof limits, RateQuota>();
  private readonly reports = new KeyedTokenBuckets({ burst: 1, perSecond: 1 });
  private run: RunId = '';

  constructor(options: RuntimeOptions) {
    this.options = options;
  }

  reset(run: RunId): void {
    this.run = run;
    this.rates.clear();
  }

  /** Passes an overrun to the runtime's owner, at most once a second for each member and quota. */
  report(overrun: QuotaOverrun): void {
    const { ports, onQuotaExceeded } = this.options;
    const key = `${overrun.member} ${overrun.quota} ${overrun.isCertain}`;
    if (this.reports.tryConsume(key, ports.clock.nowMs())) onQuotaExceeded?.(overrun);
  }

  /** Returns whether a peer's next frame may be decoded. */
  admitFrame(from: NodeId): boolean {
    return this.rate('frames').admit(from) && (this.rates.get('deliveries')?.admit(from) ?? true);
  }

  chargeFrame(peer: NodeId, bytes: number, kind: FrameCostClass): void {
    this.rate('frames').charge(peer, (bytes + overheadBytes) * frameWeights[kind]);
  }

  chargeReply(client: NodeId, bytes: number): void {
    this.rate('frames').charge(client, bytes);
  }

  chargeDelivery(origin: NodeId, bytes: number): void {
    this.rate('deliveries').charge(origin, bytes + overheadBytes);
  }

  /** Returns whether a message may be forwarded or retransmitted at a peer's request. */
  admitRequestedMessage(peer: NodeId, message: unknown): boolean {
    const rate = this.rate('requested');
    return rate.admit(peer) && rate.admit(peer, computeEncodedLength(message));
  }

  admitSnapshotChunk(to: NodeId, bytes: number): boolean {
    return this.rate('snapshots').admit(to, bytes);
  }

  admitOwnBroadcast(bytes: number): boolean {
    return this.rate('ownBroadcasts').admit(this.options.self, bytes + overheadBytes);
  }

  admitChatEvent(client: NodeId): boolean {
    return this.rate('chat').admit(client, 1);
  }

  countOwnRefusal(): void {
    this.rate('refusals').admit(this.options.self, 1);
  }

  private rate(name: keyof typeof limits): RateQuota {
    let rate = this.rates.get(name);
    if (rate === undefined) {
      const { clock } = this.options.ports;
      rate = new RateQuota(
        limits[name],
        () => clock.nowMs(),
        (overrun) => this.report(overrun),
        (node) =>
          this.options.membershipOf?.(this.run)?.spares?.find((spare) => spare.node === node)?.holder ?? node,
      );
      this.rates.set(name, rate);
    }
    return rate;
  }
}
