import type { NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import { Listeners, type Mesh } from '../../../net/index.js';
import { type TabServices, unusedLinkLingerMs } from '../../members/index.js';
import {
  type DoneCallback,
  listControllers,
  listGroupNodes,
  listSeatClaimants,
  listSigners,
} from '../../state/index.js';
import { maxFailures, type Tunnels, tunnelTiming } from '../tunnels/tunnels.js';
import { ExtraLinkSelector, linkTimeoutMs, type RoomTopology } from './room-topology.js';

/**
 * In rooms with more than `fromTabs` tabs, a tab keeps only this many links to former neighbours. Neighbours change
 * so quickly while a large class joins that those links would otherwise pile up.
 */
const lingerLimit = { fromTabs: 20, links: 2 } as const;
const minLingerMs = 250;

type Dependencies = TabServices & {
  /** True if this page has no node, as in the projector view. */
  readonly isObserver: boolean;
  readonly topology: RoomTopology;
  readonly tunnels: Tunnels;
};

/**
 * Decides which of the present tabs this tab connects to:
 *
 * - its gossip neighbours, plus extra peers if it has too few;
 * - the members of its group, or of the group that it has opened, and those who ask for a seat in it;
 * - the host and co-hosts, if it is one of them, a projector page, its group's reporting member or waiting for a group;
 * - the servers of its run, if it is a server itself, is the host or a co-host, or is sending them requests.
 */
export class RoomLinks {
  readonly #context: Dependencies;
  readonly #overlay: LinkRequestSet;
  readonly #extra: LinkRequestSet;
  readonly #extraLinks = new ExtraLinkSelector();
  readonly #servers: LinkRequestSet;
  readonly #clientLinks: LinkRequestSet;
  #isClient = false;
  #clientServers: ReadonlySet<NodeId> = new Set();
  #leader: NodeId | null = null;
  #isReporting = false;
  #wereGroupsWorking = false;
  readonly #updated = new Listeners<[]>();
  #uses = 0;
  #isUpdateScheduled = false;

  constructor(context: Dependencies) {
    this.#context = context;
    this.#overlay = new LinkRequestSet(context, context.mesh, 'room');
    this.#extra = new LinkRequestSet(context, context.mesh, 'room/extra');
    this.#servers = new LinkRequestSet(context, context.mesh, 'node/servers');
    this.#clientLinks = new LinkRequestSet(context, context.tunnels, 'node/client');
  }

  /** Connects to the run's servers until no run is active, because this tab is about to send them a request. */
  ensureServerLinks(): void {
    if (this.#isClient) return;
    this.#isClient = true;
    this.update();
  }

  /** Sets whether this tab reports for its group, and therefore needs links to the host and co-hosts. */
  setReporting(isReporting: boolean): void {
    if (this.#isReporting === isReporting) return;
    this.#isReporting = isReporting;
    this.update();
  }

  /** Recomputes presence and link requests. Call it when a link, tunnel or record changes, and periodically. */
  update(): void {
    const { self, topology, reachability, document } = this.#context;
    reachability.update();
    const { present, reachable, tabCount } = reachability;
    const { version, ownRun: run } = document;
    const areGroupsWorking = document.workingGroups !== null;
    if (this.#wereGroupsWorking && !areGroupsWorking) topology.reunite(present);
    this.#wereGroupsWorking = areGroupsWorking;
    const members = listGroupNodes(version?.document) ?? [];
    const required = [...this.#listTeachers(), ...members, ...listSeatClaimants(version?.document)].filter(
      (node) => node !== self && reachability.isPresent(node),
    );
    const neighbours = new Set([...topology.neighbours(present, reachable), ...required]);
    this.#overlay.set(neighbours, tabCount > lingerLimit.fromTabs ? lingerLimit.links : undefined);
    this.#extra.set(this.#extraLinks.choose(this.#context));
    const servers = new Set(run?.servers.filter((node) => present.has(node)));
    const none: ReadonlySet<NodeId> = new Set();
    // A pause must reach the servers at once, and gossip takes seconds to bypass a tab that has closed or is asleep.
    const needsLinks =
      run?.servers.includes(self) || (version !== null && listControllers(version).includes(self));
    if (run === null) this.#isClient = false;
    this.#servers.set(needsLinks ? servers : none);
    this.#connectAsClient(this.#isClient && !needsLinks ? servers : none);
    this.#updated.emit();
  }

  /** Records the leader, to which a client connects first. */
  setLeader(leader: NodeId | null): void {
    if (leader === this.#leader) return;
    this.#leader = leader;
    this.updateSoon();
  }

  /**
   * Requests a client's connections to the servers. In a large room, each tunnel after the leader's waits until the previous one has opened or
   * failed. If a whole class opened all of them at once, the handshakes would time out behind one another.
   */
  #connectAsClient(servers: ReadonlySet<NodeId>): void {
    const { reachability, tunnels } = this.#context;
    const wanted = new Set([...servers].filter((id) => id === this.#leader || this.#clientServers.has(id)));
    const isSettled = (id: NodeId): boolean =>
      reachability.peers.has(id) || tunnels.peers.has(id) || tunnels.hasFailed(id);
    for (const id of servers) if (!reachability.isLargeRoom || [...wanted].every(isSettled)) wanted.add(id);
    this.#clientServers = wanted;
    this.#clientLinks.set(wanted);
  }

  /**
   * Returns the host and co-hosts if this tab needs direct links to them. A projector page does, so that no
   * student can delay or alter what it shows.
   */
  #listTeachers(): readonly NodeId[] {
    const { self, document, isObserver } = this.#context;
    const signers = listSigners(document.version);
    const needsGroup = document.workingGroups !== null && document.groupOf(self) === null;
    return isObserver || needsGroup || this.#isReporting || signers.includes(self) ? signers : [];
  }

  /** Schedules one call to `update`, so that several changes in a row are batched. */
  updateSoon(): void {
    if (this.#isUpdateScheduled) return;
    this.#isUpdateScheduled = true;
    this.#context.scheduler.soon(() => {
      this.#isUpdateScheduled = false;
      this.update();
    });
  }

  /**
   * Calls `use` once there is a link to `node`, and holds the link until `use` completes. Calls `done` with
   * its result, or with `unreachable`. If `allowsTunnel` is set, a tunnel can take the place of the link.
   */
  withLink(
    node: NodeId,
    use: (answered: DoneCallback) => void,
    done: DoneCallback,
    allowsTunnel = false,
  ): void {
    const { tunnels, reachability, scheduler } = this.#context;
    const mesh = allowsTunnel && !reachability.peers.has(node) ? tunnels : this.#context.mesh;
    this.#uses += 1;
    // Use a unique owner, so that the first command to finish does not release a link that others still need.
    const owner = `command/${this.#uses}`;
    mesh.want(node, owner);
    const answered: DoneCallback = (error) => {
      mesh.release(node, owner);
      done(error);
    };
    const isReady = (): boolean => reachability.peers.has(node) || (allowsTunnel && tunnels.peers.has(node));
    if (isReady()) return use(answered);
    const settle: DoneCallback = (error) => {
      cancel();
      unsubscribe();
      if (error === null) use(answered);
      else answered(error);
    };
    const unsubscribe = this.#updated.add(() => {
      if (isReady()) settle(null);
    });
    // A tunnel that keeps failing is replaced by a link, which then needs its own time to open.
    const tunnelTries = allowsTunnel && reachability.isLargeRoom ? maxFailures : 0;
    const timeoutMs = tunnelTries * tunnelTiming.maxBackoffMs + linkTimeoutMs;
    const cancel = scheduler.after(timeoutMs, () =>
      settle(
        new QuorateError('unreachable', `Could not link to ${node}. If its tab is closed, open it again.`),
      ),
    );
  }
}

/**
 * The set of peer connections that one component has requested. A connection that is no longer wanted stays
 * open for a while, until its replacements are up.
 */
class LinkRequestSet {
  readonly #context: TabServices;
  readonly #mesh: Pick<Mesh, 'want' | 'release'>;
  readonly #owner: string;
  /** For each held link, the time since which it has been unwanted, or null if it is still wanted. */
  readonly #held = new Map<NodeId, number | null>();

  constructor(context: TabServices, mesh: Pick<Mesh, 'want' | 'release'>, owner: string) {
    this.#context = context;
    this.#mesh = mesh;
    this.#owner = owner;
  }

  /**
   * Replaces the set of wanted links. A link that is no longer wanted is released at once if it is not up,
   * and otherwise after a delay. If more than `maxLingering` links are waiting, the oldest are released
   * early.
   */
  set(requested: ReadonlySet<NodeId>, maxLingering = Number.POSITIVE_INFINITY): void {
    const [{ peers }, nowMs] = [this.#context.reachability, this.#context.scheduler.now()];
    for (const peer of requested) {
      if (!this.#held.has(peer)) this.#mesh.want(peer, this.#owner);
      this.#held.set(peer, null);
    }
    for (const [peer, sinceMs] of this.#held) {
      if (requested.has(peer)) continue;
      if (!peers.has(peer)) this.#release(peer);
      else if (sinceMs === null) this.#held.set(peer, nowMs);
    }
    // Keep the old links until at least half of the wanted ones are up.
    if (2 * [...requested].filter((peer) => peers.has(peer)).length < requested.size) return;
    const lingering = [...this.#held].flatMap(([peer, sinceMs]) =>
      sinceMs === null ? [] : { peer, sinceMs },
    );
    const surplus = lingering.toSorted((a, b) => b.sinceMs - a.sinceMs).slice(maxLingering);
    // The last messages on a link that has only just become unwanted may still be queued.
    for (const link of lingering)
      if (nowMs - link.sinceMs >= (surplus.includes(link) ? minLingerMs : unusedLinkLingerMs))
        this.#release(link.peer);
  }

  #release(peer: NodeId): void {
    this.#held.delete(peer);
    this.#mesh.release(peer, this.#owner);
  }
}
