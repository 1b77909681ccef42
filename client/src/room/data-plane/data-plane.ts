import type { NodeId, RunId } from '@quorate/shared/core';
import type { Mesh } from '../../net/index.js';
import type { NodeHandle, NodeListener } from '../../node/index.js';
import type { ControlPlane } from '../control-plane/control-plane.js';
import {
  findActiveRun,
  findActiveRunForNode,
  isRunMember,
  nodeRunsServer,
  type RoomDocument,
} from '../document/document.js';
import { isRemovedFromRoom, listNodesWithControlPermission } from '../document/permissions.js';
import type { RoomDocumentReplica } from '../document/shared-document.js';
import type { RoomDocumentVersion } from '../document/signed.js';
import type { TabPresenceTracker } from '../tabs/presence.js';
import type { RoomLinks } from '../tabs/room-links.js';
import type { TraceExchange } from '../trace/trace-exchange.js';
import { applyDocumentToNode } from './apply-document.js';
import { NodePeerTracker } from './node-peers.js';

/** The reason recorded when a user crashes a node deliberately. Such a crash is not logged as a failure. */
export const manualCrashReason = 'crashed by button';
export const leftRoomCrashReason = 'left the room';

export type DataPlaneDependencies = {
  readonly self: NodeId;
  readonly mesh: Mesh;
  /** Starts this tab's node worker. Null if the page only observes. */
  readonly createNode: ((listener: NodeListener) => NodeHandle) | null;
  readonly document: RoomDocumentReplica;
  readonly controlPlane: ControlPlane;
  readonly links: RoomLinks;
  readonly presence: TabPresenceTracker;
  readonly trace: TraceExchange;
};

/**
 * Connects this tab's node to its room. It configures the node from the room document and carries the node's
 * frames over the room's links.
 */
export class DataPlane {
  readonly nodeHandle: NodeHandle | null;
  readonly peers: NodePeerTracker;
  readonly #context: DataPlaneDependencies;
  /** The request to "run until an event, then pause" that this tab's node most recently completed. */
  #pausedAt: { readonly run: RunId; readonly serial: number } | null = null;

  constructor(context: DataPlaneDependencies) {
    const { mesh, controlPlane, presence, document, self, createNode } = context;
    this.#context = context;
    this.peers = new NodePeerTracker({
      self,
      mesh,
      sendChannelId: (peer, id) => controlPlane.send(peer, { type: 'nodeChannel', id }),
      nodeHandle: () => this.nodeHandle ?? null,
      linked: controlPlane.peers,
      isNodeCrashed: (peer) => presence.roster.get(peer)?.nodeState === 'crashed',
      isRemoved: (peer) => isRemovedFromRoom(document.version, peer),
      isInSameRun: (peer) => {
        const run = findActiveRunForNode(this.#document, self);
        return run === null || isRunMember(run, peer);
      },
    });
    this.nodeHandle = createNode?.(this.#listener()) ?? null;
    mesh.on({
      onChange: (peer) => this.peers.checkLinkRequest(peer),
      onPath: (peer, isRelayed) => this.peers.channels.onPathChanged(peer, isRelayed),
    });
  }

  get #document(): RoomDocument | null {
    return this.#context.document.version?.document ?? null;
  }

  /** Applies a new version of the room document. */
  applyVersion(version: RoomDocumentVersion): void {
    const { document } = version;
    const { self, links, presence } = this.#context;
    const run = findActiveRunForNode(document, self);
    links.setRunServers(run?.servers ?? [], run !== null && nodeRunsServer(run, self));
    // Update peers first, so that a new run does not start by contacting members of another group.
    this.peers.updateAll();
    if (this.nodeHandle === null) return;
    this.nodeHandle.setAdministrators(listNodesWithControlPermission(version));
    applyDocumentToNode(this.nodeHandle, document, self);
    presence.write(this.nodeHandle.alive ? { nodeState: run === null ? 'idle' : 'running' } : {});
  }

  receive(from: NodeId, frame: Uint8Array<ArrayBuffer>, isBulk: boolean): void {
    if (!isRemovedFromRoom(this.#context.document.version, from))
      this.nodeHandle?.receive(from, frame, isBulk);
  }

  /**
   * Pauses this tab's node because node `by` has reached the event at which the run should pause, such as a
   * commit. The host, or a co-host in its absence, also records the pause in the room document.
   */
  onMilestoneReached(by: NodeId, id: RunId, serial: number): void {
    const { self, document, links } = this.#context;
    const { version } = document;
    const run = findActiveRun(this.#document, id);
    if (version === null || run?.until?.serial !== serial || !nodeRunsServer(run, by)) return;
    if (findActiveRunForNode(version.document, self)?.id === id)
      this.nodeHandle?.setTimeScale(run.pace, true);
    const signers = [version.document.host, ...version.charter.coHosts];
    if (signers.find((node) => links.isPresent(node)) !== self) return;
    document.change({ kind: 'reached', run: id, serial }, self, (error) => {
      // The run was paused or resumed in the meantime.
      if (error !== null) console.warn(`The run was not paused at its milestone: ${error.message}`);
    });
  }

  /**
   * Reports to the room that this node has reached the event at which the run was asked to pause. Called
   * periodically, since a report can be lost.
   */
  reportReached(): void {
    if (this.#pausedAt === null) return;
    const { run, serial } = this.#pausedAt;
    if (findActiveRun(this.#document, run)?.until?.serial !== serial) return;
    this.#context.controlPlane.broadcast({ type: 'reached', run, serial });
    this.onMilestoneReached(this.#context.self, run, serial);
  }

  #onReached(run: RunId): void {
    const document = this.#document;
    const until = findActiveRun(document, run)?.until ?? null;
    this.#pausedAt = until && { run, serial: until.serial };
    if (until !== null) return this.reportReached();
    // The condition was cancelled, or its run stopped, before the worker processed that.
    if (document !== null && this.nodeHandle !== null)
      applyDocumentToNode(this.nodeHandle, document, this.#context.self);
  }

  #listener(): NodeListener {
    const { controlPlane, presence, trace } = this.#context;
    return {
      onFrames: (frames) => {
        for (const { to, priority, frame } of frames)
          controlPlane.sendDataFrame(to, frame, priority === 'bulk');
      },
      onWantLink: (peer, owner, wanted) => this.peers.want(peer, owner, wanted),
      onMilestoneReached: (run) => this.#onReached(run),
      onTrace: (chunk) => trace.addOwnChunk(chunk),
      onSummary: (headlines) => trace.publishSummary(headlines),
      onCrash: (reason) => {
        if (reason !== manualCrashReason && reason !== leftRoomCrashReason)
          console.error(`This tab's node has crashed: ${reason}`);
        presence.write({ nodeState: 'crashed' });
        presence.publishOwnRecord();
      },
      onViolation: (from, code, message) => controlPlane.refuse(from, { plane: 'data', code, message }),
    };
  }
}
