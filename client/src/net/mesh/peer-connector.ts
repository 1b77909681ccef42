import type { FrameLane, LinkViolationCode, PeerProtocolViolation } from '../framing/index.js';
import { SignalRouteSelector } from '../signaling/signal-route-selector.js';
import type { ConnectionSignal, MeshSignalingMessage } from '../signaling/signals.js';
import {
  isAuthFailureReason,
  type LinkDownReason,
  type LinkFailureReason,
  type LinkInfo,
  type LinkState,
  type SendOutcome,
  type SignalRoute,
} from '../types.js';
import { type ConnectionAttempt, toMeshSignal } from './attempt.js';
import { EarlyCandidateBuffer } from './early-candidates.js';
import { Link, type LinkEndReason } from './link.js';
import type { PeerConnectorDependencies } from './peer-context.js';
import { PeerSessionTracker } from './peer-sessions.js';

export const CONNECTION_SETUP_TIMEOUT_MS = 15_000;
const BACKOFF_BASE_MS = 500;
const MAX_BACKOFF_MS = 15_000;
/** A link that stays up this long counts as a success, so the backoff resets when it ends. */
const STABLE_AFTER_MS = 10_000;
/**
 * After the browser runs out of peer connections, the retry delay is at least as long as after this many
 * failures. That gives the browser time to garbage-collect closed connections.
 */
const CONNECTION_LIMIT_PENALTY = 4;
/**
 * After an authentication failure, the retry delay is at least as long as after this many ordinary failures.
 * An attacker is likely to interfere again.
 */
const AUTH_FAILURE_PENALTY = 3;
/** The minimum interval between connection attempts for a peer that keeps requesting them. */
const MIN_CONNECT_INTERVAL_MS = 1_000;
/** Maximum number of signals (an offer and its candidates) kept for resending. */
const MAX_SENT_SIGNALS = 64;

type CandidateSignal = MeshSignalingMessage & { readonly kind: 'candidate' };

type Phase =
  | { readonly kind: 'idle' }
  | { readonly kind: 'waiting'; readonly cancel: () => void }
  | { readonly kind: 'linked'; readonly attempt: ConnectionAttempt };

const IDLE: Phase = { kind: 'idle' };

/**
 * Connects to one peer, and reconnects for as long as either side needs the link.
 *
 * Only the node with the smaller id (the initiator) sends SDP offers; the other side asks for one with
 * `request-offer`. After a failure, the initiator sends `probe` to check that the peer is there before it
 * creates another connection.
 */
export class PeerConnector {
  readonly peer: string;
  readonly #context: PeerConnectorDependencies;
  readonly #initiator: boolean;
  readonly #owners = new Set<string>();
  #phase: Phase = IDLE;
  #peerWants = false;
  readonly #sessions = new PeerSessionTracker();
  /**
   * Identifies the last SDP offer received, by the peer's page load (`session`) and its attempt number
   * (`generation`).
   */
  #lastOffer: { readonly session: string; readonly generation: number } | null = null;
  readonly #early = new EarlyCandidateBuffer();
  readonly #routeSelector = new SignalRouteSelector();
  #authFailedAtMs = Number.NEGATIVE_INFINITY;
  #generation = 0;
  #failures = 0;
  #problem: LinkFailureReason | null = null;
  #connectedAtMs = Number.NEGATIVE_INFINITY;

  constructor(peer: string, context: PeerConnectorDependencies) {
    this.peer = peer;
    this.#context = context;
    this.#initiator = context.self < peer;
  }

  get isIdle(): boolean {
    return this.#phase.kind === 'idle' && this.#owners.size === 0;
  }

  get isUp(): boolean {
    return this.#phase.kind === 'linked' && this.#phase.attempt.link.isUp;
  }

  /** True if the link is up and has received something from the peer recently. */
  get isResponsive(): boolean {
    return this.#phase.kind === 'linked' && this.#phase.attempt.link.isResponsive;
  }

  get info(): LinkInfo {
    const link = this.#phase.kind === 'linked' ? this.#phase.attempt.link : null;
    return {
      state: this.#state(),
      generation: this.#generation,
      roundTripMs: link?.roundTripMs ?? null,
      problem: this.#problem,
    };
  }

  want(owner: string): void {
    this.#owners.add(owner);
    if (this.#phase.kind === 'idle') this.start();
    else if (this.#phase.kind === 'linked' && this.#owners.size === 1)
      this.#phase.attempt.link.sendWanted(true);
  }

  release(owner: string): void {
    if (!this.#owners.delete(owner) || this.#owners.size > 0) return;
    if (this.#phase.kind === 'waiting') this.#goIdle();
    if (this.#phase.kind !== 'linked') return;
    this.#phase.attempt.link.sendWanted(false);
    // Let an attempt in progress finish, because the peer may want the link. The `hello` messages settle
    // that.
    if (this.isUp) this.#closeIfUnwanted();
  }

  /**
   * Says `goodbye` to the peer and stops connecting. If `reason` is `crashed`, a later call to `start`
   * restores the link.
   */
  stop(reason: 'crashed' | 'left'): void {
    if (reason === 'left') this.#owners.clear();
    if (this.#phase.kind === 'linked') {
      this.#endAttempt(this.#phase.attempt, reason, { reason: 'released', problem: null }, reason === 'left');
    }
    this.#goIdle();
  }

  start(): void {
    if (this.#phase.kind !== 'idle' || !this.#context.isAwake() || this.#owners.size === 0) return;
    if (this.#initiator) this.#connect(this.#routeSelector.nextViaPeers());
    else this.#requestAttempt();
  }

  /** Stops without notifying the peer. */
  destroy(): void {
    if (this.#phase.kind === 'linked') {
      this.#phase.attempt.cancelDeadline();
      this.#phase.attempt.link.destroy();
    }
    this.#goIdle();
  }

  drop(reason: LinkDownReason): void {
    if (this.#phase.kind === 'linked' && this.isUp)
      this.#endAttempt(this.#phase.attempt, reason, undefined, false);
  }

  send(lane: FrameLane, frame: Uint8Array): SendOutcome {
    return this.#phase.kind === 'linked' ? this.#phase.attempt.link.send(lane, frame) : 'no-link';
  }

  openChannel(id: number): RTCDataChannel | null {
    return this.#phase.kind === 'linked' ? this.#phase.attempt.link.openChannel(id) : null;
  }

  /** Informs the peer of a protocol violation over the link. Returns false if the link is not up. */
  reportViolation(code: LinkViolationCode): boolean {
    if (this.#phase.kind !== 'linked' || !this.isUp) return false;
    this.#phase.attempt.link.reportViolation(code);
    return true;
  }

  handleViolation(violation: PeerProtocolViolation): void {
    if (this.#phase.kind === 'linked') this.#phase.attempt.link.handleViolation(violation);
  }

  tick(wasSuspended: boolean): void {
    if (this.#phase.kind === 'linked') this.#phase.attempt.link.tick(wasSuspended);
  }

  /**
   * Handles a signaling message from the peer. Returns false if the peer may not send that kind of message,
   * such as an offer from the side that is not the initiator.
   */
  onSignal(generation: number, signal: MeshSignalingMessage, route: SignalRoute): boolean {
    const forInitiator = signal.kind === 'request-offer' || signal.kind === 'answer';
    if (signal.kind !== 'candidate' && forInitiator !== this.#initiator) return false;
    if (!this.#observeSession(signal.session)) return true;
    switch (signal.kind) {
      case 'offer':
        this.#onOffer(generation, signal.session, signal.sdp, route);
        break;
      case 'answer':
        this.#onAnswer(generation, signal, route);
        break;
      case 'candidate':
        this.#onCandidate(generation, signal);
        break;
      case 'request-offer':
        this.#onOfferRequest(generation, signal.session, signal.initiatorSession, route);
        break;
      case 'probe':
        this.#onProbe(generation, signal.session, route);
    }
    return true;
  }

  #state(): LinkState {
    switch (this.#phase.kind) {
      case 'idle':
        return 'closed';
      case 'waiting':
        return this.#failures === 0 ? 'connecting' : 'backoff';
      case 'linked':
        return this.#phase.attempt.link.state;
    }
  }

  // Signals

  /**
   * Records which of the peer's page loads (sessions) sent a signaling message. Returns false if a later page
   * load has superseded it.
   */
  #observeSession(session: string): boolean {
    const page = this.#sessions.observe(session, this.#context.scheduler.now(), this.isUp);
    if (page !== 'next') return page === 'same';
    const attempt = this.#phase.kind === 'linked' ? this.#phase.attempt : null;
    // Keep an unanswered offer, because the peer's new page may still answer it.
    if (attempt !== null && attempt.peerSession !== null) {
      this.#endAttempt(attempt, 'replaced', { reason: 'crashed', problem: null });
    }
    // A forwarder can forge a new session id, so do not reset the backoff soon after an authentication
    // failure.
    if (this.#sinceAuthFailureMs >= MAX_BACKOFF_MS) this.#failures = 0;
    return true;
  }

  #onOffer(generation: number, session: string, sdp: string, route: SignalRoute): void {
    if (this.#lastOffer?.session === session && generation <= this.#lastOffer.generation) return;
    if (this.#sinceAuthFailureMs < MIN_CONNECT_INTERVAL_MS) return;
    this.#lastOffer = { session, generation };
    if (this.#phase.kind === 'linked') this.#endAttempt(this.#phase.attempt, 'replaced');
    this.#peerWants = true;
    const { link } = this.#open(generation, session, route, route.by === 'tab');
    link.signal({ type: 'offer', sdp });
    for (const candidate of this.#early.takeCandidates({ session, generation }))
      link.signal({ type: 'candidate', candidate });
  }

  #onCandidate(generation: number, signal: CandidateSignal): void {
    const { session, initiatorSession, candidate } = signal;
    const attempt = this.#attempt(generation, initiatorSession);
    if (attempt === null) {
      if (!this.#initiator) this.#keepEarly(generation, session, candidate);
    } else if ((attempt.peerSession ?? session) === session) {
      attempt.link.signal({ type: 'candidate', candidate });
    }
  }

  #keepEarly(generation: number, session: string, candidate: CandidateSignal['candidate']): void {
    if (this.#lastOffer?.session === session && generation <= this.#lastOffer.generation) return;
    this.#early.add({ session, generation }, candidate);
  }

  #onAnswer(
    generation: number,
    signal: MeshSignalingMessage & { readonly kind: 'answer' },
    route: SignalRoute,
  ): void {
    const { session, initiatorSession, sdp } = signal;
    const attempt = this.#attempt(generation, initiatorSession);
    if (attempt === null || attempt.peerSession !== null) return;
    attempt.peerSession = session;
    attempt.route = route;
    attempt.link.signal({ type: 'answer', sdp });
  }

  #onOfferRequest(
    generation: number,
    session: string,
    initiatorSession: string | null,
    route: SignalRoute,
  ): void {
    if (this.#phase.kind === 'linked') {
      const { attempt } = this.#phase;
      if (attempt.peerSession === null) {
        this.#peerWants = true;
        const viaPeers = attempt.viaPeers || route.by === 'tab';
        for (const signal of attempt.sent) this.#signal(attempt.generation, signal, viaPeers);
        return;
      }
      const dropped = initiatorSession === attempt.initiatorSession && generation === attempt.generation;
      // Unless the peer has dropped this attempt, it sent the request before it saw the offer.
      if (!dropped && session === attempt.peerSession) return;
      this.#endAttempt(attempt, 'replaced');
    }
    this.#peerWants = true;
    const dueMs = this.#connectedAtMs + MIN_CONNECT_INTERVAL_MS - this.#context.scheduler.now();
    // The request just arrived by this route, so the peer is reachable that way.
    const viaPeers = route.by === 'tab';
    if (this.#failures === 0 || dueMs <= 0) this.#connect(viaPeers);
    else this.#pause(dueMs, () => this.#connect(viaPeers));
  }

  #onProbe(generation: number, session: string, route: SignalRoute): void {
    if (this.#phase.kind === 'linked') {
      const { attempt } = this.#phase;
      // The probe is stale: a newer offer has overtaken it.
      if (attempt.initiatorSession === session && attempt.generation > generation) return;
      this.#endAttempt(attempt, 'lost');
    }
    this.#requestOffer(route.by === 'tab');
  }

  get #sinceAuthFailureMs(): number {
    return this.#context.scheduler.now() - this.#authFailedAtMs;
  }

  #attempt(generation: number, initiatorSession: string): ConnectionAttempt | null {
    if (this.#phase.kind !== 'linked') return null;
    const { attempt } = this.#phase;
    return attempt.generation === generation && attempt.initiatorSession === initiatorSession
      ? attempt
      : null;
  }

  #signal(generation: number, signal: MeshSignalingMessage, viaPeers: boolean): void {
    this.#context.sendSignal(this.peer, generation, signal, viaPeers);
  }

  // Attempts

  #connect(viaPeers: boolean): void {
    this.#connectedAtMs = this.#context.scheduler.now();
    this.#open(this.#context.nextGeneration(), this.#context.session, { by: 'server' }, viaPeers);
  }

  #open(
    generation: number,
    initiatorSession: string,
    route: SignalRoute,
    viaPeers: boolean,
  ): ConnectionAttempt {
    this.#goIdle();
    this.#generation = generation;
    const { scheduler, events } = this.#context;
    const fail = (): void => {
      // Once the channels are open, the link enforces its own handshake timeout.
      if (!attempt.link.isOpen)
        this.#endAttempt(attempt, 'lost', { reason: 'lost', problem: 'set-up-timeout' });
    };
    const attempt: ConnectionAttempt = {
      link: new Link(
        {
          ...this.#context,
          peer: this.peer,
          initiator: this.#initiator,
          wanted: () => this.#owners.size > 0,
        },
        {
          onSignal: (signal) => this.#onConnectionSignal(attempt, signal),
          onUp: () => this.#onUp(attempt),
          onFrame: (lane, frame) => events.onFrame(this.peer, lane, frame),
          onChange: () => events.onChange(this.peer),
          onPeerWants: (wanted) => this.#onPeerWants(wanted),
          onViolation: (violation) => events.onViolation(this.peer, violation),
          onViolationReported: (code) => events.onViolationReported(this.peer, code),
          onTampered: (tampering) => events.onTampered(this.peer, tampering),
          onEnd: (end) => this.#onAttemptEnd(attempt, end),
        },
      ),
      generation,
      initiatorSession,
      cancelDeadline: scheduler.after(CONNECTION_SETUP_TIMEOUT_MS, fail),
      sent: [],
      peerSession: this.#initiator ? null : initiatorSession,
      route,
      viaPeers,
      upAtMs: null,
    };
    this.#phase = { kind: 'linked', attempt };
    events.onChange(this.peer);
    return attempt;
  }

  #onConnectionSignal(attempt: ConnectionAttempt, signal: ConnectionSignal): void {
    const session = this.#context.session;
    const { generation, initiatorSession, sent, viaPeers } = attempt;
    const message = toMeshSignal(signal, session, initiatorSession);
    if (this.#initiator && sent.length < MAX_SENT_SIGNALS) sent.push(message);
    this.#signal(generation, message, viaPeers);
  }

  #onUp(attempt: ConnectionAttempt): void {
    attempt.cancelDeadline();
    attempt.upAtMs = this.#context.scheduler.now();
    this.#problem = null;
    this.#routeSelector.recordSuccess(attempt.route);
    this.#context.events.onUp(this.peer);
    this.#context.events.onChange(this.peer);
  }

  #onPeerWants(wanted: boolean): void {
    this.#peerWants = wanted;
    this.#closeIfUnwanted();
  }

  #closeIfUnwanted(): void {
    if (this.#owners.size > 0 || this.#peerWants || this.#phase.kind !== 'linked') return;
    this.#endAttempt(this.#phase.attempt, 'released');
  }

  /**
   * Ends the current connection attempt. The peer is given the reason `goodbye`, and local listeners are
   * given the reason `end`.
   */
  #endAttempt(
    attempt: ConnectionAttempt,
    goodbye: LinkDownReason,
    end: LinkEndReason = { reason: goodbye, problem: null },
    linger = true,
  ): void {
    attempt.link.end(goodbye, linger);
    this.#onAttemptEnd(attempt, end);
  }

  #onAttemptEnd(attempt: ConnectionAttempt, { reason, problem }: LinkEndReason): void {
    if (this.#phase.kind !== 'linked' || this.#phase.attempt !== attempt) return;
    attempt.cancelDeadline();
    this.#phase = IDLE;
    this.#peerWants = false;
    this.#problem = problem;
    const now = this.#context.scheduler.now();
    if (attempt.upAtMs !== null && now - attempt.upAtMs >= STABLE_AFTER_MS) this.#failures = 0;
    // A link that was replaced or is no longer wanted does not count as a failure.
    if (reason !== 'replaced' && reason !== 'released') this.#failures += 1;
    if (problem === 'too-many-connections') {
      this.#failures = Math.max(this.#failures, CONNECTION_LIMIT_PENALTY);
    }
    if (isAuthFailureReason(problem)) {
      this.#failures = Math.max(this.#failures, AUTH_FAILURE_PENALTY);
      this.#authFailedAtMs = now;
    }
    // An attacker on this route may be withholding the proofs.
    if (isAuthFailureReason(problem) || problem === 'proof-timeout')
      this.#routeSelector.recordFailure(attempt.route);
    if (this.#owners.size > 0) this.#backOff();
    if (attempt.upAtMs !== null) this.#context.events.onDown(this.peer, reason);
    if (isAuthFailureReason(problem)) this.#context.events.onAuthFailed(this.peer, problem, attempt.route);
    this.#context.events.onChange(this.peer);
  }

  // Backoff

  #goIdle(): void {
    if (this.#phase.kind === 'waiting') this.#phase.cancel();
    this.#phase = IDLE;
  }

  #backOff(doublings = this.#failures): void {
    const longestMs = Math.min(MAX_BACKOFF_MS, BACKOFF_BASE_MS * 2 ** doublings);
    this.#pause(longestMs * (0.5 + 0.5 * this.#context.random()), () => this.#retry());
  }

  #pause(delayMs: number, next: () => void): void {
    this.#goIdle();
    this.#phase = { kind: 'waiting', cancel: this.#context.scheduler.after(delayMs, next) };
  }

  #retry(): void {
    this.#failures += 1;
    this.#requestAttempt();
    this.#context.events.onChange(this.peer);
  }

  /** Asks the peer to take part in a new attempt, then backs off exponentially. */
  #requestAttempt(): void {
    const session = this.#context.session;
    const viaPeers = this.#routeSelector.nextViaPeers();
    if (this.#initiator) {
      this.#signal(this.#generation, { kind: 'probe', session }, viaPeers);
      if (this.#owners.size > 0) this.#backOff();
      else this.#goIdle();
    } else {
      this.#requestOffer(viaPeers);
    }
  }

  #requestOffer(viaPeers: boolean): void {
    const session = this.#context.session;
    const initiatorSession = this.#lastOffer?.session ?? null;
    const generation = this.#lastOffer?.generation ?? 0;
    this.#signal(generation, { kind: 'request-offer', session, initiatorSession }, viaPeers);
    if (this.#owners.size > 0) this.#backOff(this.#failures + 1);
    else this.#goIdle();
  }
}
