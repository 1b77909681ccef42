import { RaftInvariantChecker } from '@quorate/checkers/raft/checker.js';
import {
  type InFlightMessage,
  ManualCluster,
  type MessageFilter,
  type TestStore,
} from '@quorate/runtime/testing';
import { encodeTestPayload } from '../../../testing/index.js';
import { type ClientResponse, initialClusterConfigurationId } from '../../common/client/index.js';
import {
  type AdminAction,
  type Index,
  type NodeId,
  nextInt,
  type RandomState,
  seedRandom,
} from '../../core/index.js';
import { decodeValue, encodeValue } from '../../encoding/index.js';
import { getServersForClients } from '../extensions/configuration-history.js';
import type { RaftMessage } from '../messages.js';
import { parseOptions, type RaftOptions } from '../options.js';
import { raftServer } from '../raft.js';
import type { RaftState } from '../state.js';

export type InFlightRaftMessage = InFlightMessage<RaftMessage>;

/** A store whose result for each command or query is that command or query itself. */
class EchoStore implements TestStore {
  appliedIndex: Index = 0;

  apply(index: Index, command: Uint8Array | null): Uint8Array {
    this.appliedIndex = index;
    return command ?? new Uint8Array();
  }

  query(operation: Uint8Array): Uint8Array {
    return operation;
  }

  digest(): string {
    return '';
  }

  snapshot(): Uint8Array {
    return encodeValue(this.appliedIndex);
  }

  restore(snapshot: Uint8Array): void {
    this.appliedIndex = Number(decodeValue(snapshot));
  }
}

type RaftClusterSetup = {
  readonly seed?: number;
  /** Number of initial voters. The other servers do not take part until a reconfiguration adds them. */
  readonly voterCount?: number;
  readonly createStore?: () => TestStore;
};

/** A manually stepped cluster of the Raft servers `s1`, `s2` and so on. Every step is checked against Raft's invariants. */
export class RaftCluster extends ManualCluster<RaftState, RaftMessage> {
  readonly options: RaftOptions;
  readonly #random: RandomState;
  #nextRequest = 1;

  constructor(count: number, given: Partial<RaftOptions> = {}, setup: RaftClusterSetup = {}) {
    const { seed = 1, voterCount = count, createStore = () => new EchoStore() } = setup;
    const ids = Array.from({ length: count }, (_, i) => `s${i + 1}`);
    const voters = ids.slice(0, voterCount);
    const options = parseOptions({ commitNoticeMs: 0, leaderNoOp: 'always', ...given });
    const random = seedRandom(seed, 'test');
    const checker = new RaftInvariantChecker(voters);
    super(raftServer, { ids, voters, options, checker, createStore, seedFor: () => nextInt(random, 1, 1e9) });
    this.options = options;
    this.#random = random;
    this.start();
  }

  /** All responses sent to clients. */
  get responses(): ClientResponse[] {
    return this.clientMessages.flatMap(({ message }) =>
      message.type === 'clientResponses' ? message.responses : [],
    );
  }

  /**
   * Makes node `id` start an election now, then delivers messages until none are left. Throws if `id` does
   * not become leader.
   */
  elect(id: NodeId, reaches?: MessageFilter<RaftMessage>): void {
    for (const other of this.ids) this.state(other).leaderActiveUntil = 0;
    this.fire(id, 'election');
    this.settle(reaches);
    if (this.state(id).role.name !== 'leader') throw new Error(`${id} was not elected`);
  }

  /** Sends `id` one write request for each command, and returns their request numbers. */
  propose(id: NodeId, ...commands: readonly string[]): number[] {
    return this.#request(id, 'write', commands);
  }

  read(id: NodeId, what = 'x'): number {
    const request = this.#nextRequest;
    this.#request(id, 'read', [what]);
    return request;
  }

  /**
   * Sends `id` a request to change the voters or the leader, from a client that knows its latest
   * configuration.
   */
  control(id: NodeId, action: AdminAction): number {
    const request = this.#nextRequest++;
    const { configuration } = getServersForClients(this.state(id));
    const about = { client: 'client', hops: 0, configuration, request } as const;
    const message: RaftMessage = { type: 'controlRequest', ...about, action };
    this.sendFrom('client', message, id);
    return request;
  }

  reconfigure(id: NodeId, ...voters: readonly NodeId[]): number {
    return this.control(id, { kind: 'reconfigure', voters });
  }

  transfer(id: NodeId, to: NodeId): number {
    return this.control(id, { kind: 'transferLeadership', to });
  }

  /**
   * Returns the status, or the refusal reason, of each response to a request. The list is empty while the
   * request is pending.
   */
  statusesOf(request: number | undefined): string[] {
    const responses = this.responses.filter((answer) => answer.request === request);
    return responses.map((answer) => (answer.status === 'refused' ? answer.reason : answer.status));
  }

  /** Returns the commands that a node has applied since it last started, in order. */
  commands(id: NodeId): string[] {
    return this.node(id).committed.flatMap((command) =>
      command === null ? [] : [String.fromCharCode(...command)],
    );
  }

  /** Returns the running leader with the highest term, or null. */
  leader(): NodeId | null {
    const leaders = this.ids.filter((id) => this.isUp(id) && this.state(id).role.name === 'leader');
    return leaders.sort((a, b) => this.state(b).currentTerm - this.state(a).currentTerm)[0] ?? null;
  }

  /** Returns a random integer in [min, max], derived from the cluster's seed. */
  random(min: number, max: number): number {
    return nextInt(this.#random, min, max);
  }

  /**
   * Delivers up to `count` in-flight messages in random order, randomly duplicating messages and flushing
   * writes.
   */
  deliverOutOfOrder(count: number): void {
    for (let i = 0; i < count && this.inFlight.length > 0; i++) {
      const flight = this.inFlight[this.random(0, this.inFlight.length - 1)];
      if (flight === undefined) return;
      if (this.random(1, 5) === 1) this.inFlight.push({ ...flight });
      this.deliver(flight);
      if (this.random(1, 3) === 1) this.flush(flight.to);
    }
  }

  #request(id: NodeId, mode: 'read' | 'write', bodies: readonly string[]): number[] {
    const requests = bodies.map((body) => ({
      request: this.#nextRequest++,
      mode,
      body: encodeTestPayload(body),
    }));
    const configuration = initialClusterConfigurationId;
    this.sendFrom(
      'client',
      { type: 'clientRequests', client: 'client', hops: 0, configuration, requests },
      id,
    );
    return requests.map(({ request }) => request);
  }
}

/** Creates a cluster in which `s1` has been elected leader. */
export function createClusterWithLeader(...args: ConstructorParameters<typeof RaftCluster>): RaftCluster {
  const cluster = new RaftCluster(...args);
  cluster.elect('s1');
  return cluster;
}
