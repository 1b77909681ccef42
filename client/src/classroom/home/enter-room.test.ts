import { describe, expect, test } from 'vitest';
import { parseInvitation, parseRoomCode } from './enter-room.js';

describe('parseInvitation', () => {
  test.each([
    ['', '', null],
    [' Maple Otter 42 ', 'maple-otter-42', null],
    ['maple-otter-42', 'maple-otter-42', null],
    ['http://10.0.0.2:3000/?room=maple-otter-42', 'maple-otter-42', null],
    ['http://10.0.0.2:3000/?room=maple-otter-42&key=mq4zk7h2ws3apx6d', 'maple-otter-42', 'mq4zk7h2ws3apx6d'],
    [
      'http://10.0.0.2:3000/?key=mq4zk7h2ws3apx6d&room=maple-otter-42#cluster',
      'maple-otter-42',
      'mq4zk7h2ws3apx6d',
    ],
  ])('extracts the room code, and the host key if present, from “%s”', (typed, room, key) => {
    expect(parseInvitation(typed)).toEqual({ room, key });
  });
});

describe('parseRoomCode', () => {
  test('accepts a link, or a code with spaces or capital letters', () => {
    expect(parseRoomCode('http://192.168.1.20:3000/?room=maple-otter-42&name=x')).toBe('maple-otter-42');
    expect(parseRoomCode(' Maple Otter 42 ')).toBe('maple-otter-42');
    expect(parseRoomCode('?room=%ZZ')).toBe('%zz');
  });
});
