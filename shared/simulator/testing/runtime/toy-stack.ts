import {
  type AnyProtocol,
  emptyLogObservation,
  type NodeId,
  type Observation,
  type Process,
  toLowerLayerOutputEvent,
  toSuspicionEvent,
} from '@quorate/protocols/core';
import { type ToyEffect, type ToyMessage, type ToyOptions, toyProcess, toyProtocol } from './toy-protocol.js';

type DetectorState = { readonly others: readonly NodeId[] };

const shown: Observation = { ...emptyLogObservation, role: 'toy', detail: {} };

const suspicion = (type: string, node: NodeId): ToyEffect => ({ type: 'indicate', output: { type, node } });

/**
 * A failure detector for tests that suspects a node whenever the link to it is down. A test can force any
 * output, even an invalid one, by sending it the output's type as a text message.
 */
const toyDetector: Process<DetectorState, ToyMessage, ToyOptions> = {
  create: ({ self, voters }) => ({ others: voters.filter((node) => node !== self) }),
  step: ({ others }, event) => {
    switch (event.type) {
      case 'start':
        return others.map((node) => suspicion('suspect', node));
      case 'peerUp':
        return [suspicion('trust', event.peer)];
      case 'peerDown':
        return [suspicion('suspect', event.peer)];
      case 'deliver':
        return event.message.type === 'say' ? [suspicion(event.message.text, event.from)] : [];
      default:
        return [];
    }
  },
  observe: () => shown,
};

/** A trivial broadcast that outputs every text it receives. */
const toyBroadcast: Process<object, ToyMessage, ToyOptions> = {
  create: () => ({}),
  step: (_state, event) =>
    event.type === 'deliver' && event.message.type === 'say'
      ? [{ type: 'indicate', output: event.message.text }]
      : [],
  observe: () => shown,
};

/**
 * A test protocol built from stacked components. Its server uses a failure detector, and its server and
 * client both use a broadcast component.
 */
export const layeredToyProtocol: AnyProtocol = {
  ...toyProtocol,
  parseMessage: (body, to) => {
    const message = toyProtocol.parseMessage(body, to);
    if (to === 'detector' && message.type !== 'say') throw new TypeError('no message for a detector');
    return message;
  },
  instances: {
    detector: { process: toyDetector, runsAt: 'servers' },
    broadcast: { process: toyBroadcast, runsAt: 'all' },
    server: {
      ...toyProtocol.instances.server,
      uses: { detector: toSuspicionEvent, broadcast: toLowerLayerOutputEvent },
    },
    client: { process: toyProcess, runsAt: 'all', uses: { broadcast: toLowerLayerOutputEvent } },
  },
};
