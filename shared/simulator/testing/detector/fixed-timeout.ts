import {
  emptyLogObservation,
  type NodeId,
  type Process,
  type ProcessEvent,
  unreachable,
} from '@quorate/protocols/core';
import type { DetectorMessage } from '@quorate/protocols/detector';

/**
 * Options of the textbook failure detector used as a baseline, which suspects a node after a fixed time
 * without messages.
 */
export type FixedTimeoutOptions = { readonly heartbeatMs: number; readonly timeoutMs: number };

type State = {
  readonly options: FixedTimeoutOptions;
  readonly others: readonly NodeId[];
  readonly lastMessageAtMs: { [node: NodeId]: number };
  readonly suspected: { [node: NodeId]: boolean };
};
type Effects = ReturnType<Process<State, DetectorMessage, FixedTimeoutOptions>['step']>;

const gossipFields = { incarnation: 1, suspectedIncarnation: null, updates: [] };

export const fixedTimeoutDetector: Process<State, DetectorMessage, FixedTimeoutOptions> = {
  create: ({ self, voters, options }) => ({
    options,
    others: voters.filter((node) => node !== self),
    lastMessageAtMs: {},
    suspected: {},
  }),
  step,
  observe: () => ({ ...emptyLogObservation, role: 'member', detail: {} }),
};

function step(state: State, event: ProcessEvent<DetectorMessage>): Effects {
  const { others, lastMessageAtMs } = state;
  switch (event.type) {
    case 'start':
      for (const node of others) lastMessageAtMs[node] = event.now;
      return [...others.flatMap((node) => restartTimer(state, node)), ...pings(state)];
    case 'deliver':
      lastMessageAtMs[event.from] = event.now;
      return [
        ...restartTimer(state, event.from),
        ...setSuspected(state, event.from, false),
        ...answer(event.from, event.message),
      ];
    case 'timeout':
      return event.timer === 'heartbeat' ? pings(state) : setSuspected(state, event.timer, true);
    case 'peerDown':
      return others.includes(event.peer) ? setSuspected(state, event.peer, true) : [];
    default:
      return [];
  }
}

/** Restarts a node's timeout. Each timer is named after its node. */
function restartTimer({ options }: State, node: NodeId): Effects {
  return [{ type: 'setTimer', timer: node, afterMs: options.timeoutMs }];
}

function setSuspected(state: State, node: NodeId, isSuspected: boolean): Effects {
  if ((state.suspected[node] ?? false) === isSuspected) return [];
  state.suspected[node] = isSuspected;
  return [{ type: 'indicate', output: { type: isSuspected ? 'suspect' : 'trust', node } }];
}

function pings({ others, options }: State): Effects {
  const message: DetectorMessage = { type: 'ping', sequence: 1, onBehalfOf: null, ...gossipFields };
  return [
    ...others.map((to) => ({ type: 'send', to, message }) as const),
    { type: 'setTimer', timer: 'heartbeat', afterMs: options.heartbeatMs },
  ];
}

function answer(to: NodeId, message: DetectorMessage): Effects {
  switch (message.type) {
    case 'ping':
      return [{ type: 'send', to, message: { type: 'ack', sequence: 1, onBehalfOf: null, ...gossipFields } }];
    case 'ack':
    case 'pingReq':
    case 'pingReqResponse':
      return [];
    default:
      return unreachable(message);
  }
}
