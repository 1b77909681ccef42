/** Where phones find the check. */
export type Places = {
  /** The check's page, without a query. */
  readonly page: URL;
  /** The signaling server. */
  readonly server: URL;
  /** Other addresses of the server's machine, which may be in another network. */
  readonly others: readonly string[];
  /** The server has no name, so it most likely runs on the teacher's laptop. */
  readonly isLaptop: boolean;
};

/** Whether this address means another machine to whoever else opens it. */
export function isLoopback({ hostname }: URL): boolean {
  return /^((.+\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}

/** The host's own addresses for page and server, or, where those are of loopback, the server's first address in the network. */
export function placesOf(pageUrl: string, serverUrl: string, lanAddresses: readonly string[]): Places {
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
