import { isLoopback } from '../../net/loopback.js';

/** The addresses that phones use to join a network check. */
export type NetworkCheckAddresses = {
  /** URL of the check page, without a query string. */
  readonly page: URL;
  /** URL of the signaling server. */
  readonly server: URL;
  /** Other addresses of the server's machine, which may be on other networks. */
  readonly others: readonly string[];
  /**
   * True if the server appears to run on the teacher's laptop, because its URL has an IP address or
   * `localhost` instead of a domain name.
   */
  readonly isLaptop: boolean;
};

/**
 * Returns the page and server URLs to give to phones. If the server's URL is a loopback address, its first
 * LAN address is used instead.
 */
export function resolveNetworkCheckAddresses(
  pageUrl: string,
  serverUrl: string,
  lanAddresses: readonly string[],
): NetworkCheckAddresses {
  const page = new URL(pageUrl);
  const server = new URL(serverUrl);
  const [first, ...others] = isLoopback(server) ? lanAddresses : [];
  return {
    // A LAN address bypasses any proxy, and so the proxy's path prefix.
    page: first === undefined ? new URL(page.pathname, page.origin) : new URL('check/', first),
    server: new URL(first ?? server),
    others: others.map((address) => new URL(address).hostname),
    isLaptop: isLoopback(server) || /^[\d.]+$/.test(server.hostname),
  };
}
