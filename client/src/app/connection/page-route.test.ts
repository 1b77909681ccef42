import { describe, expect, test } from 'vitest';
import { describeBrowser } from './browser-name.js';
import { formatRoomQuery, parseFullMeshLimit, parseRoute } from './page-route.js';

describe('page routes', () => {
  test.each([
    ['', { page: 'home', room: null, key: null }],
    ['?host=1&name=Ada', { page: 'host', name: 'Ada', room: null }],
    ['?host=1', { page: 'home', room: null, key: null }],
    [
      '?room=maple-otter-42&name=%EB%AF%BC%EC%A7%80',
      { page: 'join', room: 'maple-otter-42', name: '민지', key: null },
    ],
    ['?room=maple-otter-42', { page: 'home', room: 'maple-otter-42', key: null }],
    ['?room=maple-otter-42&key=abcd', { page: 'home', room: 'maple-otter-42', key: 'abcd' }],
    ['?key=abcd', { page: 'home', room: null, key: null }],
    ['?room=maple-otter-42&watch=1', { page: 'watch', room: 'maple-otter-42', key: null }],
  ])('parses the query string "%s" into a route', (search, address) => {
    expect(parseRoute(search)).toEqual(address);
  });

  test('round-trips the routes for joining and for watching a room through the query string', () => {
    const address = { page: 'join', room: 'maple-otter-42', name: 'tiger 2 & co', key: null } as const;
    expect(parseRoute(formatRoomQuery(address))).toEqual(address);
    const watch = { page: 'watch', room: 'maple-otter-42', key: 'mq4zk7h2ws3apx6d' } as const;
    expect(parseRoute(formatRoomQuery(watch))).toEqual(watch);
    expect(parseFullMeshLimit(formatRoomQuery(watch, 4))).toBe(4);
  });

  test.each(['', '?mesh=', '?mesh=0', '?mesh=2.5', '?mesh=all'])(
    'ignores a missing or invalid `mesh` parameter in the query string %j',
    (search) => {
      expect(parseFullMeshLimit(search)).toBeUndefined();
    },
  );
});

describe('describeBrowser', () => {
  test.each([
    [
      'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/156.0.0.0 Safari/537.36',
      'Chrome/laptop',
    ],
    [
      'Mozilla/5.0 (iPhone; CPU iPhone OS 19_0 like Mac OS X) AppleWebKit/605.1.15 Version/19.0 Mobile/15E148 Safari/604.1',
      'Safari/phone',
    ],
    ['Mozilla/5.0 (Android 16; Mobile; rv:153.0) Gecko/153.0 Firefox/153.0', 'Firefox/phone'],
    [
      'Mozilla/5.0 (Windows NT 10.0) AppleWebKit/537.36 Chrome/156.0.0.0 Safari/537.36 Edg/156.0',
      'Edge/laptop',
    ],
  ])('identifies the browser and device in %s', (userAgent, name) => {
    expect(describeBrowser(userAgent)).toBe(name);
  });
});
