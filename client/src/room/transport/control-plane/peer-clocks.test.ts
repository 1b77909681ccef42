import { expect, test } from 'vitest';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import { PeerClocks } from './peer-clocks.js';

function connect() {
  const [senderClock, receiverClock] = [new VirtualClock(), new VirtualClock()];
  receiverClock.advance(3_600_000);
  const [sender, receiver] = [new PeerClocks(senderClock), new PeerClocks(receiverClock)];
  sender.record('receiver', receiverClock.now());
  const send = () => sender.convert('receiver', { atMs: senderClock.now() + 5_000, timeoutMs: 5_000 });
  return { senderClock, receiverClock, sender, receiver, send };
}

test('a request expires when its sender stops waiting, although their clocks differ', () => {
  const { receiverClock, receiver, send } = connect();
  const deadline = send();
  receiverClock.advance(4_999);
  expect(receiver.isExpired(deadline)).toBe(false);
  receiverClock.advance(2);
  expect(receiver.isExpired(deadline)).toBe(true);
});

test('a request has expired if it was sent while the receiver’s clock was stopped', () => {
  const { senderClock, receiver, send } = connect();
  senderClock.advance(2_000);
  expect(receiver.isExpired(send())).toBe(true);
});

test('a request has expired if its sender does not know the receiver’s clock', () => {
  const { sender, receiver, send } = connect();
  sender.forget('receiver');
  expect(receiver.isExpired(send())).toBe(true);
});
