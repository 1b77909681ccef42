/** The part of an address's connections that is kept for clients on their way into a room. */
const joiningShare = 1 / 16;
/** The part of an address's connections that is closed at once, so that a flood does not cause a sort per connection. */
const batchShare = 1 / 256;

/** Returns the `serial` of the room that a connection's client has joined, if any. */
type FindRoomSerial<Connection> = (connection: Connection) => number | undefined;

/**
 * Decides which connections a full server closes for a new one. An address may use every free connection, because a
 * school often shares one. A script may share it too, so the classes on that address must be affected last.
 */
export class ConnectionShares<Connection extends { once(event: 'close', listener: () => void): unknown }> {
  readonly #byAddress = new Map<string, Set<Connection>>();

  constructor(
    private readonly maxConnections: number,
    private readonly close: (connection: Connection) => void,
    private readonly findRoomSerial: FindRoomSerial<Connection>,
  ) {}

  track(address: string, connection: Connection): void {
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? new Set()).add(connection));
    connection.once('close', () => this.#forget(address, connection));
  }

  /**
   * Makes space for a connection from `address`, if `total` exceeds the limit. `total` includes that connection.
   * An address that holds more than half of the limit gives up the space, and otherwise `address` itself.
   */
  makeSpaceFor(address: string, total: number): void {
    const excess = total - this.maxConnections;
    if (excess <= 0) return;
    const share = Math.ceil(this.maxConnections / 2);
    const source = [...this.#byAddress].find(([, { size }]) => size > share)?.[0] ?? address;
    const connections = [...(this.#byAddress.get(source) ?? [])];
    const count = Math.max(excess, connections.length * batchShare);
    for (const connection of this.#listClosable(connections, connections.length > share).slice(0, count)) {
      this.#forget(source, connection);
      this.close(connection);
    }
  }

  /**
   * Returns the oldest connections that are in no room or, if those are few, the members of the newest rooms. Members cannot
   * be exempt, because a script can open rooms and admit itself.
   */
  #listClosable(connections: readonly Connection[], includesMembers: boolean): Connection[] {
    const outsiders: Connection[] = [];
    const members: { readonly connection: Connection; readonly serial: number }[] = [];
    for (const connection of connections) {
      const serial = this.findRoomSerial(connection);
      if (serial === undefined) outsiders.push(connection);
      else if (includesMembers) members.push({ connection, serial });
    }
    if (outsiders.length > Math.ceil(connections.length * joiningShare)) return outsiders;
    return members
      .reverse()
      .sort((a, b) => b.serial - a.serial)
      .map(({ connection }) => connection);
  }

  #forget(address: string, connection: Connection): void {
    const connections = this.#byAddress.get(address);
    if (connections?.delete(connection) && connections.size === 0) this.#byAddress.delete(address);
  }
}
