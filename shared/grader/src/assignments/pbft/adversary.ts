import { assert, nextBoolean, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { sampleTexts } from '../common/workload.js';
import type { TestCluster } from '../harness/test-cluster.js';
import { PbftChecker } from './checker.js';
import {
  type Certificate,
  type formats,
  type Message,
  type NewView,
  type Order,
  type PrePrepare,
  type Request,
  reactionMs,
  type ViewChange,
  type VoteType,
} from './formats.js';
import type { ReplicaLog } from './replica-log.js';
import { listLatestPrepared, ReplicaGroup } from './validator.js';

export type Cluster = TestCluster<typeof formats>;

/** Plays some of a cluster's replicas and signs their messages. Creating it starts the other replicas. */
export class Adversary extends ReplicaGroup {
  readonly random: RandomState;
  readonly checker: PbftChecker;
  private readonly operations: string[];
  private requestCount = 0;

  constructor(
    readonly cluster: Cluster,
    readonly played: readonly string[],
  ) {
    super(cluster.nodes);
    assert(cluster.checker instanceof PbftChecker, 'the cluster runs the PBFT assignment');
    this.checker = cluster.checker;
    this.random = cluster.random;
    // A NewView contains many copies of each operation.
    this.operations = sampleTexts(this.random, 12).map((operation) => operation.slice(-20));
    for (const node of played) cluster.scripted.set(node, () => undefined);
    cluster.start();
  }

  nextOperation(): string {
    return this.operations[this.requestCount++ % this.operations.length] ?? '';
  }

  /** Returns the played replicas that are backups in a view, in random order. */
  listBackups(view: number): string[] {
    return shuffled(
      this.random,
      this.played.filter((node) => node !== this.primaryOf(view)),
    );
  }

  /** Returns a random one of the candidates that has signed none of these messages. */
  pickNonSigner(messages: readonly Message[], candidates = this.played): string {
    return pickRandom(
      this.random,
      candidates.filter((node) => messages.every(({ signer }) => signer !== node)),
    );
  }

  /** Returns a changed copy of a message, with a valid signature. */
  alter<Signed extends Message>(message: Signed, changes: Partial<Signed>): Signed {
    return this.signatures.sign(changes.signer ?? message.signer, { ...message, ...changes });
  }

  /** Returns a copy of a message with an invalid signature. */
  forge<Signed extends Message>(message: Signed): Signed {
    return { ...message, signature: this.signatures.digest(message) };
  }

  request(signer = pickRandom(this.random, this.played)): Request {
    const operation = this.nextOperation();
    return this.signatures.sign(signer, { type: 'Request', id: `c${this.requestCount}`, operation });
  }

  prePrepare(view: number, seq: number, request: Request | null = this.request()): PrePrepare {
    const digest = this.signatures.digest(request);
    return this.signatures.sign(this.primaryOf(view), { type: 'PrePrepare', view, seq, digest, request });
  }

  vote<Type extends VoteType>(type: Type, signer: string, { view, seq, digest }: Order) {
    return this.signatures.sign(signer, { type, view, seq, digest });
  }

  viewChange(signer: string, view: number, prepared: Certificate[] = []): ViewChange {
    return this.signatures.sign(signer, { type: 'ViewChange', view, prepared });
  }

  /** Returns a `NewView` whose pre-prepares follow from these messages, whether or not they are valid. */
  newView(view: number, viewChanges: ViewChange[]): NewView {
    const prePrepares = listLatestPrepared(viewChanges).map(([latest], i) =>
      this.prePrepare(view, i + 1, latest?.request ?? null),
    );
    return this.signatures.sign(this.primaryOf(view), { type: 'NewView', view, viewChanges, prePrepares });
  }
}

/**
 * Plays every replica except one, the subject. A script only supplies messages: the rules reject whatever the
 * subject does too early, and the checker reports whatever it omits.
 */
export class Peers extends Adversary {
  readonly log: ReplicaLog;
  private optionalCount = 0;

  constructor(
    cluster: Cluster,
    readonly subject = pickRandom(cluster.random, cluster.nodes.slice(1)),
  ) {
    super(
      cluster,
      cluster.nodes.filter((node) => node !== subject),
    );
    this.log = this.checker.logOf(subject);
    cluster.network.latencyMs = { min: 1, max: 1 };
  }

  /** Delivers messages in order, each from its signer unless `from` is given. */
  deliver(messages: readonly Message[], from?: string): void {
    for (const message of messages) {
      const sender = from ?? (message.signer === this.subject ? this.played[0] : message.signer);
      assert(sender !== undefined, 'the subject has a peer');
      this.cluster.sendAs(sender, this.subject, message);
      this.cluster.runFor(1);
    }
  }

  /** Delivers messages that the subject must not act on. Shrinking removes those that do not matter. */
  inject(messages: readonly Message[], from?: string): void {
    const { recorder } = this.cluster;
    const included = shuffled(this.random, messages).filter(() =>
      recorder.allows(`injected#${++this.optionalCount}`),
    );
    this.deliver(included, from);
  }

  /** Delivers messages, and waits for every step that they require of the subject. */
  expectReaction(messages: readonly Message[] = []): void {
    this.deliver(messages);
    this.cluster.expectProgress(5 * reactionMs);
  }

  /** Lets a program that queues its messages show a mistake before further messages justify it. */
  pause(): void {
    this.cluster.runFor(reactionMs);
  }

  /** Returns the first view above `view` in which the subject has this role. */
  findView(view: number, role: 'primary' | 'backup'): number {
    const isPrimary = this.primaryOf(view + 1) === this.subject;
    return isPrimary === (role === 'primary') ? view + 1 : this.findView(view + 1, role);
  }

  /** Returns just enough votes to complete a phase, together with the subject's own. */
  listVotes(type: VoteType, order: Order): Message<VoteType>[] {
    const isBackup = this.primaryOf(order.view) !== this.subject;
    const signers =
      type === 'Commit'
        ? shuffled(this.random, this.played).slice(0, this.quorum - 1)
        : this.listBackups(order.view).slice(0, this.quorum - 1 - Number(isBackup));
    return signers.map((signer) => this.vote(type, signer, order));
  }

  /** Returns just enough messages for the subject to commit a pre-prepare. */
  listPhases(prePrepare: PrePrepare): Message[] {
    const proposal = prePrepare.signer === this.subject ? [] : [prePrepare];
    return [...proposal, ...this.listVotes('Prepare', prePrepare), ...this.listVotes('Commit', prePrepare)];
  }

  certify(prePrepare: PrePrepare): Certificate {
    const signers = this.listBackups(prePrepare.view).slice(
      0,
      this.quorum - Number(nextBoolean(this.random, 0.8)),
    );
    return { prePrepare, prepares: signers.map((signer) => this.vote('Prepare', signer, prePrepare)) };
  }

  /** Returns a `ViewChange` from each of `count` peers, all with the same certificates. */
  listViewChanges(view: number, count: number, prepared: Certificate[] = []): ViewChange[] {
    return shuffled(this.random, this.played)
      .slice(0, count)
      .map((signer) => this.viewChange(signer, view, prepared));
  }

  /** Returns a valid `NewView` from a quorum of peers that all have the same certificates. */
  quorumNewView(view: number, prepared: Certificate[] = []): NewView {
    return this.newView(view, this.listViewChanges(view, this.quorum, prepared));
  }
}
