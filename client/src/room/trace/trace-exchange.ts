import { Coalesced, type NodeId, type RunId } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import { readEvent } from '@quorate/shared/trace';
import type { Shown } from '../../api/types.js';
import type { Scheduler } from '../../mesh/index.js';
import type { Lab, LabListener, TraceChunk } from '../../node/index.js';
import { type RunEntry, runOn } from '../document/document.js';
import type { RoomVersion } from '../document/signed.js';
import type { SystemMessage } from '../news/messages.js';
import type { SystemPlane } from '../news/system-plane.js';
import { EvidenceLog, type EvidenceLogContext } from './evidence-log.js';
import { FaultCounts } from './fault-counts.js';
import { followedNodes, type Wanted } from './followed.js';
import { KeptTraces } from './kept-traces.js';
import { Telemetry } from './telemetry.js';
import { TraceFollower } from './trace-follower.js';
import { TraceReader } from './trace-reader.js';
import { wayTo } from './way-to.js';

/** Maximum number of decoded events to keep: a few minutes in slow motion, or a few seconds at full speed. */
const eventsMax = 20_000;
/** Maximum number of summaries kept for new listeners. Each takes a few kilobytes. */
const summariesMax = 128;
/** A response that spans more time than this is treated as backlog rather than live events. */
const pastMs = 2_000;
/**
 * The minimum interval between this node's summary broadcasts, in real ms. It also merges the replies when
 * forty tabs join at once.
 */
const tellEveryMs = (): number => 400;
/** The delay between trace requests, in real ms, for a page that is not showing those traces. */
const unseenRestMs = 1_000;
/** In rooms with more tabs than this, readers wait between requests and so receive larger batches. */
const restFromTabs = 12;
const restMsATab = 8;
/**
 * A node emits a new keyframe after this many bytes of detail events, because older ones are soon dropped.
 */
const keyframeEveryBytes = 16 * 1024;
/**
 * How long traces stay followed after a script asks for them, in real ms. The script is expected to ask again
 * within that time.
 */
const askedAgainWithinMs = 60_000;

type Summary = Extract<SystemMessage, { type: 'summary' }>;
type Headlines = Parameters<LabListener['onHeadlines']>[0];

export type TraceExchangeContext = Pick<EvidenceLogContext, 'room' | 'verify'> & {
  readonly self: NodeId;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  readonly plane: Pick<SystemPlane, 'peers' | 'send' | 'spread' | 'sendTrace' | 'refuse'>;
  /** Returns true if the page is not visible. */
  readonly isHidden: () => boolean;
  readonly version: () => RoomVersion | null;
  readonly runInView: () => RunEntry | null;
  /** Returns whether a tab is present, as far as this tab knows. */
  readonly isHere: (node: NodeId) => boolean;
  /** Returns all tabs that have been in the room. */
  readonly tabs: () => readonly NodeId[];
  readonly linksOf: (node: NodeId) => readonly NodeId[];
  /** Returns the number of present tabs, including this one. */
  readonly tabCount: () => number;
  /** Returns whether a tab belongs to this room and was not removed. */
  readonly isKnown: (node: NodeId) => boolean;
  /** Returns this tab's node, or null if the page only observes. */
  readonly lab: () => Pick<Lab, 'read' | 'keyframe'> | null;
};

/**
 * Serves this node's trace to the tabs that follow it, fetches the traces that this page shows, and exchanges
 * summaries with all tabs.
 */
export class TraceExchange {
  /** The trace events of the nodes that this page shows. */
  readonly telemetry = new Telemetry(eventsMax);
  /** The latest state events of all nodes, and all evidence. */
  readonly summaries = new Telemetry(summariesMax);
  readonly faultCounts = new FaultCounts();
  readonly evidence: EvidenceLog;
  readonly #context: TraceExchangeContext;
  readonly #traces = new KeptTraces();
  readonly #follower: TraceFollower;
  readonly #reader: TraceReader;
  /** This node's latest summary, kept so that it can be repeated for tabs that join later. */
  #summary: Summary | null = null;
  readonly #telling: Coalesced;
  #bytesSinceKeyframe = 0;
  #isShown: Shown = 'nothing';
  /** The scheduler time until which all active runs' traces are followed for a script. */
  #askedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(context: TraceExchangeContext) {
    const { self, scheduler, plane, tabCount } = context;
    this.#context = context;
    const refuse = (peer: NodeId, message: string): void =>
      plane.refuse(peer, { plane: 'system', code: 'malformed', message });
    this.#follower = new TraceFollower({
      ...context,
      send: (to, frame) => plane.sendTrace(to, frame),
      wayTo: (node) => {
        // A backup tab serves the trace of a closed tab, and this tab's own trace from before a reload.
        const source = context.isHere(node) && node !== self ? node : this.#keeperOf(node);
        return source === null || source === self ? null : wayTo(source, plane.peers, context.linksOf);
      },
      traces: this.#traces,
      followed: () => this.#followed(),
      restMs: () => {
        if (this.#shown === 'nothing' || this.#shown === 'own') return unseenRestMs;
        return tabCount() <= restFromTabs ? 0 : restMsATab * tabCount();
      },
      onChunks: (chunks) => {
        this.#reader.readPast(chunks);
        const times = chunks.map(({ chunk }) => chunk.wallMs);
        this.#reader.readOn(Math.max(...times) - Math.min(...times) > pastMs);
      },
      onBad: refuse,
    });
    this.#reader = new TraceReader({
      traces: this.#traces,
      scheduler,
      shown: () => this.#followed(() => false),
      onEvents: (node, events) => {
        const wrong = this.telemetry.heard(node, events);
        if (wrong !== null) refuse(node, wrong);
      },
      onBad: refuse,
    });
    this.evidence = new EvidenceLog({
      ...context,
      runOf: (id) => {
        const run = runOn(context.version()?.document ?? null, id);
        const protocol = findFacts(run?.protocol ?? '');
        return run === null || protocol === null ? null : { protocol, voters: run.voters };
      },
    });
    for (const told of [this.telemetry, this.summaries])
      told.on((events) => this.evidence.takeEvents(events));
    this.#telling = new Coalesced(
      () => this.#summary !== null && plane.spread(this.#summary),
      tellEveryMs,
      scheduler,
    );
  }

  /** Sets which traces this page shows. They are decoded while the page is visible. */
  look(shown: Shown): void {
    if (this.#isShown === shown) return;
    this.#isShown = shown;
    this.#lookNow();
  }

  /**
   * Sets whether this page decodes only essential events. It still requests and stores everything, so other
   * tabs see no difference.
   */
  skim(isSkimming: boolean): void {
    this.#reader.isSkimming = isSkimming;
  }

  /** Follows traces for a while because a script has asked for a run's events. Null means the run in view. */
  lookForAWhile(run: RunId | null = null): void {
    const { isHidden, runInView } = this.#context;
    const isInView = run === null || run === runInView()?.id;
    if (!isHidden() && this.#isShown === 'run' && isInView) return;
    const now = this.#context.scheduler.now();
    const wasAsked = this.#askedUntilMs > now;
    this.#askedUntilMs = now + askedAgainWithinMs;
    if (!wasAsked) this.#lookNow();
  }

  #lookNow(): void {
    this.#follower.followNow();
    this.follow();
  }

  /**
   * Requests any traces that this page lacks. Call it when the view or the links change, and periodically.
   */
  follow(): void {
    for (const node of this.#context.version()?.document.removed ?? []) this.faultCounts.forget(node);
    this.#follower.follow();
    this.#reader.readOn();
    this.#tellLab();
  }

  /** Stores a trace chunk from this tab's own node and serves it to followers. */
  own(chunk: TraceChunk): void {
    const { self, lab } = this.#context;
    this.#traces.add(self, chunk);
    this.#follower.ownNews();
    this.#reader.readOn();
    this.#bytesSinceKeyframe += chunk.noise?.length ?? 0;
    if (this.#bytesSinceKeyframe < keyframeEveryBytes) return;
    this.#bytesSinceKeyframe = 0;
    lab()?.keyframe();
  }

  /** Broadcasts this node's latest summary to the room. */
  ownHeadlines({ events, touched }: Headlines): void {
    const { self, plane } = this.#context;
    this.summaries.heard(self, events);
    this.faultCounts.takeCounts(self, touched);
    const summary: Summary = { type: 'summary', events: [...events], touched: { ...touched } };
    // Evidence of equivocation is broadcast without delay.
    if (events.some(({ type }) => type === 'evidence')) return plane.spread(summary);
    this.#summary = summary;
    this.#telling.ask();
  }

  hearSummary(from: NodeId, { events, touched }: Summary): void {
    this.faultCounts.takeCounts(from, touched);
    const wrong = this.summaries.heard(from, events);
    if (wrong !== null)
      this.#context.plane.refuse(from, { plane: 'system', code: 'malformed', message: wrong });
  }

  /** Broadcasts this node's summary again, for tabs that may have missed it. */
  repeatSummary(): void {
    this.#telling.ask();
  }

  /** Sends this node's summary and all known proofs of equivocation to a new neighbour. */
  greet(peer: NodeId): void {
    const { plane } = this.#context;
    this.repeatSummary();
    const events = [...this.evidence.proofs];
    if (events.length > 0) plane.send(peer, { type: 'proofs', events });
  }

  /** Handles proofs from a neighbour. They are signed, so it may forward those that other nodes found. */
  hearProofs(from: NodeId, values: readonly unknown[]): void {
    const read = values.map(readEvent);
    this.evidence.takeClaims(
      read.flatMap((each) => (each.kind === 'event' ? [each.event] : [])),
      from,
    );
  }

  /** Handles a trace request or response from a neighbour. */
  receive(from: NodeId, frame: Uint8Array): void {
    this.#follower.receive(from, frame);
    this.#tellLab();
  }

  linkLost(peer: NodeId): void {
    this.#follower.linkLost(peer);
  }

  /** Discards the data of a tab that the room has forgotten. */
  forget(node: NodeId): void {
    this.#traces.forget(node);
    this.#reader.forget(node);
    this.faultCounts.forget(node);
  }

  /** Informs this tab's node whether its trace has a live reader. */
  #tellLab(): void {
    const restMs = this.#follower.restMsFor(this.#context.self) ?? unseenRestMs;
    this.#context.lab()?.read(this.#shown !== 'nothing' || restMs < unseenRestMs);
  }

  get #shown(): Wanted {
    const { scheduler, isHidden } = this.#context;
    if (scheduler.now() < this.#askedUntilMs) return 'all';
    return isHidden() ? 'nothing' : this.#isShown;
  }

  #followed(isKept = (node: NodeId) => this.#keeperOf(node) === this.#context.self): ReadonlySet<NodeId> {
    const { self, version, runInView, tabs } = this.#context;
    return followedNodes({
      document: version()?.document ?? null,
      self,
      shown: this.#shown,
      inView: runInView(),
      isKept,
      tabs: tabs(),
    });
  }

  /**
   * Returns the tab that serves a node's trace after that node closes or reloads: the host, otherwise a
   * co-host, otherwise the tab that joined first.
   */
  #keeperOf(node: NodeId): NodeId | null {
    const { version, isHere, tabs } = this.#context;
    const { document, charter } = version() ?? {};
    const signers = document === undefined ? [] : [document.host, ...(charter?.coHosts ?? [])];
    const isOther = (tab: NodeId): boolean => tab !== node && isHere(tab);
    return signers.find(isOther) ?? tabs().find(isOther) ?? null;
  }
}
