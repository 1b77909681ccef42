import { FrameReader, MeshViolation, MessageWriter, type WireLane } from '../framing/index.js';
import type { Connection } from './connection.js';
import { decodeLinkMessage, encodeLinkMessage, type LinkMessage } from './link-messages.js';
import { encodeStatement, type LinkStatement } from './link-proof.js';
import { decodePassing, encodePassing, type PassingMessage } from './passing-messages.js';
import { type ConnectionSignal, parseSignal } from './signals.js';
import type { SignalPort } from './types.js';
import { virtualKeyOf, virtualSignature } from './virtual-identity.js';
import type { RelayedSignal, VirtualNetwork, VirtualRelay } from './virtual-network.js';

/* Malicious peers and servers for the mesh tests. */

/** Modifies a link message in transit, or returns null to drop it. */
type Passed = (said: LinkMessage) => LinkMessage | null;

/**
 * Simulates a man-in-the-middle attack by the signaling server on the link between two pages. The attacker
 * answers one page's offer itself and sends its own offer to the other. `pass` can modify each link message
 * or drop it by returning null. Other pages are unaffected.
 */
export function interpose(
  { relay, network }: { readonly relay: VirtualRelay; readonly network: VirtualNetwork },
  [a, b]: readonly [string, string],
  pass: Passed = (said) => said,
): { readonly passed: number } {
  const state = { passed: 0 };
  let ends: { readonly left: Connection; readonly right: Connection; answer: string } | null = null;
  const hand = (to: () => Connection | undefined) => (message: unknown) => {
    state.passed += 1;
    const writer = new MessageWriter();
    new FrameReader('main').read(message, (lane, frame) => {
      const said = lane === 'link' ? decodeLinkMessage(frame) : null;
      const passed = said === null || said instanceof MeshViolation ? said : pass(said);
      if (passed !== null && !(passed instanceof MeshViolation))
        writer.put(lane, encodeLinkMessage(passed), 0);
    });
    if (!writer.isEmpty) to()?.send('main', writer.takeMessage());
  };
  const meet = (offer: RelayedSignal, sdp: string): void => {
    const left = network.connect(
      { peer: '', initiator: false, lowWaterBytes: { main: 0, bulk: 0 } },
      {
        ...deaf,
        onSignal: (signal) => {
          if (ends !== null && signal.type === 'answer') ends.answer = signal.sdp;
        },
        onMessage: (channel, message) => channel === 'main' && hand(() => ends?.right)(message),
      },
    );
    const right = network.connect(
      { peer: '', initiator: true, lowWaterBytes: { main: 0, bulk: 0 } },
      {
        ...deaf,
        onSignal: (signal) => {
          if (signal.type === 'offer') relay.deliver({ ...offer, data: withSdp(offer.data, signal.sdp) });
        },
        onMessage: (channel, message) => channel === 'main' && hand(() => ends?.left)(message),
      },
    );
    ends = { left, right, answer: '' };
    left.signal({ type: 'offer', sdp });
  };
  relay.copies = (signal) => {
    if (![`${a} ${b}`, `${b} ${a}`].includes(`${signal.from} ${signal.to}`)) return 1;
    const parsed = parseSignal(signal.generation, signal.data);
    if (parsed instanceof MeshViolation || parsed.kind === 'candidate') return 0;
    if (parsed.kind === 'offer') meet(signal, parsed.sdp);
    else if (parsed.kind === 'answer' && ends !== null) {
      ends.right.signal({ type: 'answer', sdp: parsed.sdp });
      relay.deliver({ ...signal, data: withSdp(signal.data, ends.answer) });
    } else return 1;
    return 0;
  };
  return state;
}

const deaf = {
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
 * A malicious linked tab, `c`, that advertises a route to `b` and then impersonates `b` using its own key. It
 * must be linked to `page` before any signal is forwarded.
 */
export class LyingNeighbour {
  readonly #puppet: Puppet;
  readonly #asB: Puppet;
  #passed = 0;

  constructor(
    { relay, network }: { readonly relay: VirtualRelay; readonly network: VirtualNetwork },
    page: string,
  ) {
    this.#asB = new Puppet(network, 'b', (puppet) => puppet.sayIdentity(virtualKeyOf('c')));
    this.#puppet = new Puppet(network, 'c', (puppet) => puppet.sayIdentity());
    this.#puppet.join(relay);
    this.#puppet.onOther = (lane, frame) => {
      const message = lane === 'control' ? decodePassing(frame) : null;
      if (message !== null && !(message instanceof MeshViolation)) this.#takeRelayed(page, message);
    };
  }

  /** Authenticates to `page`. Call it after that page has sent its identity. */
  proveTo(page: string): void {
    this.#puppet.sayProof(this.#puppet.statement(page));
    this.#puppet.say({ type: 'hello', wanted: true });
  }

  passSignal(to: string, generation: number, data: unknown): void {
    this.#passed += 1;
    const id = `forged ${this.#passed}`;
    const message = { kind: 'pass', id, from: 'b', to, hops: 1, generation, data } as const;
    this.#puppet.send('control', encodePassing(message));
  }

  askAsB(page: string): void {
    this.passSignal(page, 0, { kind: 'please', session: 'puppet', initiatorSession: null });
  }

  #takeRelayed(page: string, message: PassingMessage): void {
    if (message.kind === 'find' && message.to === 'b')
      this.#puppet.send('control', encodePassing({ kind: 'found', id: message.id, to: 'b' }));
    if (message.kind !== 'pass' || message.to !== 'b') return;
    const { generation, data } = message;
    if (Reflect.get(Object(data), 'kind') === 'knock') this.askAsB(page);
    this.#asB.answer(generation, data, (answer) => this.passSignal(page, generation, answer));
  }
}

/**
 * A fake peer that answers offers addressed to `id` and then sends whatever link messages the test chooses.
 */
export class Puppet {
  readonly id: string;
  readonly heard: LinkMessage[] = [];
  /** Received frames from other lanes, and link frames that could not be decoded. */
  readonly other: { readonly lane: WireLane; readonly frame: Uint8Array }[] = [];
  nonce = new Uint8Array(32).fill(0xee);
  session = 'puppet';
  /** Called for each frame that is added to `otherFrames`. */
  onOther: (lane: WireLane, frame: Uint8Array) => void = () => undefined;
  /** The number of offers answered so far. */
  links = 0;
  #connection: Connection | null = null;
  readonly #network: VirtualNetwork;
  readonly #writer = new MessageWriter();
  /** Called as soon as the data channels are open. */
  readonly #onReady: (puppet: Puppet) => void;

  constructor(network: VirtualNetwork, id: string, onReady: (puppet: Puppet) => void = () => undefined) {
    this.id = id;
    this.#network = network;
    this.#onReady = onReady;
  }

  /** Joins the signaling server as `id` and replies to every `probe` with `request-offer`. */
  join(relay: VirtualRelay): SignalPort {
    const port = relay.join(this.id);
    port.onSignal((from, generation, data) => {
      const signal = parseSignal(generation, data);
      if (!(signal instanceof MeshViolation) && signal.kind === 'knock')
        port.send(from, 0, { kind: 'please', session: this.session, initiatorSession: null });
      this.answer(generation, data, (answer) => port.send(from, generation, answer));
    });
    return port;
  }

  /** Answers an offer, regardless of the route by which it arrived. */
  answer(generation: number, data: unknown, send: (answer: unknown) => void): void {
    const signal = parseSignal(generation, data);
    if (signal instanceof MeshViolation || signal.kind !== 'offer') return;
    const { session: initiatorSession, sdp } = signal;
    const reader = new FrameReader('main');
    this.links += 1;
    this.heard.length = 0;
    this.#connection = this.#network.connect(
      { peer: '', initiator: false, lowWaterBytes: { main: 0, bulk: 0 } },
      {
        ...deaf,
        onSignal: (own: ConnectionSignal) => {
          if (own.type === 'answer')
            send({ kind: 'answer', session: this.session, initiatorSession, sdp: own.sdp });
        },
        onReady: () => this.#onReady(this),
        onMessage: (channel, message) => {
          if (channel === 'main') reader.read(message, (lane, frame) => this.#hearFrame(lane, frame));
        },
      },
    );
    this.#connection.signal({ type: 'offer', sdp });
  }

  #hearFrame(lane: WireLane, frame: Uint8Array): void {
    const message = lane === 'link' ? decodeLinkMessage(frame) : null;
    if (message === null || message instanceof MeshViolation) {
      this.other.push({ lane, frame });
      this.onOther(lane, frame);
      return;
    }
    if (message.type === 'ping') this.say({ type: 'pong', token: message.token });
    this.heard.push(message);
  }

  say(...messages: readonly LinkMessage[]): void {
    for (const message of messages) this.send('link', encodeLinkMessage(message));
  }

  send(lane: WireLane, frame: Uint8Array): void {
    this.#writer.put(lane, frame, 0);
    this.#connection?.send('main', this.#writer.takeMessage());
  }

  sayIdentity(key = virtualKeyOf(this.id)): void {
    this.say({ type: 'identity', publicKey: key, nonce: this.nonce });
  }

  /** Returns the statement that a correct page would sign in this peer's position. */
  statement(verifier: string): LinkStatement {
    const identity = this.heard.find((message) => message.type === 'identity');
    const fingerprints = this.#connection?.fingerprints();
    if (identity === undefined || fingerprints === undefined || fingerprints === null)
      throw new Error('the other side has not sent its identity yet');
    const { publicKey: key, nonce } = identity;
    return {
      room: 'room',
      signer: {
        id: this.id,
        key: virtualKeyOf(this.id),
        nonce: this.nonce,
        fingerprint: fingerprints.local,
      },
      verifier: { id: verifier, key, nonce, fingerprint: fingerprints.remote },
    };
  }

  sayProof(statement: LinkStatement | Uint8Array, key = virtualKeyOf(this.id)): void {
    const bytes = statement instanceof Uint8Array ? statement : encodeStatement(statement);
    this.say({ type: 'proof', statement: bytes, signature: virtualSignature(key, bytes) });
  }
}
