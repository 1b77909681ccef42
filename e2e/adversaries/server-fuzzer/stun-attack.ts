import { createSocket } from 'node:dgram';
import { nextInt, pickRandom } from '@quorate/protocols/core';
import { mutateBytes, randomBytes } from '@quorate/simulator/fuzz';
import { type FuzzAttack, generateOneOf, generateSeveral } from './attack.js';

/** A binding request (RFC 8489, section 5) with `length` bytes of attributes. */
function bindingRequest(length: number): Uint8Array {
  const request = new Uint8Array(20 + length);
  request.set([0, 1, length >> 8, length, 0x21, 0x12, 0xa4, 0x42]);
  return request;
}

export const stunAttack: FuzzAttack = async ({ random, route, stunPort, count }) => {
  const datagram = () =>
    generateOneOf<Uint8Array>(random, [
      () => randomBytes(random, 64),
      () => bindingRequest(pickRandom(random, [1, 4, 1400, 9000])),
      () => mutateBytes(random, bindingRequest(nextInt(random, 0, 8)), randomBytes(random, 20)),
    ]);
  const socket = createSocket({ type: 'udp4', signal: route.signal });
  socket.on('message', () => count('STUN responses'));
  await new Promise((resolve, reject) => {
    socket.on('error', reject).on('message', resolve).on('close', resolve);
    socket.bind(0, route.localAddress, () => {
      for (const bytes of [...generateSeveral(random, 5, 20, datagram), bindingRequest(0)]) {
        count('STUN datagrams');
        socket.send(bytes, stunPort, '127.0.0.1');
      }
    });
  });
};
