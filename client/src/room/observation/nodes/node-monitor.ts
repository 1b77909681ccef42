import type { NodeId, RunId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { isKnownToBeDown, isTabResponding } from '../../../api/availability.js';
import { Listeners } from '../../../net/index.js';
import { getActiveRun, isRunSecret, listDistrusted, type RunEntry } from '../../state/index.js';
import type { RoomServices } from '../../transport/index.js';
import type { TraceExchange } from '../trace/trace-exchange.js';
import {
  type Contact,
  emptyNodeTable,
  isServerState,
  type NodeInput,
  type NodeKnowledge,
  type NodeTable,
  reduceNodes,
} from './node-table.js';
import { getRunMembership } from './run-status.js';

/** How long a node stays unknown, in real ms: while presence may be out of date, and while it sends no report. */
const maxWaitMs = { presence: 2_000, report: 10_000 } as const;
/** The interval of the timer that ends those waits, and the lateness which shows that the page was suspended. */
const tickMs = { every: 1_000, suspended: 3_000 } as const;

type Dependencies = RoomServices & { readonly trace: TraceExchange };

/** Feeds a room's summaries, traces and presence, and this page's waking, into the table of the run in view. */
export class NodeMonitor {
  readonly #changed = new Listeners<[]>();
  /** Subscribes to new summaries and changes of kind. A change that a trace event or presence causes is announced within a second. */
  readonly onChange = this.#changed.add;
  readonly #context: Dependencies;
  #table: NodeTable = emptyNodeTable;
  #announced = this.#table;
  #run: RunEntry | null = null;
  #distrusted: readonly NodeId[] = [];
  #isPresenceStale = true;
  /** When the page was opened or last woke up, when it was last running, and when it learned of the run. */
  #wokeAtMs: number;
  #awakeAtMs: number;
  #runAtMs = 0;
  /** When the run was last secret. Its nodes withheld their reports until then. */
  #secretAtMs = Number.NEGATIVE_INFINITY;
  /** Until when a page that has woken up may still be processing buffered summaries, including forwarded ones. */
  #backlogUntilMs = Number.NEGATIVE_INFINITY;
  /**
   * The peers whose links have had no round trip since the page woke up. What a waking page receives first was
   * buffered, and its sender may have fallen asleep since.
   */
  #unconfirmed = new Set<NodeId>();
  #cancelTick: (() => void) | undefined;

  constructor(context: Dependencies) {
    const { trace, mesh, changed, scheduler, page } = context;
    this.#context = context;
    this.#wokeAtMs = this.#awakeAtMs = scheduler.now();
    trace.summaries.on((events) => {
      for (const event of this.#selectEvents(events).filter(isServerState)) {
        this.#apply({ type: 'summary', event });
        this.#updateContact(event.node);
      }
      this.#announce();
    });
    trace.buffer.on((events) => {
      for (const event of this.#selectEvents(events)) this.#addTraced(event);
    });
    mesh.on({ onChange: (peer) => this.#unconfirmed.delete(peer) });
    changed.add(() => {
      this.#isPresenceStale = true;
    });
    // A phone may turn off its radio during a lock that is too short to count as a suspension.
    page.onVisibility(() => {
      [this.#wokeAtMs, this.#isPresenceStale] = [scheduler.now(), true];
      this.#catchUp();
      this.#announce();
    });
    this.#scheduleTick();
  }

  /** Returns the table of a run. It is empty unless that run is in view. */
  read(run: RunId | null | undefined): NodeTable {
    this.#catchUp();
    return run === this.#run?.id ? this.#table : emptyNodeTable;
  }

  stop(): void {
    this.#cancelTick?.();
  }

  #selectEvents(events: readonly TraceEvent[]): readonly TraceEvent[] {
    this.#catchUp();
    return events.filter(({ run, node }) => run === this.#run?.id && !this.#distrusted.includes(node));
  }

  #addTraced(event: TraceEvent): void {
    const { node } = event;
    const known = this.#table.get(node);
    // A trace starts with its backlog, which a summary overtakes. A large room rarely repeats a non-voter's summary.
    const isRecent =
      known?.summary != null || (this.#context.reachability.isLargeRoom && !this.#run?.voters.includes(node));
    if (known === undefined) this.#updateContact(node);
    this.#apply({ type: isRecent ? 'trace' : 'backlog', event });
    if (event.type === 'stopped') this.#updateContact(node);
  }

  #apply(input: NodeInput): void {
    this.#table = reduceNodes(this.#table, input, this.#context.page.wallMs());
  }

  #announce(): void {
    const before = this.#announced;
    this.#announced = this.#table;
    const isNews = ([node, { kind, summary }]: [NodeId, NodeKnowledge]): boolean =>
      kind !== before.get(node)?.kind || summary !== before.get(node)?.summary;
    if ([...this.#table].some(isNews)) this.#changed.emit();
  }

  #scheduleTick(): void {
    const { scheduler, page } = this.#context;
    this.#cancelTick = scheduler.after(tickMs.every, () => {
      this.#catchUp();
      if (isRunSecret(this.#run)) this.#secretAtMs = scheduler.now();
      const listenedMs = scheduler.now() - Math.max(this.#wokeAtMs, this.#secretAtMs);
      for (const [node, { contact }] of this.#table) if (contact === 'unconfirmed') this.#updateContact(node);
      for (const node of this.#listVoters()) {
        this.#updateContact(node);
        const { kind, sinceMs = 0 } = this.#table.get(node) ?? {};
        if (kind === 'unknown' && Math.min(page.wallMs() - sinceMs, listenedMs) >= maxWaitMs.report)
          this.#apply({ type: 'overdue', node });
      }
      this.#announce();
      this.#scheduleTick();
    });
  }

  /** Applies what has happened since the last call: a new run, a removal, a suspension or a change of presence. */
  #catchUp(): void {
    const { self, scheduler, document, reachability } = this.#context;
    const nowMs = scheduler.now();
    const run = getActiveRun(document.version?.document ?? null);
    if (run?.id !== this.#run?.id) [this.#table, this.#runAtMs] = [emptyNodeTable, nowMs];
    this.#isPresenceStale ||= run !== this.#run;
    this.#run = run;
    if (nowMs - this.#awakeAtMs > tickMs.every + tickMs.suspended) {
      [this.#wokeAtMs, this.#unconfirmed] = [nowMs, new Set(reachability.peers)];
      this.#backlogUntilMs = nowMs + tickMs.every;
      this.#isPresenceStale = true;
      for (const node of this.#listVoters()) this.#apply({ type: 'woke', node, isSelf: node === self });
    }
    this.#awakeAtMs = nowMs;
    if (!this.#isPresenceStale) return;
    this.#isPresenceStale = false;
    const distrusted = listDistrusted(document.version?.document);
    // A removed member may have forged any trace that it forwarded.
    if (distrusted.some((node) => !this.#distrusted.includes(node)))
      for (const node of this.#table.keys())
        this.#apply({ type: 'distrusted', node, keepsSummary: !distrusted.includes(node) });
    this.#distrusted = distrusted;
    for (const node of new Set([...this.#listVoters(), ...this.#table.keys()])) this.#updateContact(node);
  }

  #listVoters(): readonly NodeId[] {
    const { voters, incoming } = getRunMembership(this.#run, this.#table);
    return [...voters, ...incoming];
  }

  #updateContact(node: NodeId): void {
    this.#apply({ type: 'contact', node, contact: this.#findContact(node) });
  }

  #findContact(node: NodeId): Contact {
    const { self, scheduler, document, presence, reachability, trace } = this.#context;
    const [tab, known, nowMs] = [presence.getTab(node), this.#table.get(node), scheduler.now()];
    if (this.#distrusted.includes(node) || tab?.presence === 'left') return 'left';
    if (document.isRemoved(node)) return 'crashed';
    if (tab === undefined) return 'responding';
    if (isKnownToBeDown(tab)) {
      // A new run restarts the nodes that crashed in the previous one.
      const isRestarting =
        isTabResponding(tab) && !known?.incarnation && nowMs - this.#runAtMs < maxWaitMs.presence;
      return isRestarting ? 'unconfirmed' : 'crashed';
    }
    // Another tab may serve the trace of a locked phone long before this tab's link to it fails.
    const isLinking = tab.link === 'connecting' || tab.link === 'backoff';
    const isUnlinked = isLinking && (known?.summary ? trace.isSummaryOverdue(node) : known?.traced != null);
    if (isTabResponding(tab) && !isUnlinked) {
      // A voter stops only when its run ends, of which this page has yet to learn.
      const hasStopped = known?.ending?.kind === 'stopped' && !this.#run?.retired.includes(node);
      const isBuffered =
        nowMs < this.#backlogUntilMs ||
        (this.#unconfirmed.has(node) && reachability.responds(node)) ||
        (isLinking && trace.isSummaryOlder(node, this.#backlogUntilMs));
      return hasStopped || (isBuffered && node !== self) ? 'unconfirmed' : 'responding';
    }
    const limitMs = maxWaitMs[reachability.server === 'online' ? 'presence' : 'report'];
    if (nowMs - this.#wokeAtMs < limitMs) return 'unconfirmed';
    return tab.presence === 'here' ? 'silent' : 'vanished';
  }
}
