import { signal } from '@preact/signals';
import type { NodeId, ProtocolKind } from '@quorate/protocols/core';
import { maxBreakpoints, type RequestResult } from '@quorate/runtime';
import { type Fault, type FaultWithId, getSupportedStrategies } from '@quorate/runtime/faults';
import type { SimulationAction } from '@quorate/simulator';
import { createNotPlayerError, QuorateError, toResultBytesOrError } from '../../api/error.js';
import {
  type EncodedRequest,
  encodeBroadcast,
  encodeProposal,
  encodeSubmission,
  NodeClient,
  type RequestTarget,
} from '../../api/node-client.js';
import { hasSituation, loadSituation } from '../../api/situation.js';
import type { BreakpointsApi, ByzantineApi, ClientApi, FaultsApi } from '../../api/types.js';
import {
  checkFaultCount,
  isByzantineFault,
  listBreakpointNodes,
  listFaultNodes,
  parseBreakpoint,
  parseByzantineFaultOrThrow,
  parseDeal,
  parseFaultOrThrow,
  parseFaultReplacement,
  parseManualChoice,
  parseManualPlay,
  parseSpeed,
  validateStepInput,
  validateVoters,
} from '../../api/validation.js';
import type { ClusterControl } from '../cluster.js';
import type { Simulation } from './simulation.js';

/**
 * Returns the control of a simulated cluster. Each call is validated and becomes a `SimulationAction`, which
 * takes effect before the call returns. Only requests, such as `submit`, need virtual time to pass.
 */
export function createControl(simulation: Simulation): ClusterControl {
  const perform = async (action: SimulationAction, run?: string): Promise<void> => {
    simulation.requireActive(run);
    if ('node' in action) simulation.requireNode(action.node);
    simulation.perform(action);
  };
  const byzantine = createByzantineApi(simulation);
  return {
    ...createRequestMethods(simulation),
    ...createMembershipMethods(simulation),
    isAllowed: signal(true),
    setOwnNode: (node) => simulation.setOwnNode(node),
    faults: createFaultsApi(simulation, byzantine),
    breakpoints: createBreakpointsApi(simulation),
    byzantine,
    start: async (given) =>
      hasSituation(given)
        ? simulation.startSituation(await loadSituation(given))
        : simulation.start(given ?? {}),
    startSituation: async (situation) => void simulation.startSituation(situation),
    stop: (run) => perform({ type: 'stop' }, run),
    crash: (node = simulation.self) => perform({ type: 'crash', node }),
    restart: (node = simulation.self, options) =>
      perform({ type: options?.emptyDisk === true ? 'restartWithEmptyDisk' : 'restart', node }),
    reveal: (node, run) => perform({ type: 'reveal', node }, run),
    clearFaults: (run) => perform({ type: 'clearFaults' }, run),
    pause: (run) => perform({ type: 'pause' }, run),
    resume: (run) => perform({ type: 'resume' }, run),
    step: async (next, run) => {
      const step = validateStepInput(next);
      if ('until' in step) return perform({ type: 'runUntil', event: step.until }, run);
      return perform({ type: 'step', ...step, messageKind: 'kind' in next ? next.kind : undefined }, run);
    },
    speed: {
      set: async (given) => {
        simulation.speed = parseSpeed(given);
        if (simulation.active !== null) simulation.perform({ type: 'setSpeed', speed: simulation.speed });
      },
    },
  };
}

function createRequestMethods(
  simulation: Simulation,
): Pick<ClusterControl, 'submit' | 'broadcast' | 'propose' | 'clientOf'> {
  const clients = new Map<NodeId, ClientApi>();
  const send = async (node: NodeId, encode: (kind: ProtocolKind) => EncodedRequest, run?: string) => {
    const target = getTarget(simulation, simulation.requireNode(node), run);
    throwIfFailed(await target.send(encode(target.protocolKind)));
  };
  return {
    submit: (node, command, run) => send(node, (kind) => encodeSubmission(kind, command), run),
    broadcast: (node, value, run) => send(node, (kind) => encodeBroadcast(kind, node, value), run),
    propose: (node, value, run) => send(node, (kind) => encodeProposal(kind, value), run),
    clientOf: (node) => {
      if (!simulation.identities.some(({ id }) => id === node)) return null;
      const client = clients.get(node) ?? createClient(simulation, node);
      clients.set(node, client);
      return client;
    },
  };
}

function createClient(simulation: Simulation, node: NodeId): ClientApi {
  return Object.assign(new NodeClient(() => getTarget(simulation, node)), {
    status: () => simulation.status(),
  });
}

function getTarget(simulation: Simulation, node: NodeId, runId?: string): RequestTarget {
  const { cluster } = simulation.requireActive(runId);
  const isUp = (): boolean => cluster.node(node).up;
  if (!isUp())
    throw new QuorateError('crashed', 'This node has crashed. Restart it first: quorate.restart().');
  return {
    node,
    run: cluster.options.run,
    protocolKind: cluster.options.protocol.kind,
    wallMs: () => simulation.nowMs,
    send: async ({ kind, operation }) => {
      const result = await simulation.request({ type: kind, node, operation });
      return result.ok || isUp() ? result : 'crashed';
    },
  };
}

function createMembershipMethods(
  simulation: Simulation,
): Pick<ClusterControl, 'reconfigure' | 'transferLeadership'> {
  /** Returns the node that sends an administrator's request: the first one that is running. */
  const findRequester = (run?: string): NodeId =>
    simulation.requireActive(run).cluster.nodes.find(({ up }) => up)?.id ?? simulation.self;
  return {
    reconfigure: async (given, run) => {
      const { nodes, protocol } = simulation.requireActive(run).cluster.options;
      // Two voters tolerate no crash, but are a valid step between one and three.
      const voters = validateVoters(given, { known: nodes, present: [] }, 1, protocol.voters.max);
      throwIfFailed(await simulation.request({ type: 'reconfigure', node: findRequester(run), voters }));
    },
    transferLeadership: async (to, run) => {
      const node = findRequester(run);
      throwIfFailed(
        await simulation.request({ type: 'transferLeadership', node, to: simulation.requireNode(to) }),
      );
    },
  };
}

function createFaultsApi(simulation: Simulation, byzantine: ByzantineApi): FaultsApi {
  const inject = (
    type: 'addFaults' | 'setFaults',
    given: readonly Fault[],
    run?: string,
    replaced: readonly string[] = [],
  ) => {
    const { cluster } = simulation.requireActive(run);
    const ids = cluster.faults.map(({ id }) => id).filter((id) => replaced.includes(id));
    checkFaultCount(given.length + (type === 'addFaults' ? cluster.faults.length - ids.length : 0));
    for (const node of given.flatMap(listFaultNodes)) simulation.requireNode(node);
    const faults = given.map(
      (fault, i): FaultWithId => ({ id: `${simulation.createId('fault')}-${i}`, fault }),
    );
    if (ids.length > 0) simulation.perform({ type: 'removeFaults', ids });
    if (faults.length > 0 || type === 'setFaults') simulation.perform({ type, faults });
    return faults.map(({ id }) => id);
  };
  const add: FaultsApi['add'] = async (fault, run) => {
    if (!isByzantineFault(fault)) return inject('addFaults', [parseFaultOrThrow(fault)], run).join();
    await byzantine.add(fault.node, fault.strategy, { plan: fault.plan, run });
    return fault.node;
  };
  return {
    add,
    set: async (given, run) => {
      if (!Array.isArray(given)) throw new QuorateError('bad-fault', 'Pass a list of faults.');
      const links = given.filter((fault) => !isByzantineFault(fault)).map(parseFaultOrThrow);
      const ids = links.length > 0 || given.length === 0 ? inject('setFaults', links, run) : [];
      return [...ids, ...(await Promise.all(given.filter(isByzantineFault).map((fault) => add(fault, run))))];
    },
    remove: async (id) => {
      if (!simulation.requireActive().cluster.faults.some((fault) => fault.id === id))
        throw new QuorateError('bad-fault', `There is no fault ${id}.`);
      simulation.perform({ type: 'removeFaults', ids: [id] });
    },
    replace: async (ids, given, run) => inject('addFaults', parseFaultReplacement(ids, given), run, ids),
    clear: async (run) => void inject('setFaults', [], run),
  };
}

function createBreakpointsApi(simulation: Simulation): BreakpointsApi {
  const list: BreakpointsApi['list'] = (run) => simulation.requireActive(run).cluster.breakpoints;
  return {
    list,
    add: async (given, run) => {
      const breakpoint = parseBreakpoint(given);
      for (const node of listBreakpointNodes(breakpoint)) simulation.requireNode(node);
      if (list(run).length >= maxBreakpoints)
        throw new QuorateError(
          'bad-breakpoint',
          `A run has at most ${maxBreakpoints} breakpoints. Remove some.`,
        );
      const id = simulation.createId('breakpoint');
      simulation.perform({ type: 'addBreakpoint', id, breakpoint });
      return id;
    },
    remove: async (id) => {
      if (simulation.active?.cluster.breakpoints.some((each) => each.id === id) === true)
        simulation.perform({ type: 'removeBreakpoints', ids: [id] });
    },
    clear: async (run) =>
      simulation.perform({ type: 'removeBreakpoints', ids: list(run).map(({ id }) => id) }),
  };
}

function createByzantineApi(simulation: Simulation): ByzantineApi {
  return {
    add: async (given, name, options = {}) => {
      const fault = { kind: 'byzantine', node: given, strategy: name, plan: options.plan };
      const { node, strategy, plan } = parseByzantineFaultOrThrow(fault);
      const { cluster } = simulation.requireActive(options.run);
      if (!cluster.isServer(simulation.requireNode(node)))
        throw new QuorateError(
          'unknown-node',
          `${node} has no server in that run, so it cannot be Byzantine.`,
        );
      const { protocol } = cluster.options;
      const known = getSupportedStrategies(protocol);
      if (!known.includes(strategy))
        throw new QuorateError(
          'bad-fault',
          `${protocol.name} does not support the strategy ${strategy}: use ${known.join(', ')}.`,
        );
      simulation.perform({ type: 'addByzantine', node, strategy, plan });
    },
    play: async (node, play, run) => {
      const { protocol, voters } = simulation.requireActive(run).cluster.options;
      simulation.perform({ type: 'play', node, play: parseManualPlay(protocol.name, voters, node, play) });
    },
    deal: async (players, slot, run) => {
      const { protocol, voters } = simulation.requireActive(run).cluster.options;
      simulation.perform({
        type: 'dealRoles',
        players,
        slot: parseDeal(protocol.name, voters, players, slot),
      });
    },
    choose: async (node, given, run) => {
      const { cluster } = simulation.requireActive(run);
      const choice = parseManualChoice(cluster.options.voters, given);
      if (cluster.byzantineNodes.get(node)?.play === undefined) throw createNotPlayerError(node);
      simulation.perform({ type: 'choose', node, choice });
    },
    remove: async (node, strategy, run) => {
      simulation.requireActive(run);
      simulation.perform({ type: 'removeByzantine', node: simulation.requireNode(node), strategy });
    },
  };
}

function throwIfFailed(answer: RequestResult | 'crashed'): void {
  const result = toResultBytesOrError(answer);
  if (result instanceof QuorateError) throw result;
}
