import { createServer } from 'node:http';
import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { defaultServerLimits } from '../limits.js';
import { limitHttpConnections } from './http-connections.js';

it('closes TCP connections of an address that holds all of them when another address connects', () => {
  // The sockets are not connected, so Node's HTTP parser must not receive them.
  const http = createServer().removeAllListeners('connection');
  limitHttpConnections(http, '/socket.io', { ...defaultServerLimits, maxConnections: 2 });
  const connect = (address: string, length: number): Socket[] =>
    Array.from({ length }, () => {
      const socket = Object.defineProperty(new Socket(), 'remoteAddress', { value: address });
      http.emit('connection', socket);
      return socket;
    });
  const countOpen = (sockets: Socket[]): number => sockets.filter(({ destroyed }) => !destroyed).length;
  const flood = connect('10.0.0.6', 4_200);
  const students = connect('10.0.0.7', 30);
  expect([flood, students, connect('10.0.0.6', 10)].map(countOpen)).toEqual([4_070, 30, 0]);
});
