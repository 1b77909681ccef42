import {
  type ClientNotification,
  type NodeId,
  nextInt,
  pickRandom,
  type RandomState,
} from '../../core/index.js';
import { type Command, type CommandResult, encodeOperation } from '../../store/index.js';
import type { VirtualNode } from '../cluster/node.js';
import { sampleExponential } from '../faults/sampling.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import { decodeResultOrNull } from './store-clients.js';

/** Maximum number of simulated users of watches and ephemeral entries in a run. */
const maxUsers = 3;
const thinkMs = 60;
/** Maximum session timeout that the users request. */
const maxSessionMs = 1_500;
/**
 * The session timeout used once faults have ended. It is long so that a session does not expire while its
 * client is still searching for the leader.
 */
const faultFreeSessionMs = 6_000;
/**
 * Number of paths that the users change and watch. The paths are never deleted, so their versions only
 * increase.
 */
const watchedPathCount = 3;
/** Maximum number of ephemeral entries that a node creates between two restarts. */
const maxOwnedEntries = 4;

type Watch = { readonly path: string; readonly version: number };

/** The results and notifications that a node's simulated users have received since the node last started. */
type IncarnationState = {
  /** The path prefix of the ephemeral entries that the node has created since it last started. */
  readonly name: string;
  /** The watches that have not fired yet, by the index of the entry that set them. */
  readonly watches: Map<number, Watch>;
  readonly firedWatches: Set<number>;
  /** The log index of the last watch event. */
  lastFired: number;
  readonly owned: Set<string>;
  /**
   * Whether this node's session must not expire. True once it has created an ephemeral entry after all faults
   * ended.
   */
  mustKeepSession: boolean;
};

/**
 * Simulates clients that use ZooKeeper-style watches and ephemeral entries, and checks the guarantees of
 * both. A watch must fire once, before the client can read the change. An ephemeral entry must exist until
 * its session expires, and be deleted soon afterwards.
 */
export class WatchAndEphemeralClients {
  private readonly cluster: SeedCluster;
  private readonly random: RandomState;
  private readonly incarnations = new Map<string, IncarnationState>();
  private readonly expectsExpiry: boolean;
  private active = true;
  private isFaultFree = false;

  /**
   * Creates the simulated users. If `expectsExpiry` is set, the ephemeral entries of crashed nodes must
   * eventually be deleted.
   */
  constructor(cluster: SeedCluster, random: RandomState, expectsExpiry: boolean) {
    this.cluster = cluster;
    this.expectsExpiry = expectsExpiry;
    this.random = random;
    cluster.onNotice = (node, notice) => this.checkNotice(node, notice);
    const users = nextInt(random, 1, maxUsers);
    for (let user = 0; user < users; user += 1) this.scheduleNext();
  }

  stop(): void {
    this.active = false;
  }

  /**
   * Runs the cluster without faults for longer than a session timeout, and checks that newly created
   * ephemeral entries still exist.
   */
  checkSessionsSurvive(): void {
    this.isFaultFree = true;
    for (const node of this.cluster.remaining)
      if (node.incarnation !== null)
        this.submit(node, entryOf(this.stateOf(node.incarnation).name, faultFreeSessionMs), () => undefined);
    this.cluster.run(this.cluster.scheduler.nowMs + 1.25 * faultFreeSessionMs, Number.POSITIVE_INFINITY);
  }

  /**
   * Returns whether the ephemeral entries of crashed nodes have all been deleted. `paths` lists the entries
   * that still exist.
   */
  isSettled(paths: readonly string[]): boolean {
    if (!this.expectsExpiry) return true;
    const running = this.cluster.nodes.flatMap(({ incarnation: state }) =>
      state === null ? [] : [this.stateOf(state).name],
    );
    return paths.every((path) => running.some((name) => path.startsWith(name)));
  }

  private scheduleNext(): void {
    this.cluster.scheduler.schedule(sampleExponential(this.random, thinkMs), () => {
      if (!this.active) return;
      const up = this.cluster.nodes.filter((node) => node.up);
      if (up.length === 0) return this.scheduleNext();
      const node = pickRandom(this.random, up);
      this.submit(node, this.sampleCommand(node), () => this.scheduleNext());
    });
  }

  private sampleCommand(node: VirtualNode): Command {
    const path = `/watched/${nextInt(this.random, 1, watchedPathCount)}`;
    const state = node.incarnation === null ? null : this.stateOf(node.incarnation);
    const sessionMs = nextInt(this.random, 1_000, maxSessionMs);
    const own = state === null || state.owned.size === 0 ? null : pickRandom(this.random, [...state.owned]);
    switch (nextInt(this.random, 0, 9)) {
      case 0:
      case 1:
      case 2:
        return { op: 'put', path, value: nextInt(this.random, 0, 99) };
      case 3:
      case 4:
        return { op: 'watch', of: 'value', path, sessionMs };
      case 5:
        if (state === null || state.owned.size >= maxOwnedEntries) return { op: 'get', path };
        return entryOf(state.name, sessionMs);
      case 6:
      case 7:
        return { op: 'get', path: own ?? path };
      default:
        return { op: 'get', path };
    }
  }

  private submit(node: VirtualNode, command: Command, done: () => void): void {
    const incarnationName = node.incarnation;
    const wasFaultFree = this.isFaultFree;
    // Read own entries through the log, because a deposed leader may not have them yet.
    const isOwn = command.path.startsWith('/owned/');
    const kind = command.op === 'get' && !isOwn ? 'read' : 'propose';
    node.request(kind, encodeOperation(command), simulatedRunId, (answer) => {
      const result = answer.ok ? decodeResultOrNull(answer.result) : null;
      if (incarnationName !== null && node.incarnation === incarnationName && result?.ok)
        this.checkResult(node.id, this.stateOf(incarnationName), result, wasFaultFree);
      done();
    });
  }

  private checkResult(
    node: NodeId,
    state: IncarnationState,
    result: CommandResult & { readonly ok: true },
    wasFaultFree: boolean,
  ): void {
    const { path } = result;
    if (result.op === 'create') {
      state.owned.add(path);
      state.mustKeepSession = wasFaultFree;
    } else if (result.op === 'watch' && result.of === 'value') {
      const { index, version } = result;
      // Every command sets the session timeout, so one issued during the faults may commit later and shorten
      // it.
      state.mustKeepSession &&= wasFaultFree;
      if (!state.firedWatches.has(index)) state.watches.set(index, { path, version });
    } else if (result.op === 'get' || result.op === 'put') {
      const { version } = result;
      const late = [...state.watches.values()].find(
        (watch) => watch.path === path && watch.version < version,
      );
      if (late !== undefined)
        this.reportViolation(
          'watch-before-read',
          node,
          `it received version ${version} of ${path} before its watch fired`,
        );
      if (version === 0 && state.owned.has(path))
        this.reportViolation(
          'ephemeral-retention',
          node,
          `its entry ${path} was deleted without a notification`,
        );
    }
  }

  private checkNotice(node: VirtualNode, notice: ClientNotification): void {
    if (node.incarnation === null) return;
    const state = this.stateOf(node.incarnation);
    if (notice.kind === 'session-expired') {
      if (state.mustKeepSession)
        this.reportViolation(
          'session-liveness',
          node.id,
          'its session expired although there were no faults',
        );
      state.watches.clear();
      state.owned.clear();
      return;
    }
    const { watch, index } = notice;
    if (state.firedWatches.has(watch))
      this.reportViolation('watch-once', node.id, `watch ${watch} fired twice`);
    if (index < state.lastFired || index <= watch)
      this.reportViolation(
        'watch-once',
        node.id,
        `watch ${watch} fired for entry ${index} after ${state.lastFired}`,
      );
    state.firedWatches.add(watch);
    state.watches.delete(watch);
    state.lastFired = index;
  }

  private stateOf(name: string): IncarnationState {
    const known = this.incarnations.get(name);
    if (known !== undefined) return known;
    const state = {
      name: `/owned/${name}.`,
      watches: new Map(),
      firedWatches: new Set<number>(),
      lastFired: 0,
      owned: new Set<string>(),
      mustKeepSession: false,
    };
    this.incarnations.set(name, state);
    return state;
  }

  private reportViolation(invariant: string, node: NodeId, reason: string): void {
    this.cluster.monitor.report({ invariant, node, reason });
  }
}

function entryOf(name: string, sessionMs: number): Command {
  return { op: 'create', path: `${name}n`, value: 0, ephemeral: true, sequential: true, sessionMs };
}
