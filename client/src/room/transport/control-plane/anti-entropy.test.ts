import type { NodeId } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import {
  createSigner,
  createTabRecord,
  openTestRoom,
  signBroadcast,
  signChange,
  testRoomCode,
} from '../../../../testing/room/fixtures.js';
import { stub } from '../../../../testing/room/stub.js';
import type { SignedBroadcast } from '../../members/tabs/signed-broadcast.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  type RoomDocumentVersion,
} from '../../state/document/signed.js';
import { AntiEntropy } from './anti-entropy.js';
import type { ControlMessage } from './messages.js';

function tab(name: string, stamp: number): SignedBroadcast {
  const record = createTabRecord(name.padEnd(26, 'a'), { stamp });
  return signBroadcast(testRoomCode, record.publicKey, { type: 'tab', tab: record }, { origin: record.id });
}

const host = createSigner();
const first = openTestRoom(host);
const second = signChange(first, host, { kind: 'speed', speed: 0.5 });

/** Creates two linked tabs with different state. Messages are delivered immediately. */
function pair(
  versions: readonly (RoomDocumentVersion | null)[],
  tabs: readonly (readonly SignedBroadcast[])[],
  isLarge = false,
) {
  const records: SignedBroadcast[] = [];
  const sent: ControlMessage['type'][] = [];
  const sides = [0, 1].map((side) => {
    const roster = new Map(tabs[side]?.map((record) => [record.origin, record]));
    const state = { version: versions[side] ?? null };
    const entropy: AntiEntropy = new AntiEntropy(
      stub({
        document: state,
        reachability: { peers: new Set([`${1 - side}`]), isLargeRoom: isLarge },
        presence: { sharedRecords: () => [...roster.values()] },
        roster: { getSigned: (id) => ({ signed: roster.get(id) ?? expect.unreachable(), isVerified: true }) },
        controlPlane: {
          send: (to, message) => {
            sent.push(message.type);
            sides[Number(to)]?.take(`${side}`, message);
            return 'sent';
          },
        },
      }),
    );
    const take = (from: NodeId, message: ControlMessage): void => {
      if (message.type === 'digest') return entropy.compare(from, message);
      if (message.type !== 'sync') throw new Error(`unexpected message ${message.type}`);
      records.push(...message.tabs);
      for (const record of message.tabs)
        if (record.stamp > (roster.get(record.origin)?.stamp ?? 0)) roster.set(record.origin, record);
      if (message.document !== null) {
        const version = decodeDocumentVersion(message.document, testRoomCode);
        if (state.version === null || compareDocumentVersions(version, state.version) > 0)
          state.version = version;
      }
      if (message.requestedBuckets) entropy.sendState(from, message.requestedBuckets);
    };
    return { entropy, take, known: () => ({ ...state, tabs: [...roster.values()] }) };
  });
  return { sides, sent, records };
}

test('two tabs with different state converge after one sends the other a hash of its state', () => {
  const { sides, sent } = pair(
    [first, second],
    [
      [tab('ada', 5), tab('jun', 1)],
      [tab('ada', 4), tab('jun', 2), tab('lea', 1)],
    ],
  );
  sides[0]?.entropy.sendDigest();
  expect(sides[0]?.known()).toEqual(sides[1]?.known());
  expect(sides[0]?.known()).toMatchObject({
    version: second,
    tabs: [{ stamp: 5 }, { stamp: 2 }, { stamp: 1 }],
  });
  expect(sent).toEqual(['digest', 'sync', 'sync']);
});

test("a tab with no state receives its neighbour's, after which the two exchange only hashes", () => {
  const { sides, sent } = pair([null, first], [[], [tab('ada', 1)]]);
  sides[1]?.entropy.sendDigest();
  expect(sides[0]?.known()).toEqual({ version: first, tabs: [tab('ada', 1)] });
  sent.length = 0;
  for (const { entropy } of sides) entropy.sendDigest();
  expect(sent).toEqual(['digest', 'digest']);
});

test('a tab sends its state hash to each neighbour in turn, and sends nothing if it has no neighbour', () => {
  const asked: NodeId[] = [];
  const peers = new Set<NodeId>();
  const entropy = new AntiEntropy(
    stub({
      document: { version: null },
      reachability: { peers, isLargeRoom: false },
      presence: { sharedRecords: () => [] },
      controlPlane: {
        send: (to) => {
          asked.push(to);
          return 'sent';
        },
      },
    }),
  );
  entropy.sendDigest();
  for (const peer of ['x', 'y', 'z']) peers.add(peer);
  for (let turn = 0; turn < 3; turn += 1) entropy.sendDigest();
  expect(asked.sort()).toEqual(['x', 'y', 'z']);
});

test('in a large room, one outdated record does not make the tabs exchange all records', () => {
  const common = Array.from({ length: 200 }, (_, i) => tab(`tab${i}`, 1));
  const { sides, records } = pair(
    [first, first],
    [
      [...common, tab('ada', 2)],
      [...common, tab('ada', 1)],
    ],
    true,
  );
  sides[0]?.entropy.sendDigest();
  expect(sides[1]?.known()).toEqual(sides[0]?.known());
  expect(records.length).toBeLessThan(20);
});
