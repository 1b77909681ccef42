import {
  type AnyProtocolManifest,
  getProcessNamesForNode,
  type NodeId,
  parsePublicOptions,
  type RunId,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { BreakpointHit } from '@quorate/runtime';
import { listIssuers } from '@quorate/runtime/wire';
import { leftRoomCrashReason } from '../../../api/availability.js';
import { QuorateError } from '../../../api/error.js';
import type { NodeInfo } from '../../../api/types.js';
import type { NodeHandle, NodeListener, NodeSettings } from '../../../node/index.js';
import type { Admission } from '../../members/index.js';
import type { TraceExchange } from '../../observation/index.js';
import {
  type DocumentChange,
  type DoneCallback,
  findActiveRun,
  findActiveRunForNode,
  findPendingBreakpoint,
  isUnusedSpare,
  listBreakpointsForNode,
  listControllers,
  listDistrusted,
  listGroupNodes,
  listNodesWithControlPermission,
  nodeRunsServer,
  propagationMs,
  type RoomDocument,
  type RoomDocumentVersion,
  type RunEntry,
  recordBreakpointHit,
  type Saver,
  upsertRun,
} from '../../state/index.js';
import type { RoomServices, Tunnels } from '../../transport/index.js';
import { NodePeerTracker } from './node-peers.js';
import { type StoredRuns, selectRunsToEnd } from './run-disks.js';

/** The reason recorded when a user crashes a node deliberately. Such a crash is not logged as a failure. */
const manualCrashReason = 'crashed by button';
const breakpointCrashReason = 'crashed at a breakpoint';
const situationCrashReason = 'crashed in its situation';
/** The crashes that are part of an experiment. */
const experimentCrashReasons = [manualCrashReason, breakpointCrashReason, situationCrashReason];

export type DataPlaneDependencies = RoomServices & {
  /** Starts this tab's node worker. Null if the page only observes. */
  readonly createNode: ((listener: NodeListener) => NodeHandle) | null;
  readonly admission: Admission;
  readonly saver: Saver<StoredRuns>;
  readonly trace: TraceExchange;
  readonly tunnels: Tunnels;
  readonly groupSync: { readonly mayBeOutdated: boolean };
};

/**
 * Connects this tab's node to its room. It configures the node from the room document and carries the node's
 * frames over the room's links.
 */
export class DataPlane {
  /** Makes the changes that record breakpoint hits. It is set once the remote commands have been created. */
  requestChange: ((change: DocumentChange, done: DoneCallback) => void) | null = null;
  readonly nodeHandle: NodeHandle | null;
  readonly peers: NodePeerTracker;
  readonly #context: DataPlaneDependencies;
  /** The ids of the breakpoints that this tab's node has hit and that the document does not show as hit yet. */
  readonly #unrecordedHits = new Set<string>();
  /** The reports that have paused this tab's node since the document last changed. */
  readonly #followedReports = new Set<string>();
  #cancelResume: (() => void) | null = null;
  #appliedChanges = 0;
  /** Set while an experiment has this tab's node crashed. */
  #crash: { readonly run: RunId | undefined; readonly reason: string } | null = null;
  /** The value of `mayBeOutdated` with which the node was last configured. */
  #mayBeOutdated = false;

  constructor(context: DataPlaneDependencies) {
    const { mesh, trace, createNode } = context;
    this.#context = context;
    this.peers = new NodePeerTracker({ ...context, nodeHandle: () => this.nodeHandle ?? null });
    this.nodeHandle = createNode?.(this.#listener()) ?? null;
    trace.nodeHandle = this.nodeHandle;
    context.changed.add(() => {
      if (this.#mayBeOutdated !== context.groupSync.mayBeOutdated) this.#configureNode();
    });
    mesh.on({
      onChange: (peer) => this.peers.checkLinkRequest(peer),
      onPath: (peer, isRelayed) => this.peers.channels.onPathChanged(peer, isRelayed),
    });
  }

  /** Applies a new version of the room document. */
  applyVersion(version: RoomDocumentVersion): void {
    const { document } = version;
    const { self, presence } = this.#context;
    const run = findActiveRunForNode(document, self);
    // Update peers first, so that a new run does not start by contacting members of another group.
    this.peers.updateAll();
    if (this.nodeHandle === null) return;
    const { ticket, policy } = this.#context.admission;
    this.nodeHandle.settings.setAdmission({
      ticket,
      code: policy.code,
      host: policy.host,
      issuers: listIssuers(policy),
    });
    this.nodeHandle.settings.setAdministrators(listNodesWithControlPermission(version));
    this.#endRuns(version, run?.id ?? null);
    this.#followedReports.clear();
    this.#cancelResume?.();
    this.#cancelResume = null;
    this.#configureNode();
    const changeCount = document.changes.reduce((sum, { count }) => sum + count, 0);
    const hasSkipped = changeCount !== this.#appliedChanges && changeCount !== this.#appliedChanges + 1;
    // A skipped version may have resumed the run. A lesson then waits for this node to report the new pause.
    if (run?.paused === true && hasSkipped) this.nodeHandle.requestKeyframe();
    this.#appliedChanges = changeCount;
    // A situation decides who is crashed, so no crash lasts into it or beyond it.
    const isOver = run?.situation !== undefined || this.#crash?.reason === situationCrashReason;
    if (this.#crash !== null && this.#crash.run !== run?.id && isOver) this.#respawn();
    presence.own.writeLazily(this.nodeHandle.alive ? { nodeState: this.#liveState } : {});
  }

  /** True if the situation has this tab's node crashed, and nobody has restarted it. A reload is not a restart. */
  get #staysCrashed(): boolean {
    const { self, document, saver } = this.#context;
    const run = document.ownRun;
    const line = run?.situation?.nodes[run.voters.indexOf(self)];
    return line?.isCrashed === true && saver.stored.restartedIn !== run?.id;
  }

  /** The state to announce while the worker runs. A node that stays crashed runs only to report its disk. */
  get #liveState(): NodeInfo['nodeState'] {
    if (this.#staysCrashed) return 'crashed';
    return this.#context.document.ownRun === null ? 'idle' : 'running';
  }

  #endRuns(version: RoomDocumentVersion, active: RunId | null): void {
    const { saver } = this.#context;
    const { kept, ended } = selectRunsToEnd(saver.stored.keptRuns, version, active);
    for (const id of ended) this.nodeHandle?.settings.endRun(id);
    if (kept.join() === saver.stored.keptRuns.join()) return;
    saver.save({ keptRuns: kept });
  }

  /** Crashes this tab's node, and tells the room if another tab has asked for that. */
  crashNode(by: NodeId): void {
    if (this.nodeHandle?.alive !== true) return;
    this.nodeHandle.crash(manualCrashReason);
    if (by !== this.#context.self) this.#context.presence.own.publish({ crashedBy: by });
  }

  /** Restarts this tab's node if it has crashed. */
  restartNode(): void {
    const { document, saver } = this.#context;
    if (this.#staysCrashed) {
      this.nodeHandle?.crash(situationCrashReason);
      saver.save({ restartedIn: document.ownRun?.id });
      this.#configureNode();
    }
    this.#respawn();
  }

  /** Crashes this tab's node if it is up, and restarts it without its data of the current run. */
  restartWithEmptyDisk(done: DoneCallback): void {
    const { document, presence, saver } = this.#context;
    const run = document.ownRun;
    if (run === null) return done(new QuorateError('not-running', 'This node takes part in no run.'));
    this.nodeHandle?.crash(manualCrashReason);
    presence.own.addDiskLoss(run.id);
    this.#configureNode();
    // A reload must never find the disk erased but the loss unrecorded, or it would seed a situation again.
    saver.save(this.#staysCrashed ? { restartedIn: run.id } : {}, (error) => {
      if (error === null) this.restartNode();
      done(error);
    });
  }

  #respawn(): void {
    if (this.nodeHandle === null || this.nodeHandle.alive) return;
    this.#crash = null;
    this.nodeHandle.restart();
    for (const peer of this.peers.channels.peers) this.peers.channels.restarted(peer);
    for (const [peer, { roundTripMs }] of this.#context.mesh.links())
      if (roundTripMs !== null) this.nodeHandle.reportRoundTrip(peer, roundTripMs);
    // Broadcast now, or a run that starts next would show this node as crashed.
    this.#context.presence.own.publish({ nodeState: this.#liveState });
  }

  receive(from: NodeId, frame: Uint8Array<ArrayBuffer>, isBulk: boolean): void {
    if (this.#context.document.isRemoved(from)) return;
    this.nodeHandle?.receive(from, frame, isBulk);
    if (!isBulk) this.peers.channels.noteFrameViaPage(from);
  }

  /**
   * Handles the report that node `by` has hit a breakpoint. If the breakpoint pauses the run, this tab's node
   * pauses at once. The host, or a co-host in its absence, records the hit in the room document.
   */
  onBreakpointHit(by: NodeId, id: RunId, breakpoint: string): void {
    const { self, document, reachability } = this.#context;
    const { version } = document;
    const run = findActiveRun(version?.document ?? null, id);
    const entry = run && findPendingBreakpoint(run, breakpoint, by);
    if (version === null || run === null || entry === null) return;
    if (entry.breakpoint.action === 'pause' && findActiveRunForNode(version.document, self)?.id === id)
      this.#pauseProvisionally(`${by} ${breakpoint}`);
    // A group's member signs the hits of its own node, so that no other tab is needed.
    const signer = document.group === null ? reachability.findActingTab(listControllers(version)) : by;
    // The report reaches only linked tabs, so a signer without a link needs a remote command.
    const needsCommand = by === self && signer !== undefined && !reachability.peers.has(signer);
    if (signer !== self && !needsCommand) return;
    this.requestChange?.({ kind: 'breakpointHit', run: id, breakpoint, node: by }, (error) => {
      // Another node may have hit the breakpoint first, or it may have been removed or its run stopped.
      if (error === null || error.code === 'not-pending' || error.code === 'not-running') return;
      console.warn(`The breakpoint's hit was not recorded: ${error.message}`);
    });
  }

  /**
   * Pauses this tab's node until the document records a reported hit. The report may never reach a signer, and
   * the room would then not show the pause. The pause therefore expires once a version that records the hit would have
   * arrived, and a repeated report does not renew it.
   */
  #pauseProvisionally(report: string): void {
    if (this.#followedReports.has(report)) return;
    this.#followedReports.add(report);
    this.nodeHandle?.settings.pause();
    this.#cancelResume ??= this.#context.scheduler.after(propagationMs, () => {
      this.#cancelResume = null;
      this.#configureNode();
    });
  }

  /** Reports the breakpoints that this node has hit. Called periodically, since a report can be lost. */
  reportBreakpointHits(): void {
    const { self, document, reachability, controlPlane } = this.#context;
    const run = document.ownRun;
    if (run === null) return;
    for (const breakpoint of [...this.#unrecordedHits]) {
      for (const peer of reachability.peers)
        controlPlane.send(peer, { type: 'breakpointHit', run: run.id, breakpoint });
      this.onBreakpointHit(self, run.id, breakpoint);
    }
  }

  #onOwnBreakpointHit({ id, action }: BreakpointHit): void {
    if (action === 'crash') this.nodeHandle?.crash(breakpointCrashReason);
    this.#unrecordedHits.add(id);
    this.#configureNode();
    this.reportBreakpointHits();
  }

  /**
   * Configures the node from the room document, plus the node's breakpoint hits that the document does not
   * record yet. Without those, an unrelated change would resume a paused node, and a restarted node would
   * crash again.
   */
  #configureNode(): void {
    const { self, groupSync, roster } = this.#context;
    const document = this.#context.document.version?.document ?? null;
    this.#mayBeOutdated = groupSync.mayBeOutdated;
    if (document === null || this.nodeHandle === null) return;
    let run = findActiveRunForNode(document, self);
    for (const id of this.#unrecordedHits) {
      const entry = run && findPendingBreakpoint(run, id, self);
      if (run === null || entry === null) this.#unrecordedHits.delete(id);
      else run = recordBreakpointHit(run, entry, self);
    }
    const runs = run === null ? document.runs : upsertRun(document.runs, run);
    applyDocumentToNode(this.nodeHandle.settings, { ...document, runs }, self, {
      mayBeOutdated: this.#mayBeOutdated,
      isRestarted: !this.#staysCrashed,
      diskLosses: roster.countDiskLosses(self, run?.id),
    });
  }

  #listener(): NodeListener {
    const { document, reachability, controlPlane, tunnels, presence, trace } = this.#context;
    return {
      onFrames: (frames) => {
        for (const { to, priority, frame } of frames)
          if (reachability.peers.has(to)) controlPlane.sendDataFrame(to, frame, priority === 'bulk');
          else tunnels.sendFrame(to, priority, frame);
      },
      onWantLink: (peer, owner, wanted) => this.peers.want(peer, owner, wanted),
      onBreakpointHit: (_run, hit) => this.#onOwnBreakpointHit(hit),
      onInitialCrash: (run) => {
        this.nodeHandle?.crash(situationCrashReason);
        if (run !== document.ownRun?.id) this.#respawn();
      },
      onTrace: (chunk) => trace.addOwnChunk(chunk),
      onSummary: (summary) => trace.publishSummary(summary),
      onCrash: (reason) => {
        if (experimentCrashReasons.includes(reason)) this.#crash = { run: document.ownRun?.id, reason };
        else if (reason !== leftRoomCrashReason) console.error(`This tab's node has crashed: ${reason}`);
        presence.own.publish({ nodeState: 'crashed' });
      },
      onQuotaExceeded: (overrun) => this.#context.quotas.exceeded.emit(overrun),
      onViolation: (from, code, message) => controlPlane.refuse(from, { plane: 'data', code, message }),
    };
  }
}

/** Configures the node `self` to match the room document: its run, membership, speed, faults and breakpoints. */
function applyDocumentToNode(
  settings: NodeSettings,
  document: RoomDocument,
  self: NodeId,
  own: { readonly mayBeOutdated: boolean; readonly isRestarted: boolean; readonly diskLosses: number },
): void {
  const { mayBeOutdated, isRestarted, diskLosses } = own;
  const run = findActiveRunForNode(document, self);
  settings.leaveRunsExcept(run?.id ?? null);
  const protocol = run === null ? null : findSupportedProtocolManifest(run);
  if (run === null || protocol === null) return;
  const removal =
    mayBeOutdated || run.retired.includes(self)
      ? { epoch: 0, index: Number.POSITIVE_INFINITY }
      : run.returned?.find(({ node }) => node === self)?.removal;
  settings.setMembership(run.id, {
    ...(removal && { removal }),
    servers: run.servers,
    retired: run.retired,
    spares: document.spares.filter(({ node }) => run.servers.includes(node)),
    participants: listParticipants(document, run, protocol),
    // A broadcast has no list of participants from which a lesson could omit a node.
    removed: [
      ...listDistrusted(document),
      ...document.spares.flatMap(({ node }) => (run.servers.includes(node) ? [] : node)),
      ...((protocol.kind === 'broadcast' && document.lesson?.excluded) || []),
    ],
  });
  // Resume only after the breakpoints are set, because the very first event may hit one.
  settings.setSpeed(run.speed, run.paused || settings.isPaused);
  settings.joinRun({
    run: run.id,
    protocol: run.protocol,
    voters: run.voters,
    options: run.options,
    ...(run.situation && { situation: run.situation, isRestarted }),
    ...(diskLosses > 0 && { diskLosses }),
    instances: getProcessNamesForNode(protocol, nodeRunsServer(run, self)),
    faults: run.faults,
    breakpoints: listBreakpointsForNode(run, self),
  });
  settings.setSpeed(run.speed, run.paused);
}

/** Returns the nodes whose messages are accepted in a run, or null for all. */
function listParticipants(
  document: RoomDocument,
  run: RunEntry,
  { kind }: AnyProtocolManifest,
): readonly NodeId[] | null {
  const { lesson } = document;
  // A spectator's command would make a lesson's text untrue. In a broadcast, every tab forwards messages.
  if (lesson !== null && kind !== 'broadcast') return [...run.servers, lesson.by];
  return listGroupNodes(document)?.filter((node) => !isUnusedSpare(document, run, node)) ?? null;
}

/**
 * Returns the description (manifest) of a run's protocol. Returns null if this page does not support the
 * protocol or its options, for example because the host runs a newer version.
 */
function findSupportedProtocolManifest(run: RunEntry): AnyProtocolManifest | null {
  try {
    const protocol = findManifest(run.protocol);
    if (protocol !== null) {
      parsePublicOptions(protocol, run.options);
      return protocol;
    }
    console.error(`Unknown protocol ${run.protocol}: this page is older than the host's, so reload it.`);
  } catch (cause) {
    console.error(`Cannot parse the options of run ${run.id}:`, cause);
  }
  return null;
}
