import { expect, test, vi } from 'vitest';
import { openBackupConnection } from './backup-connection.js';

const offer = { type: 'offer', sdp: 'v=0' } as const;

function open() {
  const channel = Object.assign(new EventTarget(), { readyState: 'open' as const, send: vi.fn() });
  const backup = openBackupConnection(channel, (events) => ({ events, signal: vi.fn() }));
  const receive = (data: unknown) => channel.dispatchEvent(new MessageEvent('message', { data }));
  return { ...backup, channel, receive };
}

test('holds its signals until the peer has opened the signaling channel', () => {
  const { channel, events, receive } = open();
  events.onSignal(offer);
  expect(channel.send).not.toHaveBeenCalled();
  receive('null');
  expect(channel.send.mock.calls.flat()).toEqual(['null', JSON.stringify(offer)]);
});

test('ignores invalid signals, and limits the number of valid ones', () => {
  const { signal, receive } = open();
  for (const data of ['{', '{}', '7', new ArrayBuffer(1)]) receive(data);
  expect(signal).not.toHaveBeenCalled();
  for (let i = 0; i < 100; i++) receive(JSON.stringify(offer));
  expect(signal).toHaveBeenCalledTimes(60);
});
