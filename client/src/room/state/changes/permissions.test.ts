import { describe, expect, test } from 'vitest';
import { createSigner, openTestRoom, signChange } from '../../../../testing/room/fixtures.js';
import type { RoomDocument } from '../document/document.js';
import { checkDocumentChangePermission } from './change-rules.js';
import { type DocumentChangeKind, DocumentChangeSchema } from './changes.js';
import { checkControlPermission, checkCrashOrRestartPermission, getRoomRole } from './permissions.js';

const [host, ada, eve] = [createSigner(), createSigner(), createSigner()];
const version = signChange(openTestRoom(host), host, { kind: 'appoint', node: ada.node });

const permit = (permissions: RoomDocument['studentPermissions']) =>
  signChange(version, host, { kind: 'setStudentPermissions', permissions });

const kinds: readonly DocumentChangeKind[] = DocumentChangeSchema.options.map(
  ({ entries }) => entries.kind.literal,
);
const hostOnly: readonly DocumentChangeKind[] = ['appoint', 'dismiss', 'end'];
const notStudents: readonly DocumentChangeKind[] = [
  'signalingEnabled',
  ...hostOnly,
  'openPoll',
  'advancePoll',
  'recount',
  'withdraw',
  'setLesson',
  'setLessonView',
  'setGroupLesson',
  'setSeating',
  'seat',
  'vacateSeat',
  'join',
  'claimSeat',
  'answerClaim',
  'assign',
  'restoreActivity',
  'pauseGroups',
  'moveGroups',
  'setLab',
  'countersign',
  'reaffirm',
  'setGroupSettings',
  'setVerdict',
  'setStudentPermissions',
  'recordParticipation',
  'setPresets',
  'hideWord',
  'showWord',
  'rename',
  'remove',
  'admit',
  'addSpare',
  'lock',
  'unlock',
  'reveal',
  'endByzantine',
  'breakpointHit',
];

describe('permissions', () => {
  test('assigns the roles of host, co-host and student', () => {
    expect([host, ada, eve].map(({ node }) => getRoomRole(version, node))).toEqual([
      'host',
      'co-host',
      'student',
    ]);
    expect(getRoomRole(null, host.node)).toBe('student');
  });

  test('only the host may appoint or dismiss co-hosts and end the room', () => {
    for (const kind of kinds) {
      expect(checkDocumentChangePermission(version, host.node, { kind }), kind).toBeNull();
      expect(checkDocumentChangePermission(version, ada.node, { kind }), kind).toBe(
        hostOnly.includes(kind) ? 'not-host' : null,
      );
    }
  });

  test.each(['nothing', 'own-node'] as const)(
    'denies all document changes to students with the %s permission',
    (studentPermissions) => {
      const permitted = permit(studentPermissions);
      for (const kind of kinds)
        expect(checkDocumentChangePermission(permitted, eve.node, { kind }), kind).toBe('not-host');
      expect(checkControlPermission(permitted, eve.node)).toBe('not-host');
      expect(checkCrashOrRestartPermission(permitted, eve.node, ada.node)).toBe('not-host');
      expect(checkCrashOrRestartPermission(permitted, eve.node, eve.node)).toBe(
        studentPermissions === 'nothing' ? 'not-allowed' : null,
      );
      expect(checkCrashOrRestartPermission(permitted, ada.node, ada.node)).toBeNull();
      expect(checkCrashOrRestartPermission(permitted, ada.node, eve.node)).toBeNull();
    },
  );

  test('lets students with full permissions control the cluster but not administer the room', () => {
    const permitted = permit('everything');
    for (const kind of kinds)
      expect(checkDocumentChangePermission(permitted, eve.node, { kind }), kind).toBe(
        notStudents.includes(kind) ? 'not-host' : null,
      );
    expect(checkCrashOrRestartPermission(permitted, eve.node, ada.node)).toBeNull();
  });

  test('lets a student publicly announce the Byzantine behaviour of their own node only', () => {
    const permitted = permit('nothing');
    expect(checkDocumentChangePermission(permitted, eve.node, { kind: 'reveal', node: eve.node })).toBeNull();
    expect(checkDocumentChangePermission(permitted, eve.node, { kind: 'reveal', node: ada.node })).toBe(
      'not-host',
    );
    expect(checkDocumentChangePermission(permitted, ada.node, { kind: 'reveal', node: eve.node })).toBeNull();
    const removed = signChange(permitted, host, { kind: 'remove', nodes: [eve.node], admitted: [] });
    expect(checkDocumentChangePermission(removed, eve.node, { kind: 'reveal', node: eve.node })).toBe(
      'not-host',
    );
    expect(checkDocumentChangePermission(null, eve.node, { kind: 'reveal', node: eve.node })).toBe(
      'not-host',
    );
  });

  test('denies control to a removed tab even when students have full permissions', () => {
    const removed = signChange(permit('everything'), host, {
      kind: 'remove',
      nodes: [eve.node],
      admitted: [],
    });
    expect(checkControlPermission(removed, eve.node)).toBe('not-host');
  });

  test('lets a tab control only its own node until it has received the room document', () => {
    expect(checkCrashOrRestartPermission(null, eve.node, eve.node)).toBeNull();
    expect(checkCrashOrRestartPermission(null, host.node, eve.node)).toBe('not-host');
    expect(checkDocumentChangePermission(null, host.node, { kind: 'end' })).toBe('not-host');
  });
});

describe('a student’s own links', () => {
  const cut = (id: string, from: string, to: string) => ({ id, fault: { kind: 'cut', from, to } }) as const;
  const faults = [cut('own', eve.node, '*'), cut('other', ada.node, '*')];
  const incoming = cut('new', '*', eve.node);
  const check = (fields: object, document: object = {}) => {
    const runs = [{ id: 'run', faults }] as RoomDocument['runs'];
    const change = { kind: 'faults', run: 'run', end: [], add: [], ...fields } as const;
    return checkDocumentChangePermission(
      { ...version, document: { ...version.document, runs, ...document } },
      eve.node,
      change,
    );
  };

  test('can be cut and restored where the student may crash the node', () => {
    for (const change of [{ add: [incoming] }, { end: ['own'] }]) {
      expect(check(change)).toBeNull();
      expect(check(change, { studentPermissions: 'nothing' })).toBe('not-allowed');
      expect(check(change, { poll: { phase: 'open' } })).toBe('poll-open');
      expect(check(change, { lesson: {} })).toBe('not-host');
      expect(check(change, { removed: [eve.node] })).toBe('not-host');
    }
  });

  test.each([
    { add: [cut('new', '*', ada.node)] },
    { add: [cut('new', '*', '*')] },
    { add: [{ ...incoming, id: 'other' }] },
    { add: [incoming, { ...incoming, id: 'again' }] },
    { end: ['own', 'other'] },
    { end: 'all' },
  ])('give no right to other faults (%#)', (change) => {
    expect(check(change)).toBe('not-host');
  });
});
