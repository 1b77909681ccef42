import { assert } from '@quorate/protocols/core';
import { describe, expect, test } from 'vitest';
import { runSigningSynchronously } from '../../../../testing/room/fixtures.js';
import { openTable } from '../../../../testing/table-fuzzer/open-table.js';
import { signNextDocumentVersion } from '../document/sign-document.js';

/** Opens a table of friends at which Di has become a co-host while the founder was away. */
async function openTableWithJuniorCoHost() {
  const table = await openTable(3);
  const { room, ada, di } = table;
  room.advance(3_000);
  ada.close();
  room.advance(5_000);
  di.open();
  room.advance(15_000);
  ada.open();
  room.advance(10_000);
  return table;
}

describe('a friend’s removal', () => {
  /** Lets Bo remove Di while only the server can report that to the others. */
  async function removeUnseen() {
    const table = await openTableWithJuniorCoHost();
    const { room, ada, bo, cy, di } = table;
    for (const tab of [ada, cy]) tab.close();
    room.advance(5_000);
    await room.waitFor(bo.quorate.members.remove(di.id));
    room.advance(5_000);
    di.close();
    room.lock(bo, true);
    room.advance(20_000);
    const expectRemoved = (): void => {
      room.advance(20_000);
      expect(room.server.policy?.removed).toContain(di.id);
      room.unlock(bo);
      room.advance(20_000);
      expect(bo.room.document?.removed).toContain(di.id);
      expect(bo.room.admission.policy.coHostList.coHosts).not.toContain(di.id);
    };
    return { ...table, expectRemoved };
  }

  test.each(['admits a newcomer', 'locks the room', 'renames a friend'])(
    'holds although a founder who has missed it %s',
    async (action) => {
      const { room, ada, bo, ed, expectRemoved } = await removeUnseen();
      ada.open();
      room.advance(5_000);
      if (action === 'admits a newcomer') ed.open();
      else if (action === 'locks the room') await room.waitFor(ada.quorate.members.lock());
      else await room.waitFor(ada.quorate.members.rename(bo.id, 'Bob'));
      expectRemoved();
    },
  );

  test('holds because a co-host who has missed it cannot lock the room yet', async () => {
    const { room, cy, expectRemoved } = await removeUnseen();
    cy.open();
    room.advance(5_000);
    await expect(room.waitFor(cy.quorate.members.lock())).rejects.toMatchObject({ code: 'conflict' });
    expectRemoved();
    await room.waitFor(cy.quorate.members.lock());
  });
});

describe('a dismissal that a hostile co-host shows only to the server', () => {
  async function forgeDismissal() {
    const table = await openTableWithJuniorCoHost();
    const { room, ada, di, ed } = table;
    ada.close();
    room.advance(5_000);
    ed.open();
    room.advance(10_000);
    ada.open();
    room.advance(8_000);
    const base = ada.room.roomVersion;
    assert(base !== null, 'there is no document');
    const { admission, version } = base.document;
    const document = {
      ...base.document,
      version: version + 1,
      admission: { ...admission, formerCoHosts: [ed.id] },
    };
    const coHosts = base.coHostList.coHosts.filter((node) => node !== ed.id);
    const forged = runSigningSynchronously((done) =>
      signNextDocumentVersion(di.signer, base, document, coHosts, done),
    );
    room.server.presentPolicy(forged.policy);
    room.advance(1_000);
    return { ...table, base };
  }

  test('does not keep the founder’s removal of that key from starting an epoch', async () => {
    const { room, ada, ed, base } = await forgeDismissal();
    await room.waitFor(ada.quorate.members.remove(ed.id));
    expect(ada.room.document?.admission.epoch).toBeGreaterThan(base.document.admission.epoch);
  });

  test('does not make the founder’s next control sign a co-host list', async () => {
    const { room, ada, bo, base } = await forgeDismissal();
    await room.waitFor(ada.quorate.members.rename(bo.id, 'Bob'));
    expect(ada.room.roomVersion?.coHostList).toEqual(base.coHostList);
  });
});
