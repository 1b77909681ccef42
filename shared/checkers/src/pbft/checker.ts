import {
  byzantineFaultsTolerated,
  byzantineQuorumSize,
  type Effect,
  type Invariant,
  type InvariantChecker,
  type NodeId,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import type {
  CheckpointStateMetadata,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  SignedPrePrepare,
  StableCheckpoint,
} from '@quorate/protocols/pbft/messages.js';
import type { PbftOptions } from '@quorate/protocols/pbft/options.js';
import type { NewViewRecord, PbftState } from '@quorate/protocols/pbft/state.js';
import { getDurableValueAfterWrite, recordCompletedWrites, recordStartedWrites } from '../core/index.js';
import {
  checkCertificate,
  checkCheckpointProof,
  checkNewView,
  type InvariantCheckerReplicaGroup,
} from './certificates.js';
import { pbftInvariants } from './invariants.js';
import {
  abbreviateDigest,
  checkAcceptanceSent,
  checkCommitSent,
  checkLogEntriesAreConsecutive,
  checkNewViewProposals,
  checkNoConflictingAccept,
  checkViewAndWatermarks,
  checkViewChangeSent,
  createReplicaHistory,
  getAcceptedDigestKey,
  getDurableLearnedProposal,
  getSnapshotMetadata,
  type InvariantFinding,
  type ReplicaHistory,
  recordReplicaProgress,
  resetHistoryAfterRestart,
  resetHistoryToSnapshot,
} from './replica.js';
import { SequenceRecords } from './sequences.js';

type Send = Extract<Effect<PbftMessage>, { type: 'send' }>;

/**
 * Checks PBFT's invariants after every step of a correct replica, and ignores Byzantine replicas. The cost of
 * a check is proportional to what the step changed.
 */
export class PbftInvariantChecker implements InvariantChecker<PbftState, PbftMessage> {
  readonly invariants: readonly Invariant[] = pbftInvariants;
  private readonly group: InvariantCheckerReplicaGroup;
  private readonly options: PbftOptions;
  private readonly nodes = new Map<NodeId, ReplicaHistory>();
  private readonly sequences = new SequenceRecords();
  private readonly byzantineNodes = new Set<NodeId>();

  constructor(voters: readonly NodeId[], options: PbftOptions) {
    this.group = { replicas: voters, quorum: options.quorumSize || byzantineQuorumSize(voters.length) };
    this.options = options;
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
    memory.evidence.record(event);
    let found: InvariantFinding | null = null;
    for (const { key, value } of durable) found ??= this.checkDurable(node, memory, key, value);
    found ??= checkViewAndWatermarks(this.options, memory, state);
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

  /** A replica that has lost its disk is one of the f faulty ones. */
  afterDiskLoss(node: NodeId): void {
    this.markByzantine(node);
  }

  markByzantine(node: NodeId): void {
    this.byzantineNodes.add(node);
    this.nodes.delete(node);
    this.sequences.removeHolder(node);
  }

  /** Checks that every remaining replica has caught up to the highest stable checkpoint (section 4.3). */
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
    return this.sequences.recordPrepared(
      node,
      (value as PreparedCertificate).prePrepare.body,
      this.group.quorum,
    );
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
        return checkLogEntriesAreConsecutive(memory, effect.entries);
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
      case 'learned':
        return this.checkLearned(node, (value as { readonly proposal: ProposalBody }).proposal);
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
    if (sequence <= stable.sequence || sequence > stable.sequence + this.options.window) {
      return [
        'watermarks',
        `accepts ${sequence}, but the watermarks are ${stable.sequence} and ${stable.sequence + this.options.window}`,
      ];
    }
    return this.sequences.checkSurvives(node, body, digest);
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
    return this.sequences.checkOnePrepared(certificate.prePrepare.body);
  }

  private checkLearned(node: NodeId, proposal: ProposalBody): InvariantFinding | null {
    const { view, sequence, digest } = proposal;
    const prepared = this.sequences.recordOf(sequence).prepared.get(view);
    const ownVoter = prepared?.digest === digest && prepared.holders.has(node) ? node : null;
    if (this.memoryOf(node).evidence.proves(this.group, proposal, ownVoter)) return null;
    return [
      'learned-needs-proof',
      `treats ${abbreviateDigest(digest)} as committed at ${sequence} with too few COMMITs or reports`,
    ];
  }

  private checkNewView(node: NodeId, newViewRecord: NewViewRecord): InvariantFinding | null {
    const { view, prePrepares } = newViewRecord.newView.body;
    const reason = checkNewView(this.group, newViewRecord);
    if (reason !== null) return ['new-view-valid', `view ${view} is ${reason}`];
    for (const { body } of prePrepares) {
      const found = this.sequences.checkSurvives(node, body, body.digest);
      if (found !== null) return found;
    }
    return null;
  }

  private checkStable(stable: StableCheckpoint): InvariantFinding | null {
    const reason = checkCheckpointProof(this.group, stable);
    if (reason !== null) return ['stable-needs-quorum', `the checkpoint at ${stable.sequence} is ${reason}`];
    const known = this.sequences.recordOf(stable.sequence).checkpoint;
    if (known === null || known === stable.digest) return null;
    return [
      'equal-checkpoints',
      `${abbreviateDigest(stable.digest)} is stable at ${stable.sequence}, but a correct replica announced ${abbreviateDigest(known)}`,
    ];
  }

  private checkInstalled(meta: CheckpointStateMetadata, { installing }: PbftState): InvariantFinding | null {
    const checkpoint = installing?.checkpoint;
    const weak = byzantineFaultsTolerated(this.group.replicas.length) + 1;
    const reason =
      checkpoint === undefined ? 'without a proof' : checkCheckpointProof(this.group, checkpoint, weak);
    if (reason !== null)
      return ['stable-needs-quorum', `installs the state at ${meta.sequence}, which is ${reason}`];
    const known = this.sequences.findCheckpointDigest(meta.sequence);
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
          ? checkAcceptanceSent(this.options, memory, state, message.prePrepare.body, after)
          : null;
      case 'prepare':
        return checkAcceptanceSent(this.options, memory, state, message.prepare.body, after);
      case 'commit':
        return checkCommitSent(this.options, memory, state, message, after);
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

  private checkCheckpointSent(
    node: NodeId,
    { mirror }: ReplicaHistory,
    checkpoints: Extract<PbftMessage, { type: 'checkpoint' }>['checkpoints'],
  ): InvariantFinding | null {
    for (const { body } of checkpoints) {
      if ((getSnapshotMetadata(mirror)?.sequence ?? 0) < body.sequence) {
        return ['durable-before-send', `announces a checkpoint at ${body.sequence} before persisting it`];
      }
      const found = this.sequences.recordCheckpoint(node, body);
      if (found !== null) return found;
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
      const proposal = state.slots[sequence]?.executedProposal ?? null;
      if (given === undefined || proposal === null) return ['executed-in-order', `${sequence} is skipped`];
      const found =
        this.checkAgreement(proposal, index + 1, given.entries) ??
        this.checkCommitted(node, memory, state, proposal);
      if (found !== null) return found;
      index += given.entries;
    }
    if (index === state.submittedIndex) return null;
    return [
      'executed-in-order',
      `the store has entries up to ${state.submittedIndex}, but the batches account for only ${index}`,
    ];
  }

  private checkAgreement(
    { sequence, digest }: ProposalBody,
    firstIndex: number,
    entries: number,
  ): InvariantFinding | null {
    const record = this.sequences.recordOf(sequence);
    const known = record.executed;
    record.executed ??= { digest, firstIndex, entries };
    const isSame =
      known === null ||
      (known.digest === digest && known.firstIndex === firstIndex && known.entries === entries);
    if (isSame) return null;
    return [
      'agreement',
      `${sequence} is executed as ${abbreviateDigest(known.digest)} from entry ${known.firstIndex} on, and as ${abbreviateDigest(digest)} from ${firstIndex} on`,
    ];
  }

  /** Checks that a batch that a replica executes has committed, either locally or as a learned batch. */
  private checkCommitted(
    node: NodeId,
    memory: ReplicaHistory,
    state: PbftState,
    proposal: ProposalBody,
  ): InvariantFinding | null {
    const { view, sequence, digest } = proposal;
    // `checkLearned` checked the proof when the batch was written.
    if (getDurableLearnedProposal(this.options, memory, sequence)?.digest === digest) return null;
    if (state.slots[sequence]?.prepared?.prePrepare.body !== proposal)
      return [
        'learned-needs-proof',
        `executes ${sequence} without a certificate before persisting the batch`,
      ];
    const record = this.sequences.recordOf(sequence);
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
    return this.sequences.commit(sequence, view, digest);
  }
}
