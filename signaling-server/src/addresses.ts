import type { IncomingMessage } from 'node:http';
import type { NetworkInterfaceInfo } from 'node:os';
import type { Logger } from 'pino';
import { type Interfaces, type Network, NetworkMonitor } from './network.js';

type Candidate = NetworkInterfaceInfo & { readonly name: string };

const bridgeName =
  /^(docker|br-|veth|virbr|vmnet|vmenet|vboxnet|vnic|lx[cd]br|incusbr|podman|cni)|VirtualBox|VMware/i;
/** Host adapters of VirtualBox, VMware, Hyper-V, Parallels and LXD. Windows often names them just "Ethernet 2". */
const bridgeMac = /^(0a:00:27|00:50:56:c0|00:15:5d|00:1c:42|00:16:3e)/i;
const tunnelName = /^(u?tun|tap|wg|ppp|ipsec|tailscale|zt)|VPN|WireGuard|ZeroTier/i;
/** No hardware address at all, or an adapter of OpenVPN, Cisco, Fortinet or GlobalProtect. */
const tunnelMac = /^(00:00:00:00:00:00|00:ff|00:05:9a|00:09:0f|02:50:41)/i;
const privateAddress = /^(192\.168\.|10\.|172\.(1[6-9]|2\d|3[01])\.)/;
/** Link-local addresses, and the IPv4 address that a host on an IPv6-only network gives itself (RFC 7335). */
const unreachableAddress = /^(169\.254\.|fe[89ab].:|192\.0\.0\.[0-7]$)/i;

/**
 * Ranks an address for invitations; lower is better. The default route decides, unless it leads into a VPN, where no phone in the
 * room is. The other criteria are guesses for that case and for a hotspot without a default route.
 */
function rank({ name, mac, netmask, family, address }: Candidate, routed: readonly string[]): number {
  const isRouted = routed.includes(address);
  const penalties = [
    !isRouted && (bridgeName.test(name) || bridgeMac.test(mac)),
    tunnelName.test(name) || tunnelMac.test(mac) || netmask === '255.255.255.255',
    family === 'IPv6',
    !isRouted,
    // A machine that is the gateway of a network has usually created it, for virtual machines.
    address.endsWith('.1'),
    !privateAddress.test(address),
  ];
  return penalties.reduce((sum, applies) => 2 * sum + Number(applies), 0);
}

const everywhere = ['0.0.0.0', '::'];
const loopback = /^((.+\.)?localhost|(::ffff:)?127\.[\d.]+|::1)$/;

/** Where a server listens. */
export type Place = {
  readonly scheme: 'http' | 'https';
  readonly host: string;
  readonly port: number;
  /** Those of its certificate, by which alone browsers believe that it is the server. */
  readonly names: readonly string[];
};

/** With IPv6 in brackets, and without the port that browsers assume. */
function urlOf({ scheme, port }: Place, host: string): string {
  return new URL(`${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}`).origin;
}

/** The address for this machine's own browser. Loopback is a secure context, a LAN address is not without HTTPS. */
export function localAddress(place: Place): string {
  const [name = everywhere.includes(place.host) ? 'localhost' : place.host] = place.names;
  return urlOf(place, name);
}

/** Returns the host name in a Host header, or null if it means the machine that sent the request. */
function remoteHostname(hostHeader: string | undefined): string | null {
  const url = `http://${hostHeader ?? ''}`;
  if (!URL.canParse(url)) return null;
  const { hostname } = new URL(url);
  const bare = hostname.replaceAll(/[[\]]/g, '');
  return loopback.test(bare) || everywhere.includes(bare) ? null : hostname;
}

/** Whether a request from the address `peer` comes from a browser on this machine that opened a loopback URL. */
export function isLocalRequest(peer: string | undefined, hostHeader: string | undefined): boolean {
  return loopback.test(peer ?? '') && remoteHostname(hostHeader) === null;
}

/**
 * The host of this server as others name it to reach it, for a page that came from `pageHost` (a Host header): the page's own address
 * for it, or, for a page on this very machine, its first address in the network. Null where there is none.
 */
export function reachableHost(pageHost: string | undefined, [first]: readonly string[]): string | null {
  return remoteHostname(pageHost) ?? (first === undefined ? null : new URL(first).hostname);
}

/** Returns the URLs at which other machines can reach the server, best first. `routed`: source addresses of the default routes. */
export function lanAddresses(place: Place, interfaces: Interfaces, routed: readonly string[] = []): string[] {
  const { host } = place;
  if (loopback.test(host)) return [];
  const names = place.names.filter((name) => !loopback.test(name));
  if (names.length > 0) return names.map((name) => urlOf(place, name));
  if (!everywhere.includes(host)) return [urlOf(place, host)];
  return Object.entries(interfaces)
    .flatMap(([name, addresses = []]) => addresses.map((address) => ({ name, ...address })))
    .filter(({ family }) => family === 'IPv4' || host === '::')
    .filter(({ internal, address }) => !internal && !unreachableAddress.test(address))
    .sort((a, b) => rank(a, routed) - rank(b, routed))
    .map(({ address }) => urlOf(place, address));
}

/** The current LAN addresses of a running server. */
export class LanAddresses extends NetworkMonitor {
  /** `onChange` is called when the best address has changed. */
  constructor(
    private readonly place: () => Place,
    read: () => Promise<Network>,
    log: Logger,
    onChange: () => void,
  ) {
    super({
      read,
      onChange: (previous) => {
        if (this.list(previous)[0] !== this.list()[0]) onChange();
      },
      onError: (error) =>
        log.warn({ err: error }, 'could not list the network interfaces; name an address with --host'),
    });
  }

  list({ interfaces, routed } = this.current): string[] {
    return lanAddresses(this.place(), interfaces, routed);
  }

  /** Only a page on this machine gets the list. Any other invites to its own URL, which also works behind a proxy or NAT. */
  visibleTo({ socket, headers }: IncomingMessage): string[] {
    return isLocalRequest(socket.remoteAddress, headers.host) ? this.list() : [];
  }
}
