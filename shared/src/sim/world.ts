import {
  type AnyProtocol,
  type Effect,
  type InvariantChecker,
  type NodeId,
  type Notice,
  nextFloat,
  nextInt,
  type Observation,
  type ProcessEvent,
  type RandomState,
  seedRandom,
  serverInstance,
  type Violation,
} from '../core/index.js';
import type { Contradiction } from '../host/index.js';
import type { TraceEvent } from '../trace/index.js';
import { actionText, type FaultAction } from './actions.js';
import { ClientOrder } from './client-order.js';
import { DurabilityWatch } from './durability.js';
import { type Liars, nobodyLies } from './liars.js';
import { VirtualLinks } from './links.js';
import { type NetworkConditions, VirtualNetwork } from './network.js';
import { linkTryMs, specOf, VirtualNode, type VirtualNodeOptions } from './node.js';
import type { LinkName } from './partitions.js';
import { ReadWatch } from './reads.js';
import { Scheduler } from './scheduler.js';
import { StoreDigestChecker } from './store-digests.js';
import { TraceHash } from './trace-hash.js';
import { transcriptLine } from './transcript.js';
import { frameText, type TranscriptLog } from './transcript-log.js';
import { type Outcome, violated } from './trial.js';

export type WorldOptions = {
  readonly protocol: AnyProtocol;
  readonly nodes: readonly NodeId[];
  /** Whom the run begins with. */
  readonly voters: readonly NodeId[];
  readonly seed: number;
  readonly network: NetworkConditions;
  readonly diskLatencyMaxMs: number;
  readonly protocolOptions: unknown;
  /** Where the run is told in words; null where nobody reads it. */
  readonly transcript: TranscriptLog | null;
  /** Reads the hosts' traces, too. */
  readonly onTrace?: ((events: readonly TraceEvent[], world: World) => void) | undefined;
  /** Who lies; nobody without it. */
  readonly liars?: Liars;
  /** Whether somebody who is none of the nodes sends them frames. */
  readonly hearsHostile?: boolean;
  /** False where clocks may go further wrong than the protocol allows for: then reads may be stale. */
  readonly keepsClocks?: boolean;
  /** The run does not end with the first rule that falls, but with one of these; null for the first. */
  readonly goesOnUntil?: ReadonlySet<string> | null;
};

export const simulatedRun = 'sim';

/** Among so many nodes there is one whose tries to get a link fail at once. */
const impatientOneIn = 4;

/** More than a world has: a guest's generator is none of theirs. */
const nodesMax = 100;

/** Turns within a millisecond, at most. */
const hearOutMax = 10_000;
const hearOutMs = 100;

/** What ended a seed before its time: a rule that fell, or a node that could not go on for a reason of its own. */
export type Fall = Violation & { readonly atMs: number; readonly step: number };

/** The ids of a world's nodes: node1, node2 and so on. */
export function nodeIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => `node${i + 1}`);
}

/** One seed's nodes, links and time, watched after every step. */
export class World {
  readonly scheduler = new Scheduler();
  readonly network: VirtualNetwork;
  readonly nodes: readonly VirtualNode[];
  readonly hash = new TraceHash();
  readonly transcript: TranscriptLog | null;
  /** Judges what users see where reads may be old; null where they are linearizable. */
  readonly clientOrder: ClientOrder | null;
  /** Who listens for its users to what clients say unasked. */
  onNotice: ((node: VirtualNode, notice: Notice) => void) | null = null;
  /** Called with every frame that a node sends, guests excepted. */
  onSend: ((to: NodeId, frame: Uint8Array) => void) | null = null;
  readonly #options: WorldOptions;
  readonly #links: VirtualLinks;
  readonly #byId: Map<NodeId, VirtualNode>;
  /** They have links, and no server. */
  readonly #guests: VirtualNode[] = [];
  readonly #diskRandom: RandomState;
  readonly #checker: InvariantChecker<unknown, unknown>;
  readonly #durability = new DurabilityWatch();
  readonly #reads: ReadWatch | null;
  readonly #liars: Liars;
  readonly #digests = new StoreDigestChecker();
  /** The servers' states, as each last stepped. */
  readonly #states = new Map<NodeId, unknown>();
  /** Who has signed two statements that exclude each other, as some node holds them. */
  readonly #proven = new Set<NodeId>();
  #steps = 0;
  #fall: Fall | null = null;
  readonly #rulesFallen = new Set<string>();

  constructor(options: WorldOptions) {
    const { protocol, nodes, voters, seed, network, protocolOptions, transcript } = options;
    this.#options = options;
    this.transcript = transcript;
    this.#diskRandom = seedRandom(seed, 'disk');
    this.#checker = protocol.rules.createChecker(voters, protocolOptions);
    this.clientOrder = protocol.voters.observe?.(protocolOptions) ? new ClientOrder() : null;
    // Local reads may be old, and so may all where clocks go too far wrong.
    const mayReadOld = this.clientOrder !== null || options.keepsClocks === false;
    this.#reads = mayReadOld ? null : new ReadWatch(protocol, protocolOptions);
    this.#liars = options.liars ?? nobodyLies;
    for (const [liar, { strategies }] of this.#liars) {
      this.#checker.lies?.(liar);
      this.#tell(liar, `lies: ${strategies.join(', ')}`);
    }
    this.#links = new VirtualLinks(
      this.scheduler,
      seedRandom(seed, 'links'),
      () => [...this.nodes, ...this.#guests],
      (from, to) => this.network.isCut(from, to),
    );
    this.network = new VirtualNetwork({
      scheduler: this.scheduler,
      random: seedRandom(seed, 'network'),
      besideRandom: seedRandom(seed, 'hosts'),
      nodes,
      deliver: (from, to, frame) => this.#byId.get(to)?.receive(from, frame) ?? false,
      onCutsChange: () => this.#links.update(),
      onLoss: (from, to, frame, why) => {
        if (transcript === null) return;
        this.#tell('network', `${frameText(protocol, frame)} from ${from} to ${to} is lost: ${why}`);
      },
    });
    this.network.conditions = network;
    this.nodes = nodes.map((id, i) => this.#createNode(id, seed * 31 + i));
    this.#byId = new Map(this.nodes.map((node) => [node.id, node]));
  }

  /** A tab that takes part without a server, as its users do who only ask; `send` carries its frames, or others. */
  addGuest(id: NodeId, send: (to: NodeId, frame: Uint8Array) => void): VirtualNode {
    const { protocol, voters, protocolOptions, seed } = this.#options;
    const guest = this.#createNode(id, seed * 31 + nodesMax, {
      spec: () => specOf(simulatedRun, protocol, voters, protocolOptions, false),
      send,
    });
    this.network.join(id);
    this.#byId.set(id, guest);
    this.#guests.push(guest);
    guest.start();
    return guest;
  }

  get steps(): number {
    return this.#steps;
  }

  /** In the order in which they fell first. */
  get rulesFallen(): ReadonlySet<string> {
    return this.#rulesFallen;
  }

  get fall(): Fall | null {
    return this.#fall;
  }

  /** Those of whom some node can prove to anybody that they lie. */
  get proven(): readonly NodeId[] {
    return [...this.#proven].sort();
  }

  /** The fall as the outcome of a run; null where nothing fell. */
  get fallen(): Outcome | null {
    if (this.#fall === null) return null;
    const { rule, node, atMs, step, why } = this.#fall;
    return violated(rule, `${rule} at ${node}, ${atMs.toFixed(1)} ms, step ${step}: ${why}`);
  }

  /** What the protocol promises and has not come true yet, now that nothing is wrong with these any more; null for nothing. */
  atQuiescence(nodes = this.remaining): Violation | null {
    return this.#checker.atQuiescence?.(nodes.map(({ id }) => id)) ?? null;
  }

  /** The nodes that are not gone for good. */
  get remaining(): readonly VirtualNode[] {
    return this.nodes.filter(({ gone }) => !gone);
  }

  /** Of those the ones that do not lie. */
  get honest(): readonly VirtualNode[] {
    return this.remaining.filter(({ id }) => !this.#liars.has(id));
  }

  /** Whom the run began with, and under which options. */
  get begun(): Pick<WorldOptions, 'voters' | 'protocolOptions'> {
    return this.#options;
  }

  get hasLog(): boolean {
    return this.#options.protocol.kind === 'log';
  }

  /** Whether leaders hold leases here, and hand their office to nobody. */
  get isTakenOver(): boolean {
    const { voters, rules } = this.#options.protocol;
    return !voters.canChange && rules.holdsLease !== undefined;
  }

  /** Who leads: of those who believe that they do, the one in the highest reign; null when nobody does. */
  get leader(): VirtualNode | null {
    return this.leaders.at(-1) ?? null;
  }

  /** Those who believe that they lead, by rising reign: all but the last believe it too long. */
  get leaders(): readonly VirtualNode[] {
    const server = this.#options.protocol.instances.server.process;
    const seen = this.nodes.flatMap((node) => {
      const state = this.#states.get(node.id);
      if (state === undefined || !node.up) return [];
      const { leader, reign } = server.standing?.(state) ?? server.observe(state);
      return leader === node.id ? [{ node, reign }] : [];
    });
    return seen.sort((a, b) => a.reign - b.reign).map(({ node }) => node);
  }

  /** What the server of a node shows of itself, as of its last step; null before its first. */
  observed(id: NodeId): Observation | null {
    const state = this.#states.get(id);
    return state === undefined ? null : this.#options.protocol.instances.server.process.observe(state);
  }

  /** Throws `RangeError` when there is none of that name. */
  node(id: NodeId): VirtualNode {
    const node = this.#byId.get(id);
    if (node === undefined) throw new RangeError(`there is no ${id}`);
    return node;
  }

  /** Of the writes under way the first `survivingWrites` stay. */
  crash(node: VirtualNode, survivingWrites: number): void {
    node.crash(survivingWrites);
    this.#crashed(node.id);
  }

  /** The node is gone for good, its disk with it where `isDiskLost`. */
  remove(node: VirtualNode, isDiskLost: boolean): void {
    node.leave(isDiskLost);
    this.#crashed(node.id);
  }

  /** Every fault ends; who is not gone for good is up then. */
  heal(): void {
    this.#tell('nemesis', 'all faults end');
    this.hash.add(`heal ${this.scheduler.nowMs}`);
    this.network.heal();
    for (const node of this.nodes) node.heal();
  }

  noteAction(action: FaultAction): void {
    this.hash.add(`${action.id} ${this.scheduler.nowMs}`);
    this.#tell('nemesis', actionText(action));
  }

  noteLull(members: readonly NodeId[], cuts: readonly LinkName[]): void {
    this.hash.add(`lull ${this.scheduler.nowMs} ${members}`);
    const links = cuts.map(([from, to]) => `${from}>${to}`).join(' ');
    this.#tell('nemesis', `${members.join(', ')} are left in peace; cut are ${links}`);
  }

  /** Runs until `untilMs` of virtual time, `stepsMax` steps, a fall, or until `done` says so. Answers whether `done` did. */
  run(untilMs: number, stepsMax: number, done: () => boolean = () => false): boolean {
    while (!this.#isOver() && this.#steps < stepsMax) {
      if (done()) return true;
      if (!this.scheduler.runNext(untilMs)) return false;
    }
    return false;
  }

  #isOver(): boolean {
    const { goesOnUntil } = this.#options;
    if (this.#fall === null || !goesOnUntil) return this.#fall !== null;
    return [...this.#rulesFallen].some((rule) => goesOnUntil.has(rule));
  }

  /** Goes on for a moment beyond the end: what the last steps have told, and who proves whose lies, is on its way to whoever reads the traces. */
  hearOut(): void {
    const untilMs = this.scheduler.nowMs + hearOutMs;
    for (let turn = 0; turn < hearOutMax; turn++) if (!this.scheduler.runNext(untilMs)) return;
  }

  #createNode(id: NodeId, seed: number, otherwise: Partial<VirtualNodeOptions> = {}): VirtualNode {
    const { protocol, voters, diskLatencyMaxMs, protocolOptions, transcript, onTrace } = this.#options;
    const { hearsHostile = false } = this.#options;
    return new VirtualNode({
      id,
      seed,
      scheduler: this.scheduler,
      spec: () => specOf(simulatedRun, protocol, voters, protocolOptions),
      liar: this.#liars.get(id) ?? null,
      onLife: () => this.#links.update(),
      onNotice: (notice) => this.onNotice?.(this.node(id), notice),
      flushMs: () => 0.2 + nextFloat(this.#diskRandom) * diskLatencyMaxMs,
      linkTryMs: nextInt(seedRandom(seed, 'link-tries'), 1, impatientOneIn) === 1 ? 0 : linkTryMs,
      send: (to, frame) => this.#send(id, to, frame),
      hearsHostile,
      servers: this.#options.nodes,
      isAdministrator: (node) => !this.#isGuest(node),
      onEvidence: (node, contradiction) => this.#onEvidence(node, contradiction),
      onStep: (node, instance, state, event, effects) =>
        this.#afterStep(node, instance, state, event, effects),
      onDiskFailure: (node) => this.#crashed(node),
      onFailure: (node, why, cause) => this.fell({ rule: 'own-code', node, why: `${why}: ${cause.stack}` }),
      onTrace:
        transcript === null && onTrace === undefined
          ? null
          : (events) => {
              onTrace?.(events, this);
              for (const event of transcript === null ? [] : events) {
                const line = transcriptLine(event);
                if (line !== null) transcript?.addLine(event.wallMs, line);
              }
            },
      ...otherwise,
    });
  }

  /** Requests in the name of somebody who is not there are answered to nobody. */
  #send(from: NodeId, to: NodeId, frame: Uint8Array): void {
    this.onSend?.(to, frame);
    if (this.#byId.has(to)) this.network.send(from, to, frame);
  }

  #crashed(node: NodeId): void {
    this.hash.add(`crash ${node} ${this.scheduler.nowMs}`);
    this.#tell(node, 'has crashed');
    this.#checker.afterCrash(node);
    this.#reads?.afterCrash(node);
  }

  #tell(who: string, text: string): void {
    this.transcript?.add(this.scheduler.nowMs, who, text);
  }

  /** An honest node never contradicts itself, whatever its crashes. */
  #onEvidence(node: NodeId, { signer, slot, statements: [first, second] }: Contradiction): void {
    this.hash.add(`evidence ${node} ${signer} ${slot}`);
    this.#tell(node, `can prove that ${signer} lies: it has signed two statements for ${slot}`);
    this.#proven.add(signer);
    if (this.#liars.has(signer)) return;
    const why = `${signer}, which does not lie, has signed two statements for ${slot}, told by ${first.from} and ${second.from}`;
    this.fell({ rule: 'false-evidence', node, why });
  }

  #afterStep(
    node: NodeId,
    instance: string,
    state: unknown,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): void {
    this.#steps += 1;
    this.hash.add(`${node} ${instance} ${event.type} ${event.now} ${effects.length}`);
    const broken = this.#durability.afterStep(node, instance, event, effects);
    if (broken !== null) this.fell(broken);
    if (instance !== serverInstance) return;
    this.#states.set(node, state);
    for (const effect of this.clientOrder === null ? [] : effects)
      if (effect.type === 'commit') this.clientOrder?.committed(effect.entries);
    const violation =
      this.#checker.afterStep(node, state, event, effects) ??
      (this.#liars.has(node) ? null : this.#digests.check(node, event));
    if (violation !== null) this.fell(violation);
    const unread =
      this.#reads?.afterStep(node, event, effects) ??
      this.#reads?.checkLeases(node, this.nodes, this.#states);
    if (unread) this.fell(unread);
    const asker =
      event.type === 'deliver' ? this.#options.protocol.voters.changeAskedBy?.(event.message) : null;
    if (typeof asker === 'string' && this.#isGuest(asker))
      this.fell({ rule: 'administrators', node, why: `it heeds ${asker}, which may not change who votes` });
  }

  #isGuest(node: NodeId): boolean {
    return this.#guests.some(({ id }) => id === node);
  }

  /** Something that must hold does not: the seed ends with the first, unless it is to go on until certain rules fall. */
  fell(violation: Violation): void {
    this.#rulesFallen.add(violation.rule);
    if (this.#fall !== null) return;
    this.#fall = { ...violation, atMs: this.scheduler.nowMs, step: this.#steps };
    this.#tell(violation.node, `breaks ${violation.rule}: ${violation.why}`);
  }
}
