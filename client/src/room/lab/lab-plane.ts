import type { NodeId, RunId } from '@quorate/shared/core';
import type { Mesh } from '../../mesh/index.js';
import type { Lab, LabListener } from '../../node/index.js';
import { hasServer, type RoomDocument, runOf, runOn, takesPart } from '../document/document.js';
import { driversOf, isRemoved } from '../document/rights.js';
import type { SharedDocument } from '../document/shared-document.js';
import type { RoomVersion } from '../document/signed.js';
import type { SystemPlane } from '../news/system-plane.js';
import type { Presence } from '../tabs/presence.js';
import type { RoomLinks } from '../tabs/room-links.js';
import type { TraceExchange } from '../trace/trace-exchange.js';
import { followDocument } from './lab-follower.js';
import { LabPeers } from './lab-peers.js';

/** Reasons for stopping a node deliberately. They are not logged as failures. */
export const crashedByButton = 'crashed by button';
export const leftTheRoom = 'left the room';

export type LabPlaneContext = {
  readonly self: NodeId;
  readonly mesh: Mesh;
  /** Starts this tab's node worker. Null if the page only observes. */
  readonly createLab: ((listener: LabListener) => Lab) | null;
  readonly document: SharedDocument;
  readonly plane: SystemPlane;
  readonly links: RoomLinks;
  readonly presence: Presence;
  readonly trace: TraceExchange;
};

/**
 * Connects this tab's node to its room. It configures the node from the room document and carries the node's
 * frames over the room's links.
 */
export class LabPlane {
  readonly lab: Lab | null;
  readonly peers: LabPeers;
  readonly #context: LabPlaneContext;
  /** The step condition at which this tab's node last paused itself. */
  #pausedAt: { readonly run: RunId; readonly serial: number } | null = null;

  constructor(context: LabPlaneContext) {
    const { mesh, plane, presence, document, self, createLab } = context;
    this.#context = context;
    this.peers = new LabPeers({
      self,
      mesh,
      tell: (peer, id) => plane.send(peer, { type: 'labChannel', id }),
      lab: () => this.lab ?? null,
      linked: plane.peers,
      isLabCrashed: (peer) => presence.roster.get(peer)?.lab === 'crashed',
      isRemoved: (peer) => isRemoved(document.version, peer),
      isWithUs: (peer) => {
        const run = runOf(this.#document, self);
        return run === null || takesPart(run, peer);
      },
    });
    this.lab = createLab?.(this.#listener()) ?? null;
    mesh.on({
      onChange: (peer) => this.peers.lookAtLink(peer),
      onPath: (peer, isRelayed) => this.peers.channels.followPath(peer, isRelayed),
    });
  }

  get #document(): RoomDocument | null {
    return this.#context.document.version?.document ?? null;
  }

  /** Applies a new version of the room document. */
  follow(version: RoomVersion): void {
    const { document } = version;
    const { self, links, presence } = this.#context;
    const run = runOf(document, self);
    links.setRunServers(run?.servers ?? [], run !== null && hasServer(run, self));
    // Update peers first, so that a new run does not start by contacting members of another group.
    this.peers.lookAtAll();
    if (this.lab === null) return;
    this.lab.administeredBy(driversOf(version));
    followDocument(this.lab, document, self);
    presence.write(this.lab.alive ? { lab: run === null ? 'idle' : 'running' } : {});
  }

  receive(from: NodeId, frame: Uint8Array<ArrayBuffer>, isBulk: boolean): void {
    if (!isRemoved(this.#context.document.version, from)) this.lab?.receive(from, frame, isBulk);
  }

  /**
   * Handles a report that a node has reached the run's milestone. Every tab pauses its node, and the host (or
   * a co-host if the host is away) records the pause in the document.
   */
  reached(by: NodeId, id: RunId, serial: number): void {
    const { self, document, links } = this.#context;
    const { version } = document;
    const run = runOn(this.#document, id);
    if (version === null || run?.until?.serial !== serial || !hasServer(run, by)) return;
    if (runOf(version.document, self)?.id === id) this.lab?.pace(run.pace, true);
    const signers = [version.document.host, ...version.charter.coHosts];
    if (signers.find((node) => links.isHere(node)) !== self) return;
    document.change({ kind: 'reached', run: id, serial }, self, (error) => {
      // The run was paused or resumed in the meantime.
      if (error !== null) console.warn(`The run was not paused at its milestone: ${error.message}`);
    });
  }

  /** Reports that this node has paused at the run's step condition. Called periodically, since a report can be lost. */
  reportReached(): void {
    if (this.#pausedAt === null) return;
    const { run, serial } = this.#pausedAt;
    if (runOn(this.#document, run)?.until?.serial !== serial) return;
    this.#context.plane.spread({ type: 'reached', run, serial });
    this.reached(this.#context.self, run, serial);
  }

  #onReached(run: RunId): void {
    const document = this.#document;
    const until = runOn(document, run)?.until ?? null;
    this.#pausedAt = until && { run, serial: until.serial };
    if (until !== null) return this.reportReached();
    // The condition was cancelled, or its run stopped, before the worker processed that.
    if (document !== null && this.lab !== null) followDocument(this.lab, document, this.#context.self);
  }

  #listener(): LabListener {
    const { plane, presence, trace } = this.#context;
    return {
      onFrames: (frames) => {
        for (const { to, priority, frame } of frames) plane.sendLabFrame(to, frame, priority === 'bulk');
      },
      onWantLink: (peer, owner, wanted) => this.peers.want(peer, owner, wanted),
      onReached: (run) => this.#onReached(run),
      onTrace: (chunk) => trace.own(chunk),
      onHeadlines: (headlines) => trace.ownHeadlines(headlines),
      onCrash: (why) => {
        if (why !== crashedByButton && why !== leftTheRoom)
          console.error(`This tab's node has crashed: ${why}`);
        presence.write({ lab: 'crashed' });
        presence.tellOwnRecord();
      },
      onViolation: (from, code, message) => plane.refuse(from, { plane: 'lab', code, message }),
    };
  }
}
