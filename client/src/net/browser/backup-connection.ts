import * as v from 'valibot';
import type { Connection, ConnectionEvents } from '../mesh/connection.js';
import { parseConnectionSignal } from '../signaling/signals.js';

/** Maximum number of signaling messages that are accepted from the peer. */
const maxSignals = 64;
/** A message is lost if it arrives before the peer has opened its end of the channel, so both ends first send this. */
const ready = 'null';
const JsonSchema = v.fallback(v.pipe(v.string(), v.parseJson()), null);

/**
 * Opens a second connection to a linked peer, which must do the same. Its signals travel over `signaling`, a channel
 * of the authenticated first connection, so it needs neither the server nor a handshake.
 */
export function openBackupConnection<Backup extends Pick<Connection, 'signal'>>(
  signaling: Pick<RTCDataChannel, 'readyState'> & EventTarget & { send(text: string): void },
  connect: (events: ConnectionEvents) => Backup,
): Backup {
  const unsent = [ready];
  let received = 0;
  const send = (text: string): void => {
    if (signaling.readyState === 'open') signaling.send(text);
  };
  const flush = (): void => {
    if (received > 0) unsent.splice(0).forEach(send);
  };
  // The link depends only on the first connection.
  const ignore = (): void => undefined;
  const backup = connect({
    onSignal: (signal) => {
      unsent.push(JSON.stringify(signal));
      flush();
    },
    onReady: ignore,
    onMessage: ignore,
    onWritable: ignore,
    onIce: ignore,
    onEnd: ignore,
  });
  signaling.addEventListener('open', () => send(ready));
  signaling.addEventListener('message', (event) => {
    if (++received > maxSignals) return;
    flush();
    const signal = parseConnectionSignal(v.parse(JsonSchema, 'data' in event && event.data));
    if (signal !== null) backup.signal(signal);
  });
  return backup;
}
