import {
  emptyLogObservation,
  formatBroadcastId,
  type Observation,
  type ProtocolKind,
  type RuleChanges,
  readRuleChanges,
  serverInstanceName,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { Runtime } from '@quorate/runtime';
import { affectsLink, type Fault } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import { expect } from 'vitest';
import type { RandomRun } from '../dev/random-run.js';
import { findOracle, type Oracle, type RealEntry, type RealLog } from './oracles.js';

export type RealNode = Observation & {
  readonly id: string;
  readonly name: string;
  readonly isUp: boolean;
  readonly isLeader: boolean;
  /** Why the node is not up, if it has not crashed. */
  readonly absence: 'asleep' | 'starting' | undefined;
  readonly strategies: readonly string[];
  readonly wasByzantine: boolean;
  readonly state: unknown;
  readonly log: RealLog;
};

const leaderRoles = ['leader', 'leading', 'primary'];

/** Access to the processes of one run, in the playground or in a simulated room. */
export type ClusterSource = {
  readonly protocol: string;
  /** Absent if the run has the standard rules. */
  readonly options?: unknown;
  readonly voters: readonly string[];
  readonly nodes: readonly string[];
  readonly submitted: readonly { readonly author: string; readonly value: string }[];
  readonly nameOf: (node: string) => string;
  /** Returns undefined if the node has crashed. */
  readonly getRun: (node: string) => ReturnType<Runtime['run']>;
  readonly getAbsence: (node: string) => RealNode['absence'];
  readonly listStrategies: (node: string) => readonly string[];
  readonly isPaused: () => boolean;
  readonly listFaults: () => readonly Fault[];
  readonly listEvents: () => readonly TraceEvent[];
};

export function getPlaygroundSource(
  { cluster, submitted }: Pick<RandomRun, 'cluster' | 'submitted'>,
  nameOf: ClusterSource['nameOf'],
): ClusterSource {
  const { history, setup } = cluster.run ?? expect.fail('no run');
  return {
    ...setup,
    nodes: cluster.nodes.value.map(({ id }) => id),
    submitted,
    nameOf,
    getRun: (node) => history.cluster.node(node).runtime?.run(history.cluster.options.run),
    getAbsence: () => undefined,
    listStrategies: (node) =>
      history.cluster.byzantineNodes.get(node)?.strategies ??
      (cluster.byzantineNodes.value.some((each) => each.node === node && each.strategy === 'colluding')
        ? ['waiting-to-collude']
        : []),
    isPaused: () => cluster.readStatus().paused,
    listFaults: () => history.cluster.faults.map(({ fault }) => fault),
    listEvents: () => history.trace.all,
  };
}

/** What `RealCluster.read` has found. A crashed node has the state in which it was last read. */
export type Snapshot = {
  readonly nodes: readonly RealNode[];
  /** The nodes of the previous snapshot. */
  readonly before?: readonly RealNode[];
  readonly faults: readonly Fault[];
  readonly eventCount: number;
};

const unstarted = { ...emptyLogObservation, role: '', epoch: 0, detail: {}, state: { slots: {} }, log: [] };

/** Reads a simulated cluster's state from its processes, without any of the code that the screen uses. */
export class RealCluster {
  /** Assign an earlier snapshot to ask about the past. */
  snapshot: Snapshot = { nodes: [], faults: [], eventCount: 0 };
  /** Every entry that was read as committed. A node forgets its commit index when it restarts. */
  readonly committed: RealEntry[] = [];
  /** True once two nodes have had different contents for the same entry, ballot or broadcast. */
  hasDiverged = false;
  readonly submitted: ClusterSource['submitted'];
  /** Each node's id with every value that has been read in its log. */
  readonly held = new Set<string>();
  readonly #contents = new Map<string, string>();
  readonly protocol: string;
  readonly kind: ProtocolKind | undefined;
  readonly oracle: Oracle;
  readonly voters: readonly string[];
  /** Under Paxos, the quorum of phase 2. */
  readonly quorum: number;
  readonly standardQuorum: number;
  readonly changes: RuleChanges;
  readonly #source: ClusterSource;

  constructor(source: ClusterSource) {
    this.#source = source;
    this.submitted = source.submitted;
    this.protocol = source.protocol;
    this.voters = source.voters;
    const manifest = findManifest(this.protocol);
    this.kind = manifest?.kind;
    this.oracle = findOracle(this.protocol) ?? expect.fail(`${this.protocol} has no oracle`);
    const faulty = manifest?.faultModel.maxByzantineNodes?.(this.voters.length) ?? 0;
    this.changes = readRuleChanges(source.options);
    const { quorumSize, phase2QuorumSize } = this.changes.quorumSizes;
    this.standardQuorum = Math.floor((this.voters.length + faulty) / 2) + 1;
    this.quorum = quorumSize ?? phase2QuorumSize ?? this.standardQuorum;
    this.read();
  }

  nameOf(id: string): string {
    return this.#source.nameOf(id);
  }

  get nodes(): readonly RealNode[] {
    return this.snapshot.nodes;
  }

  read(): void {
    const source = this.#source;
    this.snapshot = {
      nodes: this.nodes,
      faults: source.listFaults(),
      eventCount: source.listEvents().length,
    };
    const nodes = source.nodes.map((id): RealNode => {
      const before = this.nodes.find((each) => each.id === id);
      const [name, absence, strategies] = [
        source.nameOf(id),
        source.getAbsence(id),
        source.listStrategies(id),
      ];
      const wasByzantine = before?.wasByzantine === true || strategies.length > 0;
      const known = { id, name, absence, strategies, wasByzantine };
      const server = absence === undefined ? source.getRun(id)?.instance(serverInstanceName) : undefined;
      if (server?.state == null) return { ...(before ?? unstarted), ...known, isUp: false, isLeader: false };
      const [own, { state }] = [server.observe(), server];
      const log = this.oracle.readLog({
        state,
        own,
        listEvents: (type) => this.listEvents(type, id),
        allStates: [state, ...this.nodes.map((each) => each.state)],
      });
      return { ...own, ...known, state, isUp: true, isLeader: leaderRoles.includes(own.role), log };
    });
    this.snapshot = { ...this.snapshot, nodes, before: this.nodes };
    for (const { id, log, slots } of this.nodes) {
      for (const entry of log) this.held.add(`${id} ${entry?.value}`);
      for (const [i, entry] of log.entries()) if (entry !== undefined) this.#remember(i, entry);
      for (const { sequence, epoch, digest, prepares } of slots?.shown ?? [])
        if (prepares >= this.quorum) this.#compare(`prepared ${epoch} ${sequence}`, digest);
    }
  }

  #remember(i: number, entry: RealEntry): void {
    const { isCommitted, prefix, author, request, value, bytes = value } = entry;
    if (isCommitted && !this.committed.some((each) => each.author === author && each.value === value))
      this.committed.push(entry);
    const isBroadcast = this.kind === 'broadcast';
    const places = isBroadcast
      ? [`${author} ${request}`]
      : [prefix ? `${i} ${prefix}` : [], isCommitted ? `${i}` : []].flat();
    for (const place of places) this.#compare(place, bytes);
  }

  #compare(place: string, content: string): void {
    this.hasDiverged ||= (this.#contents.get(place) ?? content) !== content;
    this.#contents.set(place, content);
  }

  node(id: string): RealNode {
    return this.nodes.find((each) => each.id === id) ?? expect.fail(`${id} is not a node`);
  }

  get running(): readonly RealNode[] {
    return this.nodes.filter(({ isUp }) => isUp);
  }

  get isPaused(): boolean {
    return this.#source.isPaused();
  }

  get faults() {
    return this.snapshot.faults;
  }

  /** Returns the cluster time at which a node has paused. */
  getTimeMs(id: string): number {
    return this.#source.listEvents().findLast(({ node }) => node === id)?.atMs ?? 0;
  }

  listStrategies(id: string): readonly string[] {
    return this.node(id).strategies;
  }

  /** Returns what the nodes have done, which their current state does not show. */
  listEvents<Type extends TraceEvent['type']>(type: Type, node?: string) {
    return this.#source
      .listEvents()
      .slice(0, this.snapshot.eventCount)
      .filter(
        (event): event is Extract<TraceEvent, { type: Type }> =>
          event.type === type && event.node === (node ?? event.node) && event.instance === serverInstanceName,
      );
  }

  /** Returns the notes with a code, of one node or of all. */
  listNotes(code: string, node?: string) {
    return this.listEvents('note', node).filter((note) => note.code === code);
  }

  /** Returns whether one event happened before another, whatever the nodes' clocks say. */
  precedes(one: TraceEvent, other: TraceEvent): boolean {
    const events = this.#source.listEvents();
    return events.indexOf(one) < events.indexOf(other);
  }

  /** Returns the events in which a node became the leader of an epoch. */
  listElections(node?: string) {
    return this.listEvents('role', node).filter(({ role }) => leaderRoles.includes(role));
  }

  isCut(from: string, to: string): boolean {
    return from !== to && this.faults.some((fault) => fault.kind === 'cut' && affectsLink(fault, from, to));
  }

  isIsolated(id: string): boolean {
    return this.nodes.every((other) => other.id === id || this.isCut(id, other.id));
  }

  /** Counts the running nodes that a node can reach, including itself. */
  countReachable(id: string, among = this.running): number {
    return among.filter((each) => !this.isCut(id, each.id)).length;
  }

  /** Returns the broadcast that was last to be delivered anywhere, the nodes that have delivered it unaltered, and who relayed it to each. */
  findLatestBroadcast(matches = (_value: string) => true) {
    const firsts = new Map<string, { author: string; request: string; value: string }>();
    for (const { origin: author, originIncarnation, sequence, preview: value } of this.listEvents(
      'delivery',
    )) {
      const request = `${originIncarnation}/${sequence}`;
      if (!firsts.has(author + request)) firsts.set(author + request, { author, request, value });
    }
    // A page may know only a Byzantine sender's other value, which is that sender's too.
    const others = this.listEvents('delivery').flatMap(
      ({ origin: author, originIncarnation, sequence, preview: value, relayedBy }) =>
        relayedBy === undefined && this.node(author).wasByzantine
          ? { author, request: `${originIncarnation}/${sequence}`, value }
          : [],
    );
    const latest = [...others, ...firsts.values()].findLast(({ value }) => matches(value));
    if (latest === undefined) return undefined;
    const { author, request, value } = latest;
    const holders = this.nodes.filter(({ log }) =>
      log.some((each) => each?.author === author && each.request === request && each.value === value),
    );
    const relays = new Map<string, string>();
    for (const { id } of holders) {
      const first = this.listEvents('delivery', id).find(
        (each) => formatBroadcastId(each) === `${author}/${request}` && each.preview === value,
      );
      if (first?.relayedBy !== undefined && id !== author) relays.set(id, first.relayedBy);
    }
    // A restarted node may deliver it again, and a page may know only of that delivery.
    const listSources = (id: string): readonly string[] =>
      this.listEvents('delivery', id)
        .filter((each) => formatBroadcastId(each) === `${author}/${request}` && each.preview === value)
        .map(({ relayedBy }) => relayedBy ?? author);
    return { ...latest, holders, relays, listSources };
  }

  isStale({ isLeader, epoch }: RealNode): boolean {
    return isLeader && this.listElections().some((each) => each.epoch > epoch);
  }
}
