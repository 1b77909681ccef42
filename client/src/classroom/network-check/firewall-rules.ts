import type { IceServer } from '@quorate/runtime/wire';
import type { NetworkCheckAddresses } from './addresses.js';

/** Traffic from the students' devices that a firewall must allow. */
export type FirewallRule = {
  readonly purpose: 'server' | 'page' | 'stun' | 'direct' | 'mdns' | 'turn';
  /** The destination hostname or address, or null for other devices in the class. */
  readonly to: string | null;
  /** Ports with their protocol, such as `UDP 3478`. */
  readonly ports: readonly string[];
};

/** Matches STUN and TURN URLs (RFC 7064 and RFC 7065). */
const iceUrl = /^(stun|turn)(s?):(\[[^\]]+\]|[^:?]+)(?::(\d+))?(?:\?transport=(udp|tcp))?$/;

function webRule(purpose: FirewallRule['purpose'], { hostname, port, protocol }: URL): FirewallRule {
  const isSecure = protocol === 'https:';
  return { purpose, to: hostname, ports: [`TCP ${port || (isSecure ? 443 : 80)}`] };
}

/** Returns one rule for each distinct host among the STUN or TURN servers. */
function iceRules(purpose: 'stun' | 'turn', iceServers: readonly IceServer[]): FirewallRule[] {
  const ports = new Map<string, Set<string>>();
  for (const url of iceServers.flatMap(({ urls }) => urls)) {
    const [, scheme, secure, host = '', port = secure ? 5349 : 3478, transport = 'udp'] =
      iceUrl.exec(url) ?? [];
    if (scheme !== purpose) continue;
    const named = secure ? `TCP ${port} (TLS)` : `${transport.toUpperCase()} ${port}`;
    ports.set(host, (ports.get(host) ?? new Set<string>()).add(named));
  }
  return [...ports].map(([to, each]) => ({ purpose, to, ports: [...each] }));
}

/**
 * Lists the firewall rules for a class that uses these addresses and ICE servers, with the essential ones
 * first.
 */
export function listRequiredFirewallRules(
  { page, server }: NetworkCheckAddresses,
  iceServers: readonly IceServer[],
): FirewallRule[] {
  return [
    webRule('server', server),
    ...(page.origin === server.origin ? [] : [webRule('page', page)]),
    // Browsers use any free port for WebRTC.
    { purpose: 'direct', to: null, ports: ['UDP 1024–65535'] },
    ...iceRules('stun', iceServers),
    { purpose: 'mdns', to: '224.0.0.251', ports: ['UDP 5353'] },
    ...iceRules('turn', iceServers),
  ];
}
