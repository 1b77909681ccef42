import { describe, expect, test } from 'vitest';
import { parseInvitation } from './invitation.js';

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
