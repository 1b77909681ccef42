import {
  byzantineFaultsTolerated,
  byzantineQuorumSize,
  type Effect,
  type Epoch,
  evictOldest,
  getDurableValueAfterWrite,
  type Invariant,
  type InvariantChecker,
  type NodeId,
  type ProcessEvent,
  recordCompletedWrites,
  recordStartedWrites,
  type Violation,
  type WriteId,
} from '../../../core/index.js';
import type {
  CheckpointStateMetadata,
  Digest,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  SequenceNumber,
  SignedPrePrepare,
  StableCheckpoint,
} from '../messages.js';
import type { PbftOptions } from '../options.js';
import type { NewViewRecord, PbftState } from '../state.js';
import {
  checkCertificate,
  checkCheckpointProof,
  checkNewView,
  type InvariantCheckerReplicaGroup,
} from './checker-certificates.js';
import {
  abbreviateDigest,
  checkLogEntriesAreConsecutive,
  checkNewViewProposals,
  checkNoConflictingAccept,
  checkViewChangeSent,
  createReplicaHistory,
  getAcceptedDigestKey,
  getSnapshotMetadata,
  type InvariantFinding,
  maxTrackedSlots,
  type ReplicaHistory,
  recordReplicaProgress,
  resetHistoryAfterRestart,
  resetHistoryToSnapshot,
} from './checker-replica.js';
import { pbftInvariants } from './invariant-definitions.js';

type Send = Extract<Effect<PbftMessage>, { type: 'send' }>;

/** What the checker has observed at one sequence number, across all correct replicas. */
type SequenceRecord = {
  /** For each view, the digest that prepared and the replicas that have persisted its certificate. */
  readonly prepared: Map<Epoch, { readonly digest: Digest; readonly holders: Set<NodeId> }>;
  /** The pre-prepare that was accepted in the highest view. */
  accepted: { readonly view: Epoch; readonly digest: Digest; readonly node: NodeId } | null;
  /** The digest that prepared at a quorum or was executed, and the earliest view in which that happened. */
  committed: { readonly view: Epoch; readonly digest: Digest } | null;
  executed: { readonly digest: Digest; readonly firstIndex: number; readonly entries: number } | null;
  /** The checkpoint digest that correct replicas have announced. */
  checkpoint: Digest | null;
};

/**
 * Checks PBFT's invariants after every step of a correct replica, and ignores Byzantine replicas. The cost of
 * a check is proportional to what the step changed.
 */
export class PbftInvariantChecker implements InvariantChecker<PbftState, PbftMessage> {
  readonly invariants: readonly Invariant[] = pbftInvariants;
  private readonly group: InvariantCheckerReplicaGroup;
  private readonly window: number;
  private readonly interval: number;
  private readonly nodes = new Map<NodeId, ReplicaHistory>();
  private readonly records = new Map<SequenceNumber, SequenceRecord>();
  private readonly byzantineNodes = new Set<NodeId>();

  constructor(voters: readonly NodeId[], options: PbftOptions) {
    this.group = { replicas: voters, quorum: byzantineQuorumSize(voters.length) };
    this.window = options.window;
    this.interval = options.checkpointInterval;
  }

  afterStep(
    node: NodeId,
    state: PbftState,
    event: ProcessEvent<PbftMessage>,
    effects: readonly Effect<PbftMessage>[],
  ): Violation | null {
    if (this.byzantineNodes.has(node)) return null;
    const memory = this.memoryOf(node);
    const durable = recordCompletedWrites(memory.mirror, event);
    if (event.type === 'start') resetHistoryAfterRestart(memory);
    else if (event.type === 'snapshotInstalled') resetHistoryToSnapshot(memory);
    recordStartedWrites(memory.mirror, effects);
    let found: InvariantFinding | null = null;
    for (const { key, value } of durable) found ??= this.checkDurable(node, memory, key, value);
    found ??= this.checkState(memory, state);
    for (const effect of effects) found ??= this.checkEffect(node, memory, state, effect);
    found ??= this.checkExecuted(node, memory, state);
    recordReplicaProgress(memory, state);
    return found === null ? null : { invariant: found[0], node, reason: found[1] };
  }

  afterCrash(node: NodeId): void {
    const memory = this.nodes.get(node);
    // A pending write may or may not survive the crash. The disk contents at the next start show which.
    if (memory !== undefined) memory.mirror.pending.length = 0;
  }

  markByzantine(node: NodeId): void {
    this.byzantineNodes.add(node);
    this.nodes.delete(node);
    for (const { prepared } of this.records.values())
      for (const { holders } of prepared.values()) holders.delete(node);
  }

  /**
   * Checks that every remaining replica has caught up to the highest stable checkpoint (sections 4.3 and
   * 4.6.2).
   */
  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    const low = Math.max(0, ...remaining.map((node) => this.nodes.get(node)?.low ?? 0));
    for (const node of remaining) {
      const executed = this.nodes.get(node)?.executed ?? low;
      if (executed < low)
        return {
          invariant: 'catches-up',
          node,
          reason: `has executed only up to ${executed}, but checkpoint ${low} is stable on another replica`,
        };
    }
    return null;
  }

  private memoryOf(node: NodeId): ReplicaHistory {
    let memory = this.nodes.get(node);
    if (memory === undefined) {
      memory = createReplicaHistory();
      this.nodes.set(node, memory);
    }
    return memory;
  }

  private recordOf(sequence: SequenceNumber): SequenceRecord {
    let record = this.records.get(sequence);
    if (record === undefined) {
      record = { prepared: new Map(), accepted: null, committed: null, executed: null, checkpoint: null };
      this.records.set(sequence, record);
      evictOldest(this.records, maxTrackedSlots);
    }
    return record;
  }

  private checkState(memory: ReplicaHistory, { view, stable, slots }: PbftState): InvariantFinding | null {
    if (view < memory.view) return ['view-monotonic', `view decreased from ${memory.view} to ${view}`];
    const { sequence: low } = stable;
    if (low < memory.low) return ['watermarks', `the low watermark decreased from ${memory.low} to ${low}`];
    if (low % this.interval !== 0)
      return ['watermarks', `the low watermark ${low} is not a multiple of the checkpoint interval`];
    const places = Object.keys(slots);
    const [first, last] = [Number(places[0] ?? low + 1), Number(places.at(-1) ?? low + 1)];
    if (first > low && last <= low + this.window) return null;
    return [
      'watermarks',
      `holds slots ${first} to ${last}, but the watermarks are ${low} and ${low + this.window}`,
    ];
  }

  /**
   * Checks a value that has just become durable. From then on the replica may send it and cannot retract it.
   */
  private checkDurable(
    node: NodeId,
    memory: ReplicaHistory,
    key: string,
    value: unknown,
  ): InvariantFinding | null {
    const [kind] = key.split('/');
    if (kind === 'accepted') return checkNoConflictingAccept(memory, (value as SignedPrePrepare).body);
    if (kind === 'newView' && value !== null)
      return checkNewViewProposals(node, memory, (value as NewViewRecord).newView);
    if (kind !== 'prepared') return null;
    const { view, sequence, digest } = (value as PreparedCertificate).prePrepare.body;
    const record = this.recordOf(sequence);
    const known = record.prepared.get(view) ?? { digest, holders: new Set() };
    record.prepared.set(view, known);
    if (known.digest !== digest) return conflictingPrepared(view, sequence, known.digest, digest);
    known.holders.add(node);
    if (known.holders.size < this.group.quorum) return null;
    return this.commit(sequence, view, digest);
  }

  private commit(sequence: SequenceNumber, view: Epoch, digest: Digest): InvariantFinding | null {
    const record = this.recordOf(sequence);
    const { committed, accepted } = record;
    if (committed !== null && committed.digest !== digest) {
      return [
        'committed-survives',
        `${sequence} committed as ${abbreviateDigest(committed.digest)} in view ${committed.view}, and as ${abbreviateDigest(digest)} in view ${view}`,
      ];
    }
    if (committed === null || view < committed.view) record.committed = { view, digest };
    if (accepted === null || accepted.view <= view || accepted.digest === digest) return null;
    return [
      'committed-survives',
      `${sequence} committed as ${abbreviateDigest(digest)} in view ${view}, and ${accepted.node} has accepted ${abbreviateDigest(accepted.digest)} in view ${accepted.view}`,
    ];
  }

  private checkEffect(
    node: NodeId,
    memory: ReplicaHistory,
    state: PbftState,
    effect: Effect<PbftMessage>,
  ): InvariantFinding | null {
    switch (effect.type) {
      case 'persist':
        for (const op of effect.ops) {
          const found = op.kind === 'set' ? this.checkWritten(node, state, op.key, op.value) : null;
          if (found !== null) return found;
        }
        return null;
      case 'send':
        return this.checkSend(node, memory, state, effect);
      case 'commit':
        return effect.isTentative
          ? this.checkTentative(memory, state, effect.entries)
          : checkLogEntriesAreConsecutive(memory, effect.entries);
      case 'installSnapshot':
        return this.checkInstalled(effect.meta as CheckpointStateMetadata, state);
      default:
        return null;
    }
  }

  private checkWritten(node: NodeId, state: PbftState, key: string, value: unknown): InvariantFinding | null {
    const [kind] = key.split('/');
    switch (kind) {
      case 'accepted':
        return this.checkAccepted(node, state, value as SignedPrePrepare);
      case 'prepared':
        return this.checkPrepared(state, value as PreparedCertificate);
      case 'newView':
        return value === null ? null : this.checkNewView(node, value as NewViewRecord);
      case 'stable':
        return this.checkStable(value as StableCheckpoint);
      default:
        return null;
    }
  }

  private checkAccepted(
    node: NodeId,
    { stable }: PbftState,
    { signer, body }: SignedPrePrepare,
  ): InvariantFinding | null {
    const { view, sequence, digest } = body;
    const primary = this.group.replicas[view % this.group.replicas.length];
    if (signer !== primary)
      return ['only-primary-proposes', `accepts ${sequence} in view ${view} from ${signer}`];
    if (sequence <= stable.sequence || sequence > stable.sequence + this.window) {
      return [
        'watermarks',
        `accepts ${sequence}, but the watermarks are ${stable.sequence} and ${stable.sequence + this.window}`,
      ];
    }
    return this.checkSurvives(node, body, digest);
  }

  /**
   * Checks that a proposal does not conflict with a batch that committed at the same sequence number in an
   * earlier view.
   */
  private checkSurvives(
    node: NodeId,
    { view, sequence }: ProposalBody,
    digest: Digest,
  ): InvariantFinding | null {
    const record = this.recordOf(sequence);
    if (view >= (record.accepted?.view ?? 0)) record.accepted = { view, digest, node };
    const { committed } = record;
    if (committed === null || view <= committed.view || committed.digest === digest) return null;
    return [
      'committed-survives',
      `${sequence} committed as ${abbreviateDigest(committed.digest)} in view ${committed.view}, and ${node} accepts ${abbreviateDigest(digest)} in view ${view}`,
    ];
  }

  private checkPrepared(state: PbftState, certificate: PreparedCertificate): InvariantFinding | null {
    const { view, sequence, digest } = certificate.prePrepare.body;
    const reason = checkCertificate(this.group, certificate);
    if (reason !== null) return ['prepared-needs-quorum', `prepared ${sequence} in view ${view} ${reason}`];
    if (view !== state.view)
      return ['prepared-needs-quorum', `prepared ${sequence} of view ${view} in view ${state.view}`];
    for (const { signer } of [certificate.prePrepare, ...certificate.prepares]) {
      const statements = this.nodes.get(signer)?.acceptedDigests;
      const isKnown =
        statements === undefined || statements.get(getAcceptedDigestKey(view, sequence)) === digest;
      if (!isKnown)
        return [
          'prepared-needs-quorum',
          `prepared ${sequence} in view ${view} with a statement that ${signer} never made`,
        ];
    }
    const known = this.recordOf(sequence).prepared.get(view);
    return known === undefined || known.digest === digest
      ? null
      : conflictingPrepared(view, sequence, known.digest, digest);
  }

  private checkNewView(node: NodeId, newViewRecord: NewViewRecord): InvariantFinding | null {
    const { view, prePrepares } = newViewRecord.newView.body;
    const reason = checkNewView(this.group, newViewRecord);
    if (reason !== null) return ['new-view-valid', `view ${view} is ${reason}`];
    for (const { body } of prePrepares) {
      const found = this.checkSurvives(node, body, body.digest);
      if (found !== null) return found;
    }
    return null;
  }

  private checkStable(stable: StableCheckpoint): InvariantFinding | null {
    const reason = checkCheckpointProof(this.group, stable);
    if (reason !== null) return ['stable-needs-quorum', `the checkpoint at ${stable.sequence} is ${reason}`];
    const known = this.recordOf(stable.sequence).checkpoint;
    if (known === null || known === stable.digest) return null;
    return [
      'equal-checkpoints',
      `${abbreviateDigest(stable.digest)} is stable at ${stable.sequence}, but a correct replica announced ${abbreviateDigest(known)}`,
    ];
  }

  private checkTentative(
    memory: ReplicaHistory,
    { tentative, view, isActive, lastSubmitted, submittedIndex }: PbftState,
    entries: Extract<Effect<PbftMessage>, { type: 'commit' }>['entries'],
  ): InvariantFinding | null {
    const sequence = tentative?.sequence ?? 0;
    const held = memory.mirror.values.get(this.key('prepared', sequence)) as PreparedCertificate | undefined;
    const body = held?.prePrepare.body;
    const isHeld = body?.view === view && body.sequence === sequence && body.digest === tentative?.digest;
    const isNext = sequence === lastSubmitted + 1 && entries[0]?.index === submittedIndex + 1;
    if (isActive && isHeld && isNext) return null;
    return [
      'tentative-needs-certificate',
      `tentatively executes ${sequence} in view ${view} after ${lastSubmitted}, but its persisted certificate is from view ${body?.view}`,
    ];
  }

  private checkInstalled(meta: CheckpointStateMetadata, { installing }: PbftState): InvariantFinding | null {
    const checkpoint = installing?.checkpoint;
    const weak = byzantineFaultsTolerated(this.group.replicas.length) + 1;
    const reason =
      checkpoint === undefined ? 'without a proof' : checkCheckpointProof(this.group, checkpoint, weak);
    if (reason !== null)
      return ['stable-needs-quorum', `installs the state at ${meta.sequence}, which is ${reason}`];
    const known = this.records.get(meta.sequence)?.checkpoint ?? null;
    if (known === null || known === checkpoint?.digest) return null;
    return ['equal-checkpoints', `installs a state at ${meta.sequence} that no correct replica has`];
  }

  private checkSend(
    node: NodeId,
    memory: ReplicaHistory,
    state: PbftState,
    send: Send,
  ): InvariantFinding | null {
    const { message, after = 0 } = send;
    switch (message.type) {
      case 'prePrepare':
        return message.prePrepare.signer === node
          ? this.checkAcceptanceSent(memory, state, message.prePrepare.body, after)
          : null;
      case 'prepare':
        return this.checkAcceptanceSent(memory, state, message.prepare.body, after);
      case 'commit':
        return this.checkCommitSent(memory, state, message, after);
      case 'viewChange':
        return message.viewChange.signer === node && state.view === message.viewChange.body.view
          ? checkViewChangeSent(memory, message.viewChange, after)
          : null;
      case 'newView': {
        const { view } = message.newView.body;
        const held = getDurableValueAfterWrite(memory.mirror, after, 'newView') as
          | NewViewRecord
          | null
          | undefined;
        if (message.newView.signer !== node || held?.newView.body.view === view) return null;
        return ['durable-before-send', `sends NEW-VIEW for view ${view} before persisting it`];
      }
      case 'checkpoint':
        return this.checkCheckpointSent(
          node,
          memory,
          message.checkpoints.filter(({ signer }) => signer === node),
        );
      default:
        return null;
    }
  }

  private checkAcceptanceSent(
    memory: ReplicaHistory,
    state: PbftState,
    body: ProposalBody,
    after: WriteId,
  ): InvariantFinding | null {
    const { view, sequence, digest } = body;
    if (view !== state.view || !state.isActive)
      return [
        'no-messages-in-old-view',
        `sends a message for ${sequence} in view ${view} after moving to view ${state.view}`,
      ];
    const held = getDurableValueAfterWrite(memory.mirror, after, this.key('accepted', sequence)) as
      | SignedPrePrepare
      | undefined;
    const persisted = held?.body;
    if (persisted?.view === view && persisted.sequence === sequence && persisted.digest === digest)
      return null;
    return [
      'durable-before-send',
      `announces that it accepted ${sequence} in view ${view} before persisting it`,
    ];
  }

  private checkCommitSent(
    memory: ReplicaHistory,
    state: PbftState,
    body: ProposalBody,
    after: WriteId,
  ): InvariantFinding | null {
    const { view, sequence, digest } = body;
    if (view !== state.view || !state.isActive)
      return [
        'no-messages-in-old-view',
        `sends COMMIT for ${sequence} in view ${view} after moving to view ${state.view}`,
      ];
    const held = getDurableValueAfterWrite(memory.mirror, after, this.key('prepared', sequence)) as
      | PreparedCertificate
      | undefined;
    const persisted = held?.prePrepare.body;
    if (persisted?.view === view && persisted.sequence === sequence && persisted.digest === digest)
      return null;
    return [
      'durable-before-send',
      `sends COMMIT for ${sequence} in view ${view} before persisting the certificate`,
    ];
  }

  private checkCheckpointSent(
    node: NodeId,
    { mirror }: ReplicaHistory,
    checkpoints: Extract<PbftMessage, { type: 'checkpoint' }>['checkpoints'],
  ): InvariantFinding | null {
    for (const { body } of checkpoints) {
      if ((getSnapshotMetadata(mirror)?.sequence ?? 0) < body.sequence) {
        return ['durable-before-send', `announces a checkpoint at ${body.sequence} before persisting it`];
      }
      const record = this.recordOf(body.sequence);
      record.checkpoint ??= body.digest;
      if (record.checkpoint === body.digest) continue;
      return [
        'equal-checkpoints',
        `${node} announces ${abbreviateDigest(body.digest)} at ${body.sequence}, but another replica announced ${abbreviateDigest(record.checkpoint)}`,
      ];
    }
    return null;
  }

  private checkExecuted(node: NodeId, memory: ReplicaHistory, state: PbftState): InvariantFinding | null {
    if (state.executed < memory.executed)
      return [
        'executed-in-order',
        `the last executed sequence number decreased from ${memory.executed} to ${state.executed}`,
      ];
    let index = memory.submittedIndex;
    for (let sequence = memory.lastSubmitted + 1; sequence <= state.lastSubmitted; sequence++) {
      const given = state.executing.find((each) => each.sequence === sequence);
      const certificate = state.slots[sequence]?.prepared ?? null;
      if (given === undefined || certificate === null) return ['executed-in-order', `${sequence} is skipped`];
      const found = this.checkSubmitted(node, state, certificate, index + 1, given.entries);
      if (found !== null) return found;
      index += given.entries;
    }
    if (index === state.submittedIndex) return null;
    return [
      'executed-in-order',
      `the store has entries up to ${state.submittedIndex}, but the batches account for only ${index}`,
    ];
  }

  private checkSubmitted(
    node: NodeId,
    state: PbftState,
    { prePrepare }: PreparedCertificate,
    firstIndex: number,
    entries: number,
  ): InvariantFinding | null {
    const { view, sequence, digest } = prePrepare.body;
    const record = this.recordOf(sequence);
    const known = record.executed;
    record.executed ??= { digest, firstIndex, entries };
    const isSame =
      known === null ||
      (known.digest === digest && known.firstIndex === firstIndex && known.entries === entries);
    if (!isSame)
      return [
        'agreement',
        `${sequence} is executed as ${abbreviateDigest(known.digest)} from entry ${known.firstIndex} on, and as ${abbreviateDigest(digest)} from ${firstIndex} on`,
      ];
    const commits = Object.entries(state.slots[sequence]?.commits ?? {}).filter(
      ([replica, commit]) =>
        this.group.replicas.includes(replica) && commit.view === view && commit.digest === digest,
    );
    const holders = record.prepared.get(view)?.holders;
    const unfounded = commits.find(([replica]) => this.nodes.has(replica) && holders?.has(replica) !== true);
    if (unfounded !== undefined || commits.length < this.group.quorum || view !== state.view) {
      const who = commits.map(([replica]) => replica).join(', ');
      return [
        'commit-needs-quorum',
        `${node} executes ${sequence} of view ${view} with commits from (${who}) and certificates at (${[...(holders ?? [])].join(', ')})`,
      ];
    }
    return this.commit(sequence, view, digest);
  }

  private key(what: 'accepted' | 'prepared', sequence: SequenceNumber): string {
    return `${what}/${sequence % this.window}`;
  }
}

function conflictingPrepared(
  view: Epoch,
  sequence: SequenceNumber,
  one: Digest,
  other: Digest,
): InvariantFinding {
  return [
    'one-prepared',
    `${abbreviateDigest(one)} and ${abbreviateDigest(other)} prepared at ${sequence} in view ${view}`,
  ];
}
