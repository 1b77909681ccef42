import { expect, test } from 'vitest';
import { LabChannels } from './lab-channels.js';

/** Creates two linked pages. `ends` lists the channel ids that each page has opened or tried to open. */
function pages() {
  const ends: { readonly a: number[]; readonly b: number[] } = { a: [], b: [] };
  const told: number[] = [];
  const dropped: string[] = [];
  const up = { a: false, b: false };
  let canHandOver = true;
  const page = (self: 'a' | 'b'): LabChannels =>
    new LabChannels({
      self,
      mesh: {
        openChannel: (_, id) => {
          ends[self].push(id);
          return {} as RTCDataChannel;
        },
      },
      lab: () => ({ takeChannel: () => canHandOver, dropChannel: () => dropped.push(self) }),
      isUp: () => up[self],
      tell: (_, id) => told.push(id),
    });
  const made = { a: page('a'), b: page('b') };
  const see = (self: 'a' | 'b', isUp: boolean): void => {
    up[self] = isUp;
    const peer = self === 'a' ? 'b' : 'a';
    if (isUp) made[self].peerUp(peer);
    else made[self].peerDown(peer);
  };
  const carry = (): void => {
    for (const id of told.splice(0)) made.b.receive('a', id);
  };
  const refuse = (): void => {
    canHandOver = false;
  };
  return { ...made, ends, told, dropped, see, carry, refuse };
}

test("opens both ends with the same id, whichever side first learns that the other's node is running", () => {
  const first = pages();
  first.see('a', true);
  first.carry();
  expect(first.ends).toEqual({ a: [65], b: [] });
  first.see('b', true);
  expect(first.ends).toEqual({ a: [65], b: [65] });

  const second = pages();
  second.see('b', true);
  second.see('a', true);
  second.carry();
  expect(second.ends).toEqual({ a: [65], b: [65] });
});

test('uses a new channel id after a node restarts', () => {
  const { see, carry, ends } = pages();
  see('b', true);
  see('a', true);
  carry();
  for (const isUp of [false, true]) {
    see('b', isUp);
    see('a', isUp);
    carry();
  }
  expect(ends).toEqual({ a: [65, 66], b: [65, 66] });
});

test('sends no id if the channel cannot be transferred and ignores invalid ids', () => {
  const { a, b, refuse, see, told, ends } = pages();
  refuse();
  see('a', true);
  expect(told).toEqual([]);
  see('b', true);
  for (const id of [0, 64, 165]) b.receive('a', id);
  a.receive('b', 65);
  expect(ends).toEqual({ a: [65], b: [] });
});

test('drops the channel when the link switches to the relay and opens a new one when it switches back', () => {
  const { a, b, ends, dropped, see, carry } = pages();
  see('a', true);
  see('b', true);
  carry();
  a.followPath('b', true);
  b.followPath('a', true);
  expect(dropped).toEqual(['a', 'b']);
  a.followPath('b', false);
  carry();
  b.followPath('a', false);
  expect([ends, dropped]).toEqual([{ a: [65, 66], b: [65, 66] }, ['a', 'b']]);
});

test('opens exactly one new channel whether only the responder or both sides had switched to the relay', () => {
  for (const isBoth of [false, true]) {
    const { a, b, ends, told, see, carry } = pages();
    see('a', true);
    see('b', true);
    carry();
    b.followPath('a', true);
    b.followPath('a', false);
    const asked = told.splice(0);
    if (isBoth) for (const isRelayed of [true, false]) a.followPath('b', isRelayed);
    for (const id of asked) a.receive('b', id);
    carry();
    expect(ends).toEqual({ a: [65, 66], b: [65, 66] });
  }
});

test('a restarted node with the larger id requests a new channel, in case its peer missed the crash', () => {
  const { a, b, ends, told, see, carry } = pages();
  see('a', true);
  see('b', true);
  carry();
  b.restarted('a');
  for (const id of told.splice(0)) a.receive('b', id);
  carry();
  expect(ends).toEqual({ a: [65, 66], b: [65, 66] });
});
