import { connect } from 'node:net';

/**
 * Opens a WebSocket over raw TCP, sends each packet as a text frame, and then sends `garbage` without any
 * framing.
 */
export function sendRawWebSocketData(
  port: number,
  packets: readonly Uint8Array[],
  garbage: Uint8Array,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1');
    let begun = false;
    socket.on('data', () => {
      if (begun) return;
      begun = true;
      for (const packet of packets) socket.write(textFrame(packet));
      // `end` waits until all data is written, and the server may close the connection before that.
      socket.end(garbage);
    });
    socket.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'ECONNRESET' && error.code !== 'EPIPE') reject(error);
    });
    socket.on('close', () => resolve());
    socket.write(
      `${[
        'GET /socket.io/?EIO=4&transport=websocket HTTP/1.1',
        `Host: 127.0.0.1:${port}`,
        'Upgrade: websocket',
        'Connection: Upgrade',
        'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==',
        'Sec-WebSocket-Version: 13',
      ].join('\r\n')}\r\n\r\n`,
    );
  });
}

/**
 * Encodes a text frame (RFC 6455, section 5.2) with an all-zero mask. The payload must not exceed 65,535
 * bytes.
 */
function textFrame(payload: Uint8Array): Uint8Array {
  const { length } = payload;
  const head = length < 126 ? [0x81, 0x80 | length] : [0x81, 0xfe, length >> 8, length & 0xff];
  return Uint8Array.from([...head, 0, 0, 0, 0, ...payload]);
}
