/**
 * Keeps one address from occupying a whole server. An address may use every free connection, because a school often
 * shares one. On a full server, it loses those beyond half of the limit to other addresses.
 */
export class ConnectionShares<Connection extends { once(event: 'close', listener: () => void): unknown }> {
  readonly #byAddress = new Map<string, Set<Connection>>();

  constructor(
    private readonly maxConnections: number,
    private readonly close: (connection: Connection) => void,
  ) {}

  track(address: string, connection: Connection): void {
    const connections = this.#byAddress.get(address) ?? new Set();
    this.#byAddress.set(address, connections.add(connection));
    connection.once('close', () => {
      if (connections.delete(connection) && connections.size === 0) this.#byAddress.delete(address);
    });
  }

  /** Closes the newest connections of another address that is beyond its share, if `total` exceeds the limit. */
  makeSpaceFor(address: string, total: number): void {
    const excess = total - this.maxConnections;
    if (excess <= 0) return;
    const share = Math.ceil(this.maxConnections / 2);
    for (const [other, connections] of this.#byAddress)
      if (other !== address && connections.size > share)
        for (const connection of [...connections].slice(share).slice(-excess)) {
          connections.delete(connection);
          this.close(connection);
        }
  }
}
