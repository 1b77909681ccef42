import { byzantineSpecSchema } from '@quorate/shared/faults';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { DocumentChangeSchema } from '../document/changes.js';
import { ServerIdListSchema } from '../document/document.js';
import { PollAnswerSchema } from '../document/poll.js';
import { RunIdSchema } from '../document/run-id.js';

/* The wire format of remote commands. Their permissions and execution are in ../remote-commands. */

const StepNameSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
/** A single step at a paused node: deliver a message, drop one, or fire a timer. */
const NodeStepSchema = v.variant('kind', [
  v.object({ kind: v.picklist(['deliver', 'lose']), message: v.pipe(v.string(), v.maxLength(128)) }),
  v.object({ kind: v.literal('fire'), instance: StepNameSchema, timer: StepNameSchema }),
]);

/** An encoded store command. No tab may submit a larger one. */
const OperationSchema = v.pipe(v.instance(Uint8Array), v.maxLength(64 * 1024));
/**
 * Asks a node to submit a request to its cluster on behalf of the sending tab. It is used when the sender is
 * outside that cluster, or wants the request to come from that particular node.
 */
const ClusterRequestSchema = v.object({
  kind: v.literal('control'),
  run: RunIdSchema,
  action: v.variant('kind', [
    v.object({ kind: v.literal('reconfigure'), voters: ServerIdListSchema }),
    v.object({ kind: v.literal('transferLeadership'), to: NodeIdSchema }),
    v.object({ kind: v.picklist(['propose', 'read']), operation: OperationSchema }),
  ]),
});

const { plan, colluders: members } = byzantineSpecSchema.entries;

/**
 * Commands that set, clear or publicly announce (`reveal`) a node's Byzantine behaviour in a run. A command
 * with `amends` set modifies the sender's previous one, and is accepted only if no other tab has sent one
 * since.
 */
const ByzantineCommandSchema = v.variant('kind', [
  v.object({
    kind: v.literal('setByzantine'),
    run: RunIdSchema,
    spec: v.nullable(byzantineSpecSchema),
    amends: v.boolean(),
  }),
  v.object({ kind: v.literal('reveal'), run: RunIdSchema }),
  /**
   * Registers a Byzantine server with the host's `CollusionRegistry`. Servers with the same `plan` number
   * collude, and null withdraws. `members` lists the colluders that the sender already knows.
   */
  v.object({ kind: v.literal('collude'), run: RunIdSchema, plan: v.nullable(plan), members }),
  /**
   * Sent by the host's `CollusionRegistry` to a colluding server: the sorted list of all servers that have
   * the same `plan` number.
   */
  v.object({ kind: v.literal('colluders'), run: RunIdSchema, plan, members }),
]);
export type ByzantineCommand = v.InferOutput<typeof ByzantineCommandSchema>;

/**
 * A request from one tab to another: an action on the receiver's node, a document change that the sender
 * cannot sign, or an answer to the receiver's poll.
 */
export const RemoteCommandSchema = v.variant('type', [
  v.object({
    type: v.literal('node'),
    action: v.union([
      v.picklist(['crash', 'restart']),
      NodeStepSchema,
      ClusterRequestSchema,
      ByzantineCommandSchema,
    ]),
  }),
  v.object({ type: v.literal('change'), change: DocumentChangeSchema }),
  v.object({ type: v.literal('answer'), answer: PollAnswerSchema }),
]);
export type RemoteCommand = v.InferOutput<typeof RemoteCommandSchema>;
export type NodeAction = Extract<RemoteCommand, { type: 'node' }>['action'];

/** Returns true for commands about Byzantine behaviour, which are secret and sent to one tab only. */
export function isByzantineCommand(action: NodeAction): action is ByzantineCommand {
  return (
    typeof action === 'object' && ['setByzantine', 'reveal', 'collude', 'colluders'].includes(action.kind)
  );
}

/** Returns true if a command executes in cluster time, so that it can take arbitrarily long at low speed. */
export function runsInClusterTime(command: RemoteCommand): boolean {
  return command.type === 'node' && typeof command.action === 'object' && command.action.kind === 'control';
}
