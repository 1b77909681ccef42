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

/** Events that are kept once they are read: some minutes of a class in slow motion, some seconds at real time. */
const eventsMax = 20_000;
/** The newest of each node, for whoever begins to listen. Each takes some kilobytes. */
const summariesMax = 128;
/** An answer that tells a longer time than this is of the past. */
const pastMs = 2_000;
/** Everybody hears of this node at most so often: forty are told, and where forty come at once, nobody answers each. Real ms. */
const tellEveryMs = (): number => 400;
/** A page that does not show what it asks for asks so seldom. Real ms. */
const unseenRestMs = 1_000;
/** In a room of so many tabs and more, each batch is read by so many that they take more at a time. */
const restFromTabs = 12;
const restMsATab = 8;
/** A node that has told so much noise since its last keyframe gives another: what came before is soon forgotten. */
const keyframeEveryBytes = 16 * 1024;
/** A script that wants the trace asks for it again within this time. Real ms. */
const askedAgainWithinMs = 60_000;

type Summary = Extract<SystemMessage, { type: 'summary' }>;
type Headlines = Parameters<LabListener['onHeadlines']>[0];

export type TraceExchangeContext = Pick<EvidenceLogContext, 'room' | 'verify'> & {
  readonly self: NodeId;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  readonly plane: Pick<SystemPlane, 'peers' | 'send' | 'spread' | 'sendTrace' | 'refuse'>;
  /** Whether nobody sees this page. */
  readonly isHidden: () => boolean;
  readonly version: () => RoomVersion | null;
  readonly runInView: () => RunEntry | null;
  /** Whether a tab is there, as far as this one knows. */
  readonly isHere: (node: NodeId) => boolean;
  /** All that have been in the room. */
  readonly tabs: () => readonly NodeId[];
  readonly linksOf: (node: NodeId) => readonly NodeId[];
  /** How many tabs are here, this one included. */
  readonly tabCount: () => number;
  /** Whether it is a tab of this room, and was not removed. */
  readonly isKnown: (node: NodeId) => boolean;
  /** This node's lab; null where the page only watches. */
  readonly lab: () => Pick<Lab, 'read' | 'keyframe'> | null;
};

/** This node's trace for those who follow it, theirs for this page, and everybody's summary. */
export class TraceExchange {
  /** The events of the nodes that this page shows. */
  readonly telemetry = new Telemetry(eventsMax);
  /** The newest states of all nodes, and all evidence. */
  readonly summaries = new Telemetry(summariesMax);
  readonly faultCounts = new FaultCounts();
  readonly evidence: EvidenceLog;
  readonly #context: TraceExchangeContext;
  readonly #traces = new KeptTraces();
  readonly #follower: TraceFollower;
  readonly #reader: TraceReader;
  /** This node's last word to everybody, and to those who come later. */
  #summary: Summary | null = null;
  readonly #telling: Coalesced;
  #bytesSinceKeyframe = 0;
  #isShown: Shown = 'nothing';
  /** Until when a script wants the traces of all nodes of what runs, by the scheduler's clock. */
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
        // For a closed tab, and for this one's own past, somebody else speaks.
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

  /** From now on this page shows these traces, and reads them while somebody sees it. */
  look(shown: Shown): void {
    if (this.#isShown === shown) return;
    this.#isShown = shown;
    this.#lookNow();
  }

  /** Whether this page reads stories alone. It asks and keeps as ever, so no other tab can tell. */
  skim(isSkimming: boolean): void {
    this.#reader.isSkimming = isSkimming;
  }

  /** A script asks for what nodes tell of this run, null: of the one in view. It will ask again. */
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

  /** Looks whose trace this page lacks: to be called when it shows others, when links are others, and now and then. */
  follow(): void {
    for (const node of this.#context.version()?.document.removed ?? []) this.faultCounts.forget(node);
    this.#follower.follow();
    this.#reader.readOn();
    this.#tellLab();
  }

  /** Keeps what this node's lab tells. */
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

  /** Tells everybody what is new of this node. */
  ownHeadlines({ events, touched }: Headlines): void {
    const { self, plane } = this.#context;
    this.summaries.heard(self, events);
    this.faultCounts.takeCounts(self, touched);
    const summary: Summary = { type: 'summary', events: [...events], touched: { ...touched } };
    // Whoever lies is known to all at once.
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

  /** Somebody may not have heard this node's summary. */
  repeatSummary(): void {
    this.#telling.ask();
  }

  /** A neighbour has come, who may have heard of no lie. */
  greet(peer: NodeId): void {
    const { plane } = this.#context;
    this.repeatSummary();
    const events = [...this.evidence.proofs];
    if (events.length > 0) plane.send(peer, { type: 'proofs', events });
  }

  /** Signatures speak for these: so a neighbour may tell what others have found. */
  hearProofs(from: NodeId, values: readonly unknown[]): void {
    const read = values.map(readEvent);
    this.evidence.takeClaims(
      read.flatMap((each) => (each.kind === 'event' ? [each.event] : [])),
      from,
    );
  }

  /** A neighbour asks for traces, or answers. */
  receive(from: NodeId, frame: Uint8Array): void {
    this.#follower.receive(from, frame);
    this.#tellLab();
  }

  linkLost(peer: NodeId): void {
    this.#follower.linkLost(peer);
  }

  /** A tab that the room remembers no more. */
  forget(node: NodeId): void {
    this.#traces.forget(node);
    this.#reader.forget(node);
    this.faultCounts.forget(node);
  }

  /** Tells this node's lab whether somebody reads its trace as it comes. */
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

  /** Another tab, which speaks for this one once it is closed or loaded anew: the host's, or else a co-host's, or whoever joined first. */
  #keeperOf(node: NodeId): NodeId | null {
    const { version, isHere, tabs } = this.#context;
    const { document, charter } = version() ?? {};
    const signers = document === undefined ? [] : [document.host, ...(charter?.coHosts ?? [])];
    const isOther = (tab: NodeId): boolean => tab !== node && isHere(tab);
    return signers.find(isOther) ?? tabs().find(isOther) ?? null;
  }
}
