import type { Link } from './link.js';
import type { ConnectionSignal, MeshSignal } from './signals.js';
import type { SignalRoute } from './types.js';

/** The state of one attempt to establish a link. It also represents the link while the link is up. */
export type ConnectionAttempt = {
  readonly link: Link;
  readonly generation: number;
  readonly initiatorSession: string;
  readonly cancelDeadline: () => void;
  /**
   * The signals that the initiator has sent, kept so that they can be resent to a peer page that connects
   * later.
   */
  readonly sent: MeshSignal[];
  /** The session id of the peer's page, known once its answer or offer has arrived. */
  peerSession: string | null;
  /**
   * The route by which the peer's session description arrived. That route determines who is at the other end.
   */
  route: SignalRoute;
  /** True if this attempt sends its signals through linked tabs when any are available. */
  readonly viaPeers: boolean;
  upAtMs: number | null;
};

/** Wraps a connection's signal in a `MeshSignal` that the page `session` sends to the peer. */
export function toMeshSignal(
  signal: ConnectionSignal,
  session: string,
  initiatorSession: string,
): MeshSignal {
  switch (signal.type) {
    case 'candidate':
      return { kind: 'candidate', session, initiatorSession, candidate: signal.candidate };
    case 'offer':
      return { kind: 'offer', session, sdp: signal.sdp };
    case 'answer':
      return { kind: 'answer', session, initiatorSession, sdp: signal.sdp };
  }
}
