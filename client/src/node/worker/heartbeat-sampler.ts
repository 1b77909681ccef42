import { evictOldest, type InstanceName, type RunId, serverInstanceName } from '@quorate/protocols/core';
import type { MessageId, TraceEventBody } from '@quorate/runtime/trace';

/** A node is idle once its events have only repeated earlier ones for this many real ms. */
const idleAfterMs = 2_000;
/** Interval between the deliveries that an idle node traces for each link, in real ms. */
const sampleEveryMs = 500;
const maxSeries = 256;

/** The latest of the events that have the same process, type, peer and message kind. */
type Series = { readonly content: string; readonly atMs: number; sampledAtMs: number };

/**
 * Detects that a node at full speed exchanges nothing but heartbeats, and then selects the few that it traces.
 * The sample consists of deliveries, because a delivery describes its message without the sender's event.
 */
export class HeartbeatSampler {
  readonly #nowMs: () => number;
  readonly #series = new Map<string, Series>();
  #activeAtMs: number;
  #isFullSpeed = true;
  #hasLeader = false;
  #lastHeartbeatSent: MessageId | null = null;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
    this.#activeAtMs = nowMs();
  }

  get isIdle(): boolean {
    return this.#isFullSpeed && this.#hasLeader && this.#nowMs() - this.#activeAtMs >= idleAfterMs;
  }

  setSpeed(speed: number): void {
    this.#isFullSpeed = speed >= 1;
    this.noteActivity();
  }

  /** Makes the node trace every event until it is idle again. */
  noteActivity(): void {
    this.#activeAtMs = this.#nowMs();
  }

  /** Returns false for an event to omit from the trace. It must receive all of the node's events, in order. */
  shouldTrace(run: RunId, instance: InstanceName, body: TraceEventBody): boolean {
    if (body.type === 'keyframe') return true;
    if (body.type === 'state' && instance === serverInstanceName)
      this.#hasLeader = body.observation.leader !== null;
    if (!this.#isFullSpeed) return true;
    // A leader keeps sending heartbeats to a crashed or partitioned follower.
    if (body.type === 'lost' && body.message === this.#lastHeartbeatSent) return !this.isIdle;
    const series = this.#findRepeatedSeries(`${run} ${instance}`, body);
    if (series === null) {
      this.noteActivity();
      return true;
    }
    if (body.type === 'sent') this.#lastHeartbeatSent = body.message;
    // A state has the running timers, which a paused or rewound picture shows.
    if (!this.isIdle || body.type === 'state') return true;
    if (body.type !== 'delivered' || series.atMs - series.sampledAtMs < sampleEveryMs) return false;
    series.sampledAtMs = series.atMs;
    return true;
  }

  /** Adds an event to its series, and returns the series if the event repeats a recent one. */
  #findRepeatedSeries(process: string, body: TraceEventBody): Series | null {
    const described = describeRepeatable(body);
    if (described === null) return null;
    const key = `${process} ${body.type} ${described.subject}`;
    const [content, atMs] = [JSON.stringify(described.content), this.#nowMs()];
    const previous = this.#series.get(key);
    const series = { content, atMs, sampledAtMs: previous?.sampledAtMs ?? Number.NEGATIVE_INFINITY };
    this.#series.set(key, series);
    evictOldest(this.#series, maxSeries);
    return previous?.content === content && atMs - previous.atMs < idleAfterMs ? series : null;
  }
}

/** Returns the parts of an event that every heartbeat repeats, or null if heartbeats cause no such event. */
function describeRepeatable(body: TraceEventBody): { subject: string; content: unknown } | null {
  switch (body.type) {
    case 'timerFired':
      return { subject: body.timer, content: null };
    case 'state':
      // Every heartbeat extends a lease.
      return { subject: '', content: [{ ...body.observation, lease: null }, body.timeoutScale] };
    case 'sent':
    case 'delivered': {
      const { kind, epoch, entries, answer } = body.info;
      // ZAB and Multi-Paxos number their heartbeats.
      const { round: _, ...summary } = body.info.summary;
      const peer = body.type === 'sent' ? body.to : body.from;
      return entries > 0 ? null : { subject: `${peer} ${kind}`, content: [epoch, answer, summary] };
    }
    default:
      return null;
  }
}
