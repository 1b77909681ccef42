import {
  FrameReader,
  MessageWriter,
  PeerProtocolViolation,
  type WirePriorityClass,
} from '../../src/net/framing/framing.js';
import type { Connection, ConnectionEvents } from '../../src/net/mesh/connection.js';
import { decodeLinkMessage, encodeLinkMessage, type LinkMessage } from '../../src/net/mesh/link-messages.js';
import { encodeSignedHandshakeData, type SignedHandshakeData } from '../../src/net/mesh/signed-handshake.js';
import {
  decodeForwardingMessage,
  encodeForwardingMessage,
  type ForwardingMessage,
} from '../../src/net/signaling/forwarding-messages.js';
import { type ConnectionSignal, parseSignal } from '../../src/net/signaling/signals.js';
import type { SignalingTransport } from '../../src/net/types.js';
import {
  createFakePublicKey,
  createFakeSignature,
  createFakeTicket,
  createForwardedSignal,
} from './virtual-identity.js';
import type { RelayedSignal, VirtualNetwork, VirtualSignalingServer } from './virtual-network.js';

/* Malicious peers and servers for the mesh tests. */

/** Modifies a link message in transit, or returns null to drop it. */
type LinkMessageFilter = (message: LinkMessage) => LinkMessage | null;

/**
 * Simulates a man-in-the-middle attack by the signaling server on the link between two pages. The attacker
 * answers one page's offer itself and sends its own offer to the other. `pass` can modify each link message
 * or drop it by returning null. Other pages are unaffected.
 */
export function interceptLink(
  { relay, network }: { readonly relay: VirtualSignalingServer; readonly network: VirtualNetwork },
  [a, b]: readonly [string, string],
  pass: LinkMessageFilter = (message) => message,
): { readonly passed: number } {
  const state = { passed: 0 };
  let ends: { readonly left: Connection; readonly right: Connection; answer: string } | null = null;
  const forwardTo = (to: () => Connection | undefined) => (message: unknown) => {
    state.passed += 1;
    const writer = new MessageWriter();
    new FrameReader('main').read(message, (lane, frame) => {
      const message = lane === 'link' ? decodeLinkMessage(frame) : null;
      const passed = message === null || message instanceof PeerProtocolViolation ? message : pass(message);
      if (passed !== null && !(passed instanceof PeerProtocolViolation))
        writer.put(lane, encodeLinkMessage(passed), 0);
    });
    if (!writer.isEmpty) to()?.send('main', writer.takeMessage());
  };
  const interceptOffer = (offer: RelayedSignal, sdp: string): void => {
    const left = network.connect(
      { peer: '', initiator: false, lowWaterBytes: { main: 0, bulk: 0 } },
      {
        ...ignoredConnectionEvents,
        onSignal: (signal) => {
          if (ends !== null && signal.type === 'answer') ends.answer = signal.sdp;
        },
        onMessage: (channel, message) => channel === 'main' && forwardTo(() => ends?.right)(message),
      },
    );
    const right = network.connect(
      { peer: '', initiator: true, lowWaterBytes: { main: 0, bulk: 0 } },
      {
        ...ignoredConnectionEvents,
        onSignal: (signal) => {
          if (signal.type === 'offer') relay.deliver({ ...offer, data: withSdp(offer.data, signal.sdp) });
        },
        onMessage: (channel, message) => channel === 'main' && forwardTo(() => ends?.left)(message),
      },
    );
    ends = { left, right, answer: '' };
    left.signal({ type: 'offer', sdp });
  };
  relay.copies = (signal) => {
    if (![`${a} ${b}`, `${b} ${a}`].includes(`${signal.from} ${signal.to}`)) return 1;
    const parsed = parseSignal(signal.generation, signal.data);
    if (parsed instanceof PeerProtocolViolation || parsed.kind === 'candidate') return 0;
    if (parsed.kind === 'offer') interceptOffer(signal, parsed.sdp);
    else if (parsed.kind === 'answer' && ends !== null) {
      ends.right.signal({ type: 'answer', sdp: parsed.sdp });
      relay.deliver({ ...signal, data: withSdp(signal.data, ends.answer) });
    } else return 1;
    return 0;
  };
  return state;
}

export const ignoredConnectionEvents: ConnectionEvents = {
  onMessage: () => undefined,
  onSignal: () => undefined,
  onReady: () => undefined,
  onWritable: () => undefined,
  onIce: () => undefined,
  onEnd: () => undefined,
};

function withSdp(data: unknown, sdp: string): unknown {
  return Object.assign(structuredClone(Object(data)), { sdp });
}

/**
 * A malicious tab for tests. It offers to forward signaling messages to tab `b`, and then impersonates `b`
 * with its own key. Link it to the victim, `page`, before any message is forwarded.
 */
export class MaliciousForwarder {
  readonly #scriptedPeer: ScriptedPeer;
  #passed = 0;

  constructor(
    { relay, network }: { readonly relay: VirtualSignalingServer; readonly network: VirtualNetwork },
    page: string,
  ) {
    this.#scriptedPeer = new ScriptedPeer(network, 'c', (scriptedPeer) => scriptedPeer.sendIdentity());
    this.#scriptedPeer.join(relay);
    this.#scriptedPeer.onOtherFrame = (lane, frame) => {
      const message = lane === 'control' ? decodeForwardingMessage(frame) : null;
      if (message !== null && !(message instanceof PeerProtocolViolation)) this.#takeRelayed(page, message);
    };
  }

  /** Authenticates to `page`. Call it after that page has sent its identity. */
  proveTo(page: string): void {
    this.#scriptedPeer.sendProof(this.#scriptedPeer.statement(page));
    this.#scriptedPeer.sendLinkMessages({ type: 'hello', wanted: true });
  }

  requestOfferAsB(page: string): void {
    this.#passed += 1;
    const request = { kind: 'request-offer', session: 'scriptedPeer', initiatorSession: null };
    const forged = createForwardedSignal({ from: 'b', to: page, number: this.#passed }, request, 'c');
    this.#scriptedPeer.send('control', encodeForwardingMessage(forged));
  }

  #takeRelayed(page: string, message: ForwardingMessage): void {
    if (message.kind === 'find' && message.to === 'b')
      this.#scriptedPeer.send('control', encodeForwardingMessage({ kind: 'found', id: message.id, to: 'b' }));
    if (message.kind === 'pass' && message.to === 'b') this.requestOfferAsB(page);
  }
}

/**
 * A fake peer that answers offers addressed to `id` and then sends whatever link messages the test chooses.
 */
export class ScriptedPeer {
  readonly id: string;
  readonly received: LinkMessage[] = [];
  /**
   * Received frames that are not valid connection management messages: application frames, and frames that
   * could not be decoded.
   */
  readonly otherFrames: { readonly lane: WirePriorityClass; readonly frame: Uint8Array }[] = [];
  nonce = new Uint8Array(32).fill(0xee);
  session = 'scriptedPeer';
  /** Called for each frame that is added to `otherFrames`. */
  onOtherFrame: (lane: WirePriorityClass, frame: Uint8Array) => void = () => undefined;
  /** The number of offers answered so far. */
  links = 0;
  #connection: Connection | null = null;
  readonly #network: VirtualNetwork;
  readonly #writer = new MessageWriter();
  /** Called as soon as the data channels are open. */
  readonly #onReady: (scriptedPeer: ScriptedPeer) => void;

  constructor(
    network: VirtualNetwork,
    id: string,
    onReady: (scriptedPeer: ScriptedPeer) => void = () => undefined,
  ) {
    this.id = id;
    this.#network = network;
    this.#onReady = onReady;
  }

  /**
   * Joins the signaling server as `id`. Whenever a page checks whether this peer is there, it asks that page
   * for an SDP offer.
   */
  join(relay: VirtualSignalingServer): SignalingTransport {
    const port = relay.join(this.id);
    port.onSignal((from, generation, data) => {
      const signal = parseSignal(generation, data);
      if (!(signal instanceof PeerProtocolViolation) && signal.kind === 'probe')
        port.send(from, 0, { kind: 'request-offer', session: this.session, initiatorSession: null });
      this.answer(generation, data, (answer) => port.send(from, generation, answer));
    });
    return port;
  }

  /** Answers an offer, regardless of the route by which it arrived. */
  answer(generation: number, data: unknown, send: (answer: unknown) => void): void {
    const signal = parseSignal(generation, data);
    if (signal instanceof PeerProtocolViolation || signal.kind !== 'offer') return;
    const { session: initiatorSession, sdp } = signal;
    const reader = new FrameReader('main');
    this.links += 1;
    this.received.length = 0;
    this.#connection = this.#network.connect(
      { peer: '', initiator: false, lowWaterBytes: { main: 0, bulk: 0 } },
      {
        ...ignoredConnectionEvents,
        onSignal: (own: ConnectionSignal) => {
          if (own.type === 'answer')
            send({ kind: 'answer', session: this.session, initiatorSession, sdp: own.sdp });
        },
        onReady: () => this.#onReady(this),
        onMessage: (channel, message) => {
          if (channel === 'main') reader.read(message, (lane, frame) => this.#onFrame(lane, frame));
        },
      },
    );
    this.#connection.signal({ type: 'offer', sdp });
  }

  #onFrame(lane: WirePriorityClass, frame: Uint8Array): void {
    const message = lane === 'link' ? decodeLinkMessage(frame) : null;
    if (message === null || message instanceof PeerProtocolViolation) {
      this.otherFrames.push({ lane, frame });
      this.onOtherFrame(lane, frame);
      return;
    }
    if (message.type === 'ping') this.sendLinkMessages({ type: 'pong', token: message.token });
    this.received.push(message);
  }

  sendLinkMessages(...messages: readonly LinkMessage[]): void {
    for (const message of messages) this.send('link', encodeLinkMessage(message));
  }

  send(lane: WirePriorityClass, frame: Uint8Array): void {
    this.#writer.put(lane, frame, 0);
    this.#connection?.send('main', this.#writer.takeMessage());
  }

  sendIdentity(key = createFakePublicKey(this.id)): void {
    this.sendLinkMessages({
      type: 'identity',
      publicKey: key,
      nonce: this.nonce,
      ticket: createFakeTicket('eve'),
    });
  }

  /**
   * Returns the handshake data that an honest peer with this id would sign to prove its identity to
   * `verifier`.
   */
  statement(verifier: string): SignedHandshakeData {
    const identity = this.received.find((message) => message.type === 'identity');
    const fingerprints = this.#connection?.fingerprints();
    if (identity === undefined || fingerprints === undefined || fingerprints === null)
      throw new Error('the other side has not sent its identity yet');
    const { publicKey: key, nonce } = identity;
    return {
      room: 'room',
      signer: {
        id: this.id,
        key: createFakePublicKey(this.id),
        nonce: this.nonce,
        fingerprint: fingerprints.local,
      },
      verifier: { id: verifier, key, nonce, fingerprint: fingerprints.remote },
    };
  }

  sendProof(statement: SignedHandshakeData | Uint8Array, key = createFakePublicKey(this.id)): void {
    const bytes = statement instanceof Uint8Array ? statement : encodeSignedHandshakeData(statement);
    this.sendLinkMessages({ type: 'proof', statement: bytes, signature: createFakeSignature(key, bytes) });
  }
}
