import { CounterSchema, quotaKinds } from '@quorate/protocols/core';
import { submissionSchema } from '@quorate/protocols/custom';
import { messageStepKinds } from '@quorate/runtime';
import { byzantineSpecSchema, contestedSlotSchema } from '@quorate/runtime/faults';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import {
  type DocumentChange,
  DocumentChangeSchema,
  isControl,
  PollAnswerSchema,
  RunIdSchema,
  ServerIdListSchema,
  SignedDocumentSchema,
  SpareSlotSchema,
} from '../../state/index.js';

/* The wire format of remote commands. Their permissions and execution are in ../remote-commands. */

/** The annotation keeps the type of a control message within the compiler's depth limit. */
const ChangeSchema: v.GenericSchema<unknown, DocumentChange> = DocumentChangeSchema;
const StepNameSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
/** A single step at a paused node: handle a waiting message, or fire a timer. */
const NodeStepSchema = v.variant('kind', [
  v.object({ kind: v.picklist(messageStepKinds), message: v.pipe(v.string(), v.maxLength(128)) }),
  v.object({ kind: v.literal('fire'), instance: StepNameSchema, timer: StepNameSchema }),
]);

/** An encoded command for the replicated store, limited to 64 KiB. */
const OperationSchema = v.pipe(v.instance(Uint8Array), v.maxLength(64 * 1024));
/**
 * Asks a node to submit a request to its cluster on behalf of the sending tab. It is used when the sender is
 * outside that cluster, or wants the request to come from that particular node.
 */
const ClusterRequestSchema = v.object({
  kind: v.literal('control'),
  run: RunIdSchema,
  action: v.variant('kind', [
    v.object({
      kind: v.literal('reconfigure'),
      voters: ServerIdListSchema,
      epoch: v.exactOptional(CounterSchema),
    }),
    v.object({ kind: v.literal('transferLeadership'), to: NodeIdSchema }),
    v.object({ kind: v.picklist(['propose', 'read']), operation: OperationSchema }),
  ]),
});

const { plan, colluders: members } = byzantineSpecSchema.entries;

/**
 * Commands that set, clear or publicly announce (`reveal`) a node's Byzantine behaviour. If `amends` is set,
 * the node rejects the command unless its current behaviour was set by the same sender.
 */
const ByzantineCommandSchema = v.variant('kind', [
  v.object({
    kind: v.literal('setByzantine'),
    run: RunIdSchema,
    spec: v.nullable(byzantineSpecSchema),
    amends: v.boolean(),
  }),
  /** Deals a replica its role. `players` lists those who play by hand if it is one of them, and is empty otherwise. */
  v.object({ kind: v.literal('role'), run: RunIdSchema, slot: contestedSlotSchema, players: members }),
  v.object({ kind: v.literal('reveal'), run: RunIdSchema }),
  /**
   * Notifies the host that a Byzantine server wants to collude with the servers that have the same `plan`
   * number. A null `plan` ends its collusion. `members` lists the colluders that the sender already knows.
   */
  v.object({ kind: v.literal('collude'), run: RunIdSchema, plan: v.nullable(plan), members }),
  /**
   * Sent by the host's `CollusionRegistry` to a colluding server: the sorted list of all servers that have
   * the same `plan` number.
   */
  v.object({ kind: v.literal('colluders'), run: RunIdSchema, plan, members }),
]);
export type ByzantineCommand = v.InferOutput<typeof ByzantineCommandSchema>;

/** Asks a member to run spare nodes, or a teacher to record the sender's. The spare signs `encodeSpareConsent`. */
const SpareCommandSchema = v.variant('type', [
  v.object({ type: v.literal('runSpares'), lastSlot: SpareSlotSchema }),
  v.object({
    type: v.literal('addSpare'),
    slot: SpareSlotSchema,
    ...v.pick(SignedDocumentSchema, ['key', 'signature']).entries,
  }),
]);
export type SpareCommand = v.InferOutput<typeof SpareCommandSchema>;

/**
 * A request from one tab to another. It asks the receiver to act on its node, to sign a change to the room
 * document, or to record a poll answer, an offer of code or an exceeded quota.
 */
export const RemoteCommandSchema = v.variant('type', [
  v.object({
    type: v.literal('node'),
    action: v.union([
      v.picklist(['crash', 'restart', 'restartWithEmptyDisk']),
      /** Does nothing. The reply shows that the node has applied the sender's version of the document and, if paused, has finished its writes. */
      v.object({ kind: v.literal('sync') }),
      NodeStepSchema,
      ClusterRequestSchema,
      ByzantineCommandSchema,
    ]),
  }),
  v.object({
    type: v.literal('change'),
    change: ChangeSchema,
    /** The state that the sender made a control against. See `getPrecondition`. */
    precondition: v.exactOptional(v.pipe(v.string(), v.maxLength(256))),
  }),
  SpareCommandSchema,
  v.object({ type: v.literal('answer'), answer: PollAnswerSchema }),
  v.object({ type: v.literal('offer'), submission: submissionSchema }),
  v.object({
    type: v.literal('overrun'),
    overrun: v.object({ member: NodeIdSchema, quota: v.picklist(quotaKinds), isCertain: v.boolean() }),
  }),
]);
export type RemoteCommand = v.InferOutput<typeof RemoteCommandSchema>;
export type NodeAction = Extract<RemoteCommand, { type: 'node' }>['action'];

/** Returns true for commands about Byzantine behaviour, which are secret and sent to one tab only. */
export function isByzantineCommand(action: NodeAction): action is ByzantineCommand {
  return (
    typeof action === 'object' &&
    ['setByzantine', 'role', 'reveal', 'collude', 'colluders'].includes(action.kind)
  );
}

/**
 * Returns true if a command's duration depends on the cluster's speed, so that it can take arbitrarily long
 * in slow motion.
 */
export function runsInClusterTime(command: RemoteCommand): boolean {
  return command.type === 'node' && typeof command.action === 'object' && command.action.kind === 'control';
}

/** Returns whether a command must take effect promptly or never, as the press of a button must. */
export function hasDeadline(command: RemoteCommand): boolean {
  if (command.type === 'change') return isControl(command.change);
  if (command.type !== 'node') return false;
  return typeof command.action === 'string' || command.action.kind === 'setByzantine';
}

/**
 * Returns whether a command may be forwarded through other tabs instead of over a direct link. That is
 * allowed for the commands that every student sends to the same tab, which cannot link to all of them.
 */
export function canUseTunnel(command: RemoteCommand): boolean {
  if (command.type === 'change') return ['breakpointHit', 'join', 'claimSeat'].includes(command.change.kind);
  return ['answer', 'offer', 'overrun'].includes(command.type);
}
