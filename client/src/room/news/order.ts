import { liarSpecSchema } from '@quorate/shared/faults';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { ChangeSchema } from '../document/changes.js';
import { ServersSchema } from '../document/document.js';
import { AnswerSchema } from '../document/question.js';
import { RunIdSchema } from '../document/run-id.js';

/* Orders of one tab to another, as they travel. Who may ask what, and how it is done, stands in ../orders. */

const StepNameSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
/** One thing that can happen at a paused node. */
const LabStepSchema = v.variant('kind', [
  v.object({ kind: v.picklist(['deliver', 'lose']), message: v.pipe(v.string(), v.maxLength(128)) }),
  v.object({ kind: v.literal('fire'), instance: StepNameSchema, timer: StepNameSchema }),
]);

/** A command, as it travels to the cluster: no tab may submit a larger one. */
const OperationSchema = v.pipe(v.instance(Uint8Array), v.maxLength(64 * 1024));
/** A request that a node makes to its cluster in the place of somebody who drives the lab: who may take no part in it, or wants it made there. */
const ClusterRequestSchema = v.object({
  kind: v.literal('control'),
  run: RunIdSchema,
  action: v.variant('kind', [
    v.object({ kind: v.literal('reconfigure'), voters: ServersSchema }),
    v.object({ kind: v.literal('transferLeadership'), to: NodeIdSchema }),
    v.object({ kind: v.picklist(['propose', 'read']), operation: OperationSchema }),
  ]),
});

const { plan, club: members } = liarSpecSchema.entries;

/**
 * How a node is to lie in a run, or that it is to tell the truth again; and that everybody is to know how it lies. An order that `amends`
 * what the same tab has told the node before counts only while nobody else has told it anything since.
 */
const LieOrderSchema = v.variant('kind', [
  v.object({
    kind: v.literal('lie'),
    run: RunIdSchema,
    spec: v.nullable(liarSpecSchema),
    amends: v.boolean(),
  }),
  v.object({ kind: v.literal('reveal'), run: RunIdSchema }),
  /** From a server to the collusion registry: its plan (null once it stops colluding) and the members that it knows. */
  v.object({ kind: v.literal('collude'), run: RunIdSchema, plan: v.nullable(plan), members }),
  /** From the registry to a colluder: all servers that collude under its plan, sorted. */
  v.object({ kind: v.literal('colluders'), run: RunIdSchema, plan, members }),
]);
export type LieOrder = v.InferOutput<typeof LieOrderSchema>;

/** Something that a tab does to its own node, a change of the room that the asking tab may not sign, or an answer to what that tab has asked. */
export const OrderSchema = v.variant('type', [
  v.object({
    type: v.literal('node'),
    action: v.union([v.picklist(['crash', 'restart']), LabStepSchema, ClusterRequestSchema, LieOrderSchema]),
  }),
  v.object({ type: v.literal('change'), change: ChangeSchema }),
  v.object({ type: v.literal('answer'), answer: AnswerSchema }),
]);
export type Order = v.InferOutput<typeof OrderSchema>;
export type OrderAction = Extract<Order, { type: 'node' }>['action'];

/** Whether an order is about lies, which are told to one tab alone. */
export function isLieOrder(action: OrderAction): action is LieOrder {
  return typeof action === 'object' && ['lie', 'reveal', 'collude', 'colluders'].includes(action.kind);
}

/** Whether an order is carried out in the lab's time, as slowly as its pace wants. */
export function takesItsTime(order: Order): boolean {
  return order.type === 'node' && typeof order.action === 'object' && order.action.kind === 'control';
}
