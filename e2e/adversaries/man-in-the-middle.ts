import type { BrowserContext, Page } from '@playwright/test';
import type { SignalingEvent, SignalingInterceptor } from '../support/malicious-server.js';

type Candidate = RTCIceCandidateInit;
type Signal = {
  readonly kind: string;
  readonly sdp?: string;
  readonly candidate?: Candidate;
};

declare global {
  interface Window {
    /** The attacker's connections: `left` to the offering tab and `right` to the answering tab. */
    middle?: { readonly left: RTCPeerConnection; readonly right: RTCPeerConnection };
    /** Number of messages that the attacker has forwarded and could read. */
    middlePassed?: number;
  }
}

/**
 * IDs of the two WebRTC data channels of a link. They mirror
 * client/src/net/browser/simple-peer-connection.ts.
 */
const channelIds = { main: 63, bulk: 64 };

/**
 * A page that performs a man-in-the-middle attack with the signaling server's help. It impersonates each of
 * two tabs to the other and forwards all their channel data, which it can read.
 */
export class ManInTheMiddle {
  readonly #page: Page;
  /**
   * The last intercepted offer and the attacker's substitutes for it. They are cached because pages repeat
   * their offers.
   */
  #lastOffer: { readonly sdp: string; readonly own: ReturnType<typeof bridgeConnections> } | null = null;

  private constructor(page: Page) {
    this.#page = page;
  }

  static async open(context: BrowserContext): Promise<ManInTheMiddle> {
    return new ManInTheMiddle(await context.newPage());
  }

  /** Returns the number of messages forwarded so far. */
  countForwarded(): Promise<number> {
    return this.#page.evaluate(() => window.middlePassed ?? 0);
  }

  /** Returns an interceptor that inserts the attacker between the intercepted page and `peer`. */
  between(peer: () => string | null): SignalingInterceptor {
    return async (message, to) => {
      const { from, to: addressee, data } = message.body;
      if (message.event !== 'signal' || (to === 'page' ? from : addressee) !== peer()) return message;
      return this.#swap(message, data as Signal);
    };
  }

  async #swap(message: SignalingEvent, signal: Signal): Promise<SignalingEvent | null> {
    const { sdp } = signal;
    if (signal.kind === 'offer' && sdp !== undefined) {
      if (this.#lastOffer?.sdp !== sdp)
        this.#lastOffer = { sdp, own: this.#page.evaluate(bridgeConnections, { sdp, channelIds }) };
      return withSdp(message, signal, (await this.#lastOffer.own).offer);
    }
    if (signal.kind === 'answer' && sdp !== undefined && this.#lastOffer !== null) {
      await this.#page.evaluate(
        (given) => window.middle?.right.setRemoteDescription({ type: 'answer', sdp: given }),
        sdp,
      );
      return withSdp(message, signal, (await this.#lastOffer.own).answer);
    }
    // Drop candidates. The attacker's descriptions contain all of its own, and it learns the tabs' addresses
    // when they connect.
    return signal.kind === 'candidate' ? null : message;
  }
}

function withSdp(message: SignalingEvent, signal: Signal, sdp: string): SignalingEvent {
  return { event: message.event, body: { ...message.body, data: { ...signal, sdp } } };
}

/**
 * Page script that answers the intercepted offer, creates a substitute offer and bridges the two connections.
 */
async function bridgeConnections(given: {
  readonly sdp: string;
  readonly channelIds: Readonly<Record<string, number>>;
}): Promise<{ readonly offer: string; readonly answer: string }> {
  window.middle?.left.close();
  window.middle?.right.close();
  const [left, right] = [new RTCPeerConnection(), new RTCPeerConnection()];
  window.middle = { left, right };
  const opened = (channel: RTCDataChannel): Promise<RTCDataChannel> =>
    new Promise((resolve) => {
      if (channel.readyState === 'open') resolve(channel);
      else channel.addEventListener('open', () => resolve(channel));
    });
  const passOn = (from: RTCDataChannel, to: Promise<RTCDataChannel>): void => {
    from.binaryType = 'arraybuffer';
    from.onmessage = ({ data }) => {
      window.middlePassed = (window.middlePassed ?? 0) + 1;
      void to.then((channel) => channel.send(data));
    };
  };
  for (const [name, id] of Object.entries(given.channelIds)) {
    const made = [left, right].map((end) => end.createDataChannel(name, { negotiated: true, id }));
    const [one, other] = made as [RTCDataChannel, RTCDataChannel];
    passOn(one, opened(other));
    passOn(other, opened(one));
  }
  // simple-peer also waits for its own channel, which the offering side creates.
  right.createDataChannel('peer');
  const gathered = (connection: RTCPeerConnection): Promise<string> =>
    new Promise((resolve) => {
      connection.onicegatheringstatechange = () => {
        if (connection.iceGatheringState === 'complete') resolve(connection.localDescription?.sdp ?? '');
      };
    });
  const [answer, offer] = [gathered(left), gathered(right)];
  await left.setRemoteDescription({ type: 'offer', sdp: given.sdp });
  await left.setLocalDescription();
  await right.setLocalDescription();
  return { offer: await offer, answer: await answer };
}
