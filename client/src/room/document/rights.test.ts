import { beforeAll, describe, expect, test } from 'vitest';
import { changed, open, person } from '../testing/cast.js';
import { type Change, type ChangeKind, ChangeSchema } from './changes.js';
import { changeRefusal, labRefusal, orderRefusal, roleOf } from './rights.js';
import type { RoomVersion, Signer } from './signed.js';

let host: Signer;
let ada: Signer;
let eve: Signer;
let version: RoomVersion;

beforeAll(async () => {
  [host, ada, eve] = await Promise.all([person(), person(), person()]);
  version = await changed(await open(host), host, { kind: 'appoint', node: ada.node });
});

const permit = (students: Extract<Change, { kind: 'permit' }>['students']): RoomVersion =>
  changed(version, host, { kind: 'permit', students });

const kinds: readonly ChangeKind[] = ChangeSchema.options.map(({ entries }) => entries.kind.literal);
const hostsAlone: readonly ChangeKind[] = ['appoint', 'dismiss', 'end'];
const notStudents: readonly ChangeKind[] = [
  ...hostsAlone,
  'ask',
  'askOn',
  'recount',
  'withdraw',
  'permit',
  'words',
  'hideWord',
  'showWord',
  'rename',
  'remove',
  'readmit',
  'reveal',
  'recant',
];

describe('permissions', () => {
  test('assigns the roles of host, co-host and student', () => {
    expect([host, ada, eve].map(({ node }) => roleOf(version, node))).toEqual(['host', 'co-host', 'student']);
    expect(roleOf(null, host.node)).toBe('student');
  });

  test('allows the host every change, and a co-host all except appoint, dismiss and end', () => {
    for (const kind of kinds) {
      expect(changeRefusal(version, host.node, { kind }), kind).toBeNull();
      expect(changeRefusal(version, ada.node, { kind }), kind).toBe(
        hostsAlone.includes(kind) ? 'not-host' : null,
      );
    }
  });

  test.each(['nothing', 'own-node'] as const)('denies all document changes to students with the %s permission', async (students) => {
    const permitted = await permit(students);
    for (const kind of kinds) expect(changeRefusal(permitted, eve.node, { kind }), kind).toBe('not-host');
    expect(labRefusal(permitted, eve.node)).toBe('not-host');
    expect(orderRefusal(permitted, eve.node, ada.node)).toBe('not-host');
    expect(orderRefusal(permitted, eve.node, eve.node)).toBe(students === 'nothing' ? 'not-allowed' : null);
    expect(orderRefusal(permitted, ada.node, ada.node)).toBeNull();
    expect(orderRefusal(permitted, ada.node, eve.node)).toBeNull();
  });

  test('lets students with full permissions control the cluster but not administer the room', async () => {
    const permitted = await permit('everything');
    for (const kind of kinds)
      expect(changeRefusal(permitted, eve.node, { kind }), kind).toBe(
        notStudents.includes(kind) ? 'not-host' : null,
      );
    expect(orderRefusal(permitted, eve.node, ada.node)).toBeNull();
  });

  test('lets a student reveal only their own node as Byzantine', async () => {
    const permitted = await permit('nothing');
    expect(changeRefusal(permitted, eve.node, { kind: 'reveal', node: eve.node })).toBeNull();
    expect(changeRefusal(permitted, eve.node, { kind: 'reveal', node: ada.node })).toBe('not-host');
    expect(changeRefusal(permitted, ada.node, { kind: 'reveal', node: eve.node })).toBeNull();
    const removed = await changed(permitted, host, { kind: 'remove', node: eve.node });
    expect(changeRefusal(removed, eve.node, { kind: 'reveal', node: eve.node })).toBe('not-host');
    expect(changeRefusal(null, eve.node, { kind: 'reveal', node: eve.node })).toBe('not-host');
  });

  test('denies control to a removed tab even when students have full permissions', async () => {
    const removed = await changed(await permit('everything'), host, { kind: 'remove', node: eve.node });
    expect(labRefusal(removed, eve.node)).toBe('not-host');
  });

  test('lets a tab control only its own node before a document arrives', () => {
    expect(orderRefusal(null, eve.node, eve.node)).toBeNull();
    expect(orderRefusal(null, host.node, eve.node)).toBe('not-host');
    expect(changeRefusal(null, host.node, { kind: 'end' })).toBe('not-host');
  });
});
