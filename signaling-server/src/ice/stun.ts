import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';

/**
 * Size of a STUN message header. This and the following constants are from RFC 8489, sections 5, 14.2 and
 * 18.2.
 */
const headerBytes = 20;
const bindingRequest = 0x0001;
const bindingResponse = 0x0101;
const xorMappedAddress = 0x0020;
const magicCookie = 0x2112a442;
const families = { IPv4: 0x01, IPv6: 0x02 } as const;

/**
 * Returns the response to a STUN binding request, which contains the sender's address as XOR-MAPPED-ADDRESS.
 * Returns null for any other datagram, since browsers send only binding requests.
 */
export function createBindingResponse(
  datagram: Uint8Array,
  { address, port, family }: Pick<RemoteInfo, 'address' | 'port' | 'family'>,
): Buffer | null {
  // Sending to port 0 would throw and crash the server.
  if (port === 0) return null;
  const request = Buffer.from(datagram.buffer, datagram.byteOffset, datagram.byteLength);
  if (request.length < headerBytes || request.length !== headerBytes + request.readUInt16BE(2)) return null;
  if (request.readUInt16BE(0) !== bindingRequest || request.readUInt32BE(4) !== magicCookie) return null;
  // A dual-stack socket reports IPv4 senders as IPv4-mapped IPv6 addresses.
  const v4 = family === 'IPv4' ? address : /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(address)?.[1];
  const plain = v4 === undefined ? bytesOfIPv6(address) : v4.split('.').map(Number);
  const attribute = Buffer.alloc(8 + plain.length);
  attribute.writeUInt16BE(xorMappedAddress, 0);
  attribute.writeUInt16BE(4 + plain.length, 2);
  attribute.writeUInt8(v4 === undefined ? families.IPv6 : families.IPv4, 5);
  attribute.writeUInt16BE(port ^ (magicCookie >>> 16), 6);
  // The address is XORed with the magic cookie followed by the transaction id, both taken from the request.
  plain.forEach((byte, i) => {
    attribute.writeUInt8(byte ^ request.readUInt8(4 + i), 8 + i);
  });
  const header = Buffer.from(request.subarray(0, headerBytes));
  header.writeUInt16BE(bindingResponse, 0);
  header.writeUInt16BE(attribute.length, 2);
  return Buffer.concat([header, attribute]);
}

function bytesOfIPv6(address: string): number[] {
  const [head = '', tail] = (address.split('%', 1)[0] ?? '').split('::');
  const groups = (part: string | undefined): string[] => (part ? part.split(':') : []);
  const [before, after] = [groups(head), groups(tail)];
  const zeros = Array.from({ length: 8 - before.length - after.length }, () => '0');
  return [...before, ...zeros, ...after].flatMap((group) => {
    const value = Number.parseInt(group, 16);
    return [value >> 8, value & 0xff];
  });
}

/** Requests are dropped while this many responses are waiting for a congested network. */
const maxQueuedResponses = 1024;

export type StunServer = {
  /** The UDP port on which the server listens. */
  readonly port: number;
  readonly close: () => void;
};

/**
 * Starts a STUN server on a UDP port, or on any free port if `port` is 0. Rejects with the system error if it
 * cannot bind.
 */
export async function createStunServer(
  port: number,
  host: string,
  onError: (error: Error) => void,
): Promise<StunServer> {
  const socket: Socket = createSocket(host.includes(':') ? 'udp6' : 'udp4');
  socket.bind(port, host);
  try {
    await once(socket, 'listening');
  } catch (error) {
    socket.close();
    throw error;
  }
  socket.on('error', onError);
  socket.on('message', (datagram, sender) => {
    if (socket.getSendQueueCount() >= maxQueuedResponses) return;
    const answer = createBindingResponse(datagram, sender);
    // A failed send is equivalent to packet loss, and the browser retries.
    if (answer !== null) socket.send(answer, sender.port, sender.address, (error) => error && onError(error));
  });
  return { port: socket.address().port, close: () => socket.close() };
}
