import type { Effect, NodeId, ProcessEvent } from '@quorate/protocols/core';
import type { DetectorMessage } from '@quorate/protocols/detector/messages.js';
import type { DetectorState } from '@quorate/protocols/detector/state.js';

type ProbeHistory = {
  /**
   * The time at which the last message from the peer arrived, on a clock that excludes the detector's pauses.
   */
  lastSeenAtMs: number;
  /**
   * The local time of the first indirect probe since the peer's last message, or null if there has been none.
   */
  askedAt: number | null;
  /**
   * The sequence number of the first indirect probe since the peer's last message, or null if there has been
   * none.
   */
  sequence: number | null;
  /** The nodes that were asked to probe the peer in the latest round of indirect probes. */
  readonly helpers: Set<NodeId>;
  readonly refused: Set<NodeId>;
  isCutOff: boolean;
};

type Sent = { readonly to: NodeId; readonly message: DetectorMessage };

/**
 * Tracks how long each peer of one failure detector has been silent, and which indirect probes were sent. The
 * invariant checker uses it as an independent record, so it is built from the detector's inputs and outputs
 * alone.
 */
export class ProbeTracker {
  private readonly histories = new Map<NodeId, ProbeHistory>();
  private awakeMs = 0;
  private lastAt: number | null = null;

  follow(
    { options }: DetectorState,
    event: ProcessEvent<DetectorMessage>,
    effects: readonly Effect<DetectorMessage>[],
  ): void {
    // A node that is awake takes a step at every heartbeat, at most half an interval late.
    if (this.lastAt !== null) this.awakeMs += Math.min(event.now - this.lastAt, 1.5 * options.heartbeatMs);
    this.lastAt = event.now;
    if (event.type === 'deliver') this.onDeliver(event.from, event.message);
    if (event.type === 'peerDown' || event.type === 'connectFailed')
      this.historyOf(event.peer).isCutOff = true;
    const sent = effects.flatMap((effect) => (effect.type === 'send' ? [effect] : []));
    for (const { to, message } of sent) {
      // Each probe round also pings the target directly, even if there are no helpers.
      if (message.type !== 'ping' || message.sequence !== 0) continue;
      const requests = sent.filter(({ message: other }) => other.type === 'pingReq' && other.target === to);
      this.onRound(this.historyOf(to), requests, event.now);
    }
  }

  /**
   * Returns an upper bound on how long the peer has been silent, not counting time for which the detector was
   * paused.
   */
  silenceMs(node: NodeId): number {
    return this.awakeMs - this.historyOf(node).lastSeenAtMs;
  }

  isCutOff(node: NodeId): boolean {
    return this.historyOf(node).isCutOff;
  }

  /**
   * Returns whether an indirect probe of `node` has finished: it has timed out, every node that was asked to
   * probe has failed, or there was no node to ask.
   */
  haveHelpersFinished({ options }: DetectorState, node: NodeId, now: number): boolean {
    const { askedAt, helpers, refused } = this.historyOf(node);
    if (askedAt === null) return false;
    return (
      now - askedAt >= options.indirectTimeoutMs - 1 || [...helpers].every((helper) => refused.has(helper))
    );
  }

  private onDeliver(from: NodeId, message: DetectorMessage): void {
    this.resetSilence(from);
    if (message.type !== 'pingReqResponse') return;
    const history = this.historyOf(message.target);
    if (history.sequence === null || message.sequence < history.sequence) return;
    // Ignore successful responses, because a pause may have made them stale and that cannot be seen from
    // outside.
    if (!message.reached) history.refused.add(from);
  }

  private onRound(history: ProbeHistory, requests: readonly Sent[], now: number): void {
    history.askedAt ??= now;
    // Helpers that failed are not asked again, so a round with no new requests is already complete.
    history.helpers.clear();
    for (const { to, message } of requests) {
      history.helpers.add(to);
      if (message.type === 'pingReq') history.sequence ??= message.sequence;
    }
  }

  private resetSilence(node: NodeId): void {
    const history = this.historyOf(node);
    Object.assign(history, { lastSeenAtMs: this.awakeMs, askedAt: null, sequence: null, isCutOff: false });
    history.helpers.clear();
    history.refused.clear();
  }

  private historyOf(node: NodeId): ProbeHistory {
    const known = this.histories.get(node);
    if (known !== undefined) return known;
    const history: ProbeHistory = {
      lastSeenAtMs: 0,
      askedAt: null,
      sequence: null,
      helpers: new Set(),
      refused: new Set(),
      isCutOff: false,
    };
    this.histories.set(node, history);
    return history;
  }
}
