import type { ConnectionSignal, MeshSignalingMessage } from '../signaling/signals.js';
import type { SignalRoute } from '../types.js';
import type { Link } from './link.js';

/** The state of one attempt to establish a link. It also represents the link while the link is up. */
export type ConnectionAttempt = {
  readonly link: Link;
  readonly generation: number;
  readonly initiatorSession: string;
  readonly cancelDeadline: () => void;
  /**
   * The signaling messages that the initiator has sent, kept so that they can be resent if the peer's page
   * comes online later.
   */
  readonly sent: MeshSignalingMessage[];
  /**
   * A random id for the peer's current page load. It is known once the peer's SDP offer or answer has
   * arrived.
   */
  peerSession: string | null;
  /**
   * Whether the peer's SDP offer or answer came through the signaling server or through another tab. If
   * authentication fails, that forwarder is the suspect.
   */
  route: SignalRoute;
  /**
   * True if this attempt sends its signaling messages through already linked tabs, when there are any,
   * instead of the server.
   */
  readonly viaPeers: boolean;
  upAtMs: number | null;
};

/**
 * Converts a connection's offer, answer or ICE candidate into the signaling message for the peer. `session`
 * identifies the sending page load.
 */
export function toMeshSignal(
  signal: ConnectionSignal,
  session: string,
  initiatorSession: string,
): MeshSignalingMessage {
  switch (signal.type) {
    case 'candidate':
      return { kind: 'candidate', session, initiatorSession, candidate: signal.candidate };
    case 'offer':
      return { kind: 'offer', session, sdp: signal.sdp };
    case 'answer':
      return { kind: 'answer', session, initiatorSession, sdp: signal.sdp };
  }
}
