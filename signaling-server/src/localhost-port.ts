import { connect } from 'node:net';

/** Timeout of a probe, in case a firewall drops packets on the loopback interface. */
const probeTimeoutMs = 1000;

/**
 * Rejects with EADDRINUSE if another program accepts connections at `localhost:port` over IPv4 or IPv6. A successful
 * `listen` does not rule that out: it covers one address family, and macOS and Windows let a wildcard address
 * share its port with a specific one. `scripts/port.mjs` makes the same check before anything is built.
 */
export async function requireFreeLocalhostPort(port: number): Promise<void> {
  const accepted = await Promise.all(['127.0.0.1', '::1'].map((host) => acceptsConnections(host, port)));
  if (accepted.includes(true))
    throw Object.assign(new Error(`Another program listens at localhost:${port}.`), { code: 'EADDRINUSE' });
}

function acceptsConnections(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, signal: AbortSignal.timeout(probeTimeoutMs) });
    socket.on('error', () => resolve(false));
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });
}
