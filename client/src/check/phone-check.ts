import { type ReadonlySignal, signal } from '@preact/signals';
import { inTime } from '../browser/index.js';
import type { Signaling } from '../mesh/index.js';
import { tryDisk } from './disk-trial.js';
import { type ClockSample, estimateClockOffsetMs, type SoFar } from './findings.js';
import { hasWebRtc, LinkTrials, serversFor } from './link-trials.js';
import { memberNames } from './members.js';
import { Messages, type Noted } from './messages.js';
import { relayTrial } from './relay-trial.js';
import { type Trouble, troubleOf } from './trouble.js';

export type ThisPhone = {
  readonly nodeId: string;
  /** An id that stays the same across page loads in this browser. */
  readonly device: string;
  readonly browser: string;
  /**
   * The wake lock result. It can change at any time, because Safari grants the lock only after the first
   * touch.
   */
  readonly screen: ReadonlySignal<SoFar['screen']>;
};

const clockSamples = 3;

/**
 * A phone's side of the network check. It runs all probes when it finds the host, and again whenever either
 * side reconnects, since the server's options may have changed. Results are sent to the host through
 * signaling, so they arrive even if WebRTC fails.
 */
export class PhoneCheck {
  readonly found = signal<SoFar>({});
  /** This phone's number in the host's list. */
  readonly number = signal<number | null>(null);
  readonly trouble = signal<Trouble | null>(null);
  readonly #messages: Messages;
  readonly #links: LinkTrials;
  readonly #tryRelay: ReturnType<typeof relayTrial>;
  /**
   * The current round of probes. A round is abandoned if the server or the host is lost, because its probes
   * would fail for that reason alone.
   */
  #round: { readonly host: string } | null = null;
  #reports = 0;

  /** `serverFound` resolves once `signaling` has been given the server's URL. */
  constructor(
    private readonly signaling: Signaling,
    code: string,
    private readonly phone: ThisPhone,
    serverFound: Promise<unknown>,
  ) {
    this.#messages = new Messages(signaling);
    this.#links = new LinkTrials(this.#messages, () => signaling.iceServers);
    this.#tryRelay = relayTrial(signaling.packets(phone.nodeId));
    phone.screen.subscribe((screen) => this.#note(this.#round, { screen }));
    serverFound
      .then(() => this.#join(code))
      .catch((cause: unknown) => {
        this.trouble.value = troubleOf(cause);
      });
  }

  async #join(code: string): Promise<void> {
    const { signaling } = this;
    const { members } = await signaling.join({
      code,
      name: memberNames.phone,
      nodeId: this.phone.nodeId,
      watch: true,
    });
    const host = members.find(({ name }) => name === memberNames.host)?.nodeId;
    if (host === undefined) {
      // The code may belong to a normal room, where this page would appear as a tab that never connects.
      this.trouble.value = 'no-check';
      return signaling.leave();
    }
    const follow = (): void => {
      if (signaling.state !== 'online') this.#giveUp('no-server');
      else if (!signaling.members.some(({ nodeId }) => nodeId === host)) this.#giveUp('no-host');
      else if (this.#round === null) void this.#tryAll(host);
    };
    signaling.onState(follow);
    signaling.onMembers(follow);
    follow();
  }

  #giveUp(trouble: Trouble): void {
    this.#round = null;
    this.trouble.value = trouble;
  }

  async #tryAll(host: string): Promise<void> {
    const round = { host };
    this.#round = round;
    this.trouble.value = null;
    this.found.value = { server: this.signaling.transport, screen: this.phone.screen.value };
    const note = (found: SoFar): void => this.#note(round, found);
    try {
      note({ clockAheadMs: await this.#tryClock(host) });
      await Promise.all([
        this.#tryDirect(host, note),
        this.#tryTurn(host).then((turn) => note({ turn })),
        this.signaling.hasRelay
          ? this.#tryRelay(host).then((relay) => note({ relay }))
          : note({ relay: 'off' }),
        tryDisk().then((disk) => note({ disk })),
      ]);
    } catch (cause) {
      console.warn('The host did not respond:', cause);
      if (this.#round === round) this.#giveUp('no-host');
    }
  }

  async #tryClock(host: string): Promise<number> {
    const samples: ClockSample[] = [];
    while (samples.length < clockSamples) {
      const askedMs = Date.now();
      const { nowMs: hostMs, number } = await this.#ask(host);
      samples.push({ askedMs, hostMs, answeredMs: Date.now() });
      this.number.value = number;
    }
    return estimateClockOffsetMs(samples);
  }

  async #tryDirect(host: string, note: (found: SoFar) => void): Promise<void> {
    if (!hasWebRtc()) return note({ direct: 'no-webrtc', neighbour: 'untried' });
    const direct = await this.#links.try(host, 'direct');
    if (direct === 'failed') return note({ direct, neighbour: 'untried' });
    note({ direct });
    const { neighbour } = await this.#ask(host);
    note({ neighbour: neighbour === null ? 'untried' : await this.#links.try(neighbour, 'direct') });
  }

  async #tryTurn(host: string): Promise<SoFar['turn']> {
    if (serversFor('turn', this.signaling.iceServers).length === 0) return 'not-set-up';
    return hasWebRtc() ? this.#links.try(host, 'turn') : 'no-webrtc';
  }

  #note(round: { readonly host: string } | null, found: SoFar): void {
    if (round === null || round !== this.#round) return;
    this.found.value = { ...this.found.peek(), ...found };
    this.#report(round.host);
  }

  /** Sends the current results to the host and returns the report's number. */
  #report(host: string): number {
    const { device, browser } = this.phone;
    this.#messages.send(host, ++this.#reports, { kind: 'report', device, browser, found: this.found.peek() });
    return this.#reports;
  }

  /** Sends a report and waits for the host's reply. Rejects on timeout. */
  #ask(host: string): Promise<Noted> {
    const asked = this.#report(host);
    let stopListening = (): void => undefined;
    const answer = new Promise<Noted>((resolve) => {
      stopListening = this.#messages.on((from, number, message) => {
        if (from === host && number === asked && message.kind === 'noted') resolve(message);
      });
    });
    return inTime(answer).finally(stopListening);
  }
}
