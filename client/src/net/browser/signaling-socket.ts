import type { ClientToServerEvents, ServerToClientEvents } from '@quorate/shared/wire';
import type { Socket } from 'socket.io-client';
import {
  createConnectionClosedError,
  createServerUnreachableError,
  parseHandshakeRefusal,
  type SignalingError,
} from './signaling-error.js';

export type SignalingSocket = Socket<ServerToClientEvents, ClientToServerEvents>;

/**
 * Resolves once the server has accepted the socket's connection. Rejects with a `SignalingError` if the server
 * refuses it, if `closed` is aborted, or after `timeoutMs`, in which case it first calls `onTimeout`.
 */
export function waitForConnection(
  socket: SignalingSocket,
  timeoutMs: number,
  closed: AbortSignal,
  onTimeout: () => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (error?: SignalingError) => {
      clearTimeout(timer);
      socket.off('connect', onConnect).off('connect_error', onConnectError);
      closed.removeEventListener('abort', onClosed);
      if (error) reject(error);
      else resolve();
    };
    const onConnect = () => finish();
    const onClosed = () => finish(createConnectionClosedError());
    const onConnectError = (error: Error) => {
      // Any error other than a refusal is a network error, and the network may recover before the timeout.
      const refusal = parseHandshakeRefusal(error);
      if (refusal) finish(refusal);
    };
    const timer = setTimeout(() => {
      onTimeout();
      finish(createServerUnreachableError());
    }, timeoutMs);
    socket.on('connect', onConnect).on('connect_error', onConnectError);
    closed.addEventListener('abort', onClosed);
  });
}
