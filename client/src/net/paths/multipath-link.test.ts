import { expect, test } from 'vitest';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import { MultipathLink } from './multipath-link.js';

test('resends an acknowledgement that was dropped because the send queue was full, so that the peer can continue sending', () => {
  const clock = new VirtualClock();
  let isFull = false;
  const create = (name: string, peer: () => MultipathLink): MultipathLink =>
    new MultipathLink({
      scheduler: clock,
      mayBeReplaced: () => false,
      send: (path, lane, frame) => {
        if (name === 'receiver' && isFull) return 'overflow';
        clock.after(1, () => peer().receive(path, lane, frame.slice()));
        return 'sent';
      },
      drop: () => undefined,
      isSilent: () => false,
      newEpoch: () => name,
      onUp: () => undefined,
      onDown: () => undefined,
      onPath: () => undefined,
      onFrame: () => undefined,
      onViolation: ({ message }) => expect.fail(message),
    });
  const sender: MultipathLink = create('sender', () => receiver);
  const receiver: MultipathLink = create('receiver', () => sender);
  for (const end of [sender, receiver]) end.pathUp('webrtc');
  clock.advance(10);
  isFull = true;
  const frame = new Uint8Array(64 * 1024).fill(1);
  while (sender.send('protocol', frame) === 'sent') clock.advance(10);
  isFull = false;
  sender.send('control', Uint8Array.of(1));
  clock.advance(10);
  expect(sender.send('protocol', frame)).toBe('sent');
});
