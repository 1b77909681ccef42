import { allowsReconfiguration, minClusterSpeed, unreachable } from '@quorate/protocols/core';
import {
  breakpointSchema,
  type ManualStepError,
  maxBreakpoints,
  messageStepKinds,
  pauseTriggers,
  type RequestResult,
} from '@quorate/runtime';
import {
  byzantineFaultSchema,
  contestedSlotSchema,
  faultSchema,
  manualChoiceSchema,
  manualPlaySchema,
  maxFaults,
} from '@quorate/runtime/faults';
import * as v from 'valibot';
import type { InteractiveCluster } from './interactive-cluster.js';

const name = v.pipe(v.string(), v.maxLength(128));
const listOf = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const { node, strategy, plan } = byzantineFaultSchema.entries;

/** Schema of a `SimulationAction`, for actions that come from a URL. */
export const simulationActionSchema = v.variant('type', [
  v.object({
    type: v.picklist(['propose', 'read']),
    node,
    operation: v.custom<Uint8Array>((given) => given instanceof Uint8Array),
  }),
  v.object({ type: v.literal('reconfigure'), node, voters: listOf(node) }),
  v.object({ type: v.literal('transferLeadership'), node, to: node }),
  v.object({ type: v.picklist(['crash', 'restart', 'restartWithEmptyDisk', 'reveal']), node }),
  v.object({
    type: v.picklist(['addFaults', 'setFaults']),
    faults: listOf(v.object({ id: name, fault: faultSchema })),
  }),
  v.object({ type: v.literal('addBreakpoint'), id: name, breakpoint: breakpointSchema }),
  v.object({ type: v.picklist(['removeFaults', 'removeBreakpoints']), ids: listOf(name) }),
  v.object({ type: v.literal('addByzantine'), node, strategy, plan }),
  v.object({ type: v.literal('play'), node, play: manualPlaySchema }),
  v.object({ type: v.literal('dealRoles'), players: listOf(node), slot: contestedSlotSchema }),
  v.object({ type: v.literal('choose'), node, choice: manualChoiceSchema }),
  /** Removes one Byzantine strategy from a node, or all of them if `strategy` is omitted. */
  v.object({ type: v.literal('removeByzantine'), node, strategy: v.optional(strategy) }),
  v.object({
    type: v.literal('step'),
    node,
    step: v.variant('kind', [
      v.object({ kind: v.picklist(messageStepKinds), message: name }),
      v.object({ kind: v.literal('fire'), instance: name, timer: name }),
    ]),
    /** The type of the message, for describing the step. */
    messageKind: v.optional(name),
    /** True if the step fails rather than let its message overtake an earlier one. */
    keepsOrder: v.optional(v.boolean()),
  }),
  v.object({ type: v.literal('runUntil'), event: v.picklist(pauseTriggers) }),
  v.object({
    type: v.literal('setSpeed'),
    speed: v.pipe(v.number(), v.minValue(minClusterSpeed), v.maxValue(1)),
  }),

  v.object({ type: v.picklist(['pause', 'resume', 'clearFaults', 'stop']) }),
]);

/** Something that a user does to a simulated cluster, as plain data. */
export type SimulationAction = Readonly<v.InferOutput<typeof simulationActionSchema>>;

/**
 * Returns whether an action is one that users would not think of undoing: it pauses or resumes the cluster,
 * changes its speed or breakpoints, or reveals a Byzantine node.
 */
export function isPassiveAction(action: SimulationAction): boolean {
  return ['pause', 'resume', 'runUntil', 'setSpeed', 'addBreakpoint', 'removeBreakpoints', 'reveal'].includes(
    action.type,
  );
}

/**
 * Applies an action to a cluster. A request, such as a `propose` or a `reconfigure`, calls `onResult` once.
 * Returns the reason why a `step` is impossible, and null otherwise. Throws a `RangeError`, without changing
 * the cluster, for an unknown node, an invalid speed, an unsupported Byzantine strategy, or too many faults or
 * breakpoints.
 */
export function applyAction(
  cluster: InteractiveCluster,
  action: SimulationAction,
  onResult: (result: RequestResult) => void,
): ManualStepError | null {
  if (action.type !== 'step') {
    change(cluster, action, onResult);
    return null;
  }
  const { runtime, run } = cluster.node(action.node);
  const { step, keepsOrder = false } = action;
  const isTaken = step.kind !== 'fire' && step.kind !== 'delay';
  if (keepsOrder && isTaken && run?.waitingMessages().includes(step.message) === false) return 'not-first';
  return runtime === null ? 'not-pending' : runtime.step(cluster.options.run, step);
}

function change(
  cluster: InteractiveCluster,
  action: Exclude<SimulationAction, { type: 'step' }>,
  onResult: (result: RequestResult) => void,
): void {
  const { run, protocol } = cluster.options;
  switch (action.type) {
    case 'propose':
    case 'read':
      return cluster.node(action.node).request(action.type, action.operation, run, onResult);
    case 'reconfigure': {
      const [requester, voters] = [cluster.node(action.node), action.voters.map((id) => cluster.node(id))];
      if (allowsReconfiguration(protocol, cluster.options.protocolOptions))
        for (const { id } of voters) cluster.addServer(id);
      return requester.control({ kind: action.type, voters: action.voters }, run, onResult);
    }
    case 'transferLeadership':
      return cluster.node(action.node).control({ kind: action.type, to: action.to }, run, onResult);
    case 'crash':
      if (cluster.node(action.node).up) cluster.crash(cluster.node(action.node));
      return;
    case 'restart':
      return cluster.node(action.node).start();
    case 'restartWithEmptyDisk':
      return cluster.restartWithEmptyDisk(cluster.node(action.node));
    case 'addFaults':
      return cluster.setFaults(requireAtMost(maxFaults, [...cluster.faults, ...action.faults]));
    case 'setFaults':
      return cluster.setFaults(requireAtMost(maxFaults, action.faults));
    case 'removeFaults':
      return cluster.setFaults(cluster.faults.filter(({ id }) => !action.ids.includes(id)));
    case 'clearFaults':
      return cluster.clearFaults();
    case 'addBreakpoint':
      return cluster.setBreakpoints(requireAtMost(maxBreakpoints, [...cluster.breakpoints, action]));
    case 'removeBreakpoints':
      return cluster.setBreakpoints(cluster.breakpoints.filter(({ id }) => !action.ids.includes(id)));
    case 'addByzantine':
      return cluster.addStrategy(cluster.node(action.node).id, action.strategy, action.plan);
    case 'play':
      for (const { to } of action.play.choices) cluster.node(to);
      return cluster.play(cluster.node(action.node).id, action.play);
    case 'dealRoles':
      return cluster.dealRoles(
        action.players.map((id) => cluster.node(id).id),
        action.slot,
      );
    case 'choose':
      return cluster.choose(action.node, { ...action.choice, to: cluster.node(action.choice.to).id });
    case 'removeByzantine':
      return cluster.endBehaviours(
        (each) => each.node === action.node && each.strategy === (action.strategy ?? each.strategy),
      );
    case 'reveal':
      return cluster.reveal(action.node);
    case 'runUntil':
      return cluster.runUntilEvent(action.event);
    case 'setSpeed':
      return cluster.setPlayback(action.speed, cluster.isPaused);
    case 'pause':
      return cluster.setPaused(true);
    case 'resume':
      return cluster.setPaused(false);
    case 'stop':
      return cluster.stop();
    default:
      return unreachable(action);
  }
}

/** Returns the list, or throws a `RangeError` if it is too long. Actions from a URL bypass the API's limits. */
function requireAtMost<Item>(limit: number, items: readonly Item[]): readonly Item[] {
  if (items.length > limit) throw new RangeError(`expected at most ${limit} items, got ${items.length}`);
  return items;
}
