/*
 * Encodes ZooKeeper client requests (see zookeeper.jute). Numbers are big-endian, and strings, buffers and
 * messages are length-prefixed.
 */

const types = { create: 1, setData: 5 } as const;
const allPermissions = 31;
const anyVersion = -1;

/** Encodes a request for a new session that expires after `sessionTimeoutMs` of inactivity. */
export function encodeConnectRequest(sessionTimeoutMs: number): Buffer {
  const [protocol, lastZxid, session, password] = [int(0), long(0n), long(0n), buffer(Buffer.alloc(16))];
  return message(protocol, lastZxid, int(sessionTimeoutMs), session, password);
}

/** Encodes a request to create an empty persistent znode with an open ACL. */
export function encodeCreateRequest(xid: number, path: string): Buffer {
  const access = [int(1), int(allPermissions), text('world'), text('anyone')];
  const persistent = int(0);
  return message(int(xid), int(types.create), text(path), text(''), ...access, persistent);
}

export function encodeSetDataRequest(xid: number, path: string, data: string): Buffer {
  return message(int(xid), int(types.setData), text(path), text(data), int(anyVersion));
}

/** Parses the header of any response except the connect response. `error` is 0 on success. */
export function parseReplyHeader(answer: Buffer): { readonly xid: number; readonly error: number } {
  return { xid: answer.readInt32BE(0), error: answer.readInt32BE(12) };
}

/** Reassembles length-prefixed messages from a stream that may be split at any byte. */
export class MessageFramer {
  #rest: Buffer = Buffer.alloc(0);

  /** Adds a chunk and returns the messages that it completes, without their length prefixes. */
  take(part: Buffer): readonly Buffer[] {
    const all = this.#rest.length === 0 ? part : Buffer.concat([this.#rest, part]);
    const complete: Buffer[] = [];
    let at = 0;
    while (all.length >= at + 4) {
      const end = at + 4 + all.readInt32BE(at);
      if (all.length < end) break;
      complete.push(all.subarray(at + 4, end));
      at = end;
    }
    this.#rest = all.subarray(at);
    return complete;
  }
}

const message = (...fields: readonly Buffer[]): Buffer => buffer(Buffer.concat(fields));
const buffer = (bytes: Buffer): Buffer => Buffer.concat([int(bytes.length), bytes]);
const text = (given: string): Buffer => buffer(Buffer.from(given));

function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function long(value: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
}
