import { readRuleChanges } from '@quorate/protocols/core';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { threeLogs } from '../../../testing/simulated-room/situations.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { openTable } from '../../../testing/table-fuzzer/open-table.js';
import type { GroupActivity } from '../../api/types.js';
import { lowestRank, signGroupDocument } from '../state/document/group-document.js';
import { encodeControlMessage } from '../transport/control-plane/messages.js';

const forgetful = { unsafeDisabledRules: ['save-vote'] };

/** Returns a page's changed rules and its number of voters. */
function describeRun({ quorate }: VirtualTab): string {
  const { options, voters, run } = quorate.status();
  const { disabledRules, quorumSizes } = readRuleChanges(options);
  return run === null
    ? 'stopped'
    : [...disabledRules, ...Object.values(quorumSizes), `of ${voters.length}`].join(' ');
}

describe('a changed quorum', () => {
  test.each(['raft', 'pbft'])(
    'makes an arrival a client under %s, until the standard rules return',
    async (protocol) => {
      const { room, ada, bo, ed, put, expectVoters } = await openTable(4, protocol);
      await room.waitFor(ada.quorate.groups.restart({ protocol, options: { quorumSize: 3 } }));
      const { run } = ada.quorate.status();
      ed.open();
      await room.advanceWithPromises(20_000);
      await put(ed, 'tea');
      expect(ed.quorate.status()).toMatchObject({ run, role: 'client', newcomers: [] });

      await room.waitFor(ed.quorate.groups.restart());
      await room.advanceWithPromises(5_000);
      expect(describeRun(bo)).toBe('3 of 4');
      await room.waitFor(bo.quorate.groups.restart({ protocol }));
      expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
    },
  );

  test('keeps its number of voters when a departure forces a new run', async () => {
    const { room, ada, bo, di, put, leave, expectVoters } = await openTable(4);
    await room.waitFor(ada.quorate.groups.restart({ protocol: 'raft', options: { quorumSize: 4 } }));
    await room.advanceWithPromises(3_000);
    leave(di);
    expectVoters('Ada', 'Bo', 'Cy', 'spare');
    expect(describeRun(bo)).toBe('4 of 4');
    await put(bo, 'soup');
  });

  test('is refused if the table cannot form it', async () => {
    const { room, ada } = await openTable(3);
    await expect(
      room.waitFor(ada.quorate.groups.restart({ protocol: 'raft', options: { quorumSize: 4 } })),
    ).rejects.toMatchObject({ code: 'bad-options' });
    expect(describeRun(ada)).toBe('of 3');
  });
});

describe('a class', () => {
  /** Starts a table of three and a table of four. */
  async function startClass(fields: Partial<Extract<GroupActivity, { kind: 'protocol' }>>) {
    // The simulated clock does not wait for a module to load.
    await import('@quorate/runtime/situation-text');
    const sim = createSimulatedRoom(8, 1, { isFast: true, hasSpares: true });
    const tables = [sim.tabs.slice(1, 4), sim.tabs.slice(4)];
    await startGroups(sim, tables, { kind: 'protocol', protocol: 'raft', ...fields });
    const [ada, bo, di] = [sim.tab(1), sim.tab(2), sim.tab(4)];
    const describeTables = async (): Promise<string[]> => {
      await sim.advanceWithPromises(6_000);
      return tables.map((tabs) => [...new Set(tabs.map(describeRun))].join(' | '));
    };
    return { sim, ada, bo, di, describeTables, teacher: sim.host.quorate };
  }

  /** Sends a version of the author's group document with other options, as a tab without the checks would. */
  function sendUnchecked(
    author: VirtualTab,
    number: number,
    receivers: readonly VirtualTab[],
    options: object = forgetful,
  ): void {
    const document = author.room.document ?? expect.fail();
    const key = { assignment: document.groupWork?.assignment?.serial ?? 0, number, generation: 0 };
    const runs = (receivers[0]?.room.document?.runs ?? []).map((run) => ({ ...run, options }));
    const header = { ...key, ...lowestRank, authors: [], progress: 100 };
    signGroupDocument(author.signer, header, { ...document, runs }, (signed) => {
      const message = { type: 'group', key, purpose: 'version', digest: 0, canReport: true } as const;
      for (const { id } of receivers)
        author.mesh.send(id, 'control', encodeControlMessage({ ...message, document: signed }));
    });
  }

  test('gives tables of any size the teacher’s quorum with the same number of voters', async () => {
    const { describeTables, teacher } = await startClass({ options: { quorumSize: 2 }, voterCount: 4 });
    expect(await describeTables()).toEqual(['2 of 4', '2 of 4']);
    expect(teacher.groups.list().map(({ report }) => report?.run?.rules)).toEqual(
      Array(2).fill({ protocol: 'raft', nodes: 4, disabledRules: [], quorumSizes: { quorumSize: 2 } }),
    );
  });

  test('lets a table change only its own rules', async () => {
    const { sim, ada, describeTables, teacher } = await startClass({});
    await sim.waitFor(ada.quorate.groups.restart({ protocol: 'raft', options: forgetful }));
    await expect(
      sim.waitFor(ada.quorate.groups.start({ kind: 'protocol', protocol: 'raft', options: forgetful })),
    ).rejects.toMatchObject({ code: 'not-host' });
    sendUnchecked(ada, 2, sim.tabs.slice(4));
    expect(await describeTables()).toEqual(['save-vote of 3', 'of 4']);
    expect(teacher.groups.list().map(({ report }) => report?.run?.rules?.disabledRules)).toEqual([
      ['save-vote'],
      undefined,
    ]);
  });

  test('lets students who may not type change the rules of the teacher’s situation', async () => {
    const { sim, ada, describeTables, teacher } = await startClass({ situation: threeLogs });
    await sim.waitFor(ada.quorate.start({ situation: { ...threeLogs, disabledRules: ['save-vote'] } }));
    expect(await describeTables()).toEqual(['save-vote of 3', 'of 3']);
    expect(teacher.groups.list()[0]?.report?.run?.logs?.map(({ line }) => line)).toEqual([0, 1, 2]);
  });

  test('refuses every start with other rules while they are locked, and still starts over', async () => {
    const options = { quorumSize: 2 };
    const { sim, ada, di, describeTables, teacher } = await startClass({
      options,
      voterCount: 3,
      locksRules: true,
    });
    await sim.waitFor(teacher.setPresets({ topic: 'Lunch', values: ['tea'], allowFreeText: true }));
    await describeTables();
    for (const start of [
      () => ada.quorate.groups.restart({ protocol: 'raft' }),
      () => ada.quorate.groups.restart({ protocol: 'raft', options: { ...options, ...forgetful } }),
      () => ada.quorate.groups.restart({ protocol: 'paxos', options: { phase1QuorumSize: 1 } }),
      () => ada.quorate.start({ situation: 'rules off: save-vote\nA: 1\nB: 1\nC: 1' }),
    ])
      await expect(sim.waitFor<unknown>(start())).rejects.toMatchObject({ code: 'rules-locked' });
    await sim.waitFor(di.quorate.stop());
    // The same quorum is unsafe among this table's four people.
    await expect(sim.waitFor(di.quorate.start({ protocol: 'raft', options }))).rejects.toMatchObject({
      code: 'rules-locked',
    });
    await sim.waitFor(di.quorate.groups.restart());
    await sim.waitFor(ada.quorate.groups.restart({ protocol: 'paxos' }));
    expect(await describeTables()).toEqual(['of 3', '2 of 3']);
  });

  test('locks the number of acceptors together with a quorum', async () => {
    const options = { proposers: 1, phase1QuorumSize: 3, phase2QuorumSize: 1 };
    const { sim, di, describeTables } = await startClass({
      protocol: 'paxos',
      options,
      voterCount: 4,
      locksRules: true,
    });
    await describeTables();
    // The same sizes are unsafe among four acceptors.
    await expect(
      sim.waitFor(di.quorate.groups.restart({ protocol: 'paxos', options: { ...options, proposers: 0 } })),
    ).rejects.toMatchObject({ code: 'rules-locked' });
  });

  test('keeps reporting on a table whose member has signed invalid options', async () => {
    const { ada, sim, describeTables, teacher } = await startClass({ protocol: 'paxos' });
    const logError = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    onTestFinished(() => logError.mockRestore());
    sendUnchecked(ada, 1, sim.tabs.slice(2, 4), { phase1QuorumSize: 1, proposers: 'all' });
    await describeTables();
    expect(teacher.groups.list()[0]?.report?.run?.rules?.quorumSizes).toEqual({ phase1QuorumSize: 1 });
  });

  test('does not run what a tab without the check has signed against the lock', async () => {
    const { sim, ada, bo, describeTables } = await startClass({ locksRules: true });
    sendUnchecked(ada, 1, sim.tabs.slice(2, 4));
    expect(await describeTables()).toEqual(['stopped', 'of 4']);
    await sim.waitFor(bo.quorate.groups.restart());
    expect(await describeTables()).toEqual(['of 3', 'of 4']);
  });

  test('keeps the lock for the next situation, and gives a lab neither the lock nor the rules', async () => {
    const { sim, teacher } = await startClass({ options: forgetful, locksRules: true });
    await sim.waitFor(teacher.groups.start({ kind: 'protocol', protocol: 'raft', situation: threeLogs }));
    expect(teacher.room().groupWork?.assignment?.activity).toMatchObject({ locksRules: true });
    await sim.waitFor(teacher.groups.start({ kind: 'lab', id: 'crash-raft' }));
    expect(JSON.stringify(teacher.room().groupWork?.assignment?.activity)).not.toMatch(/rules/i);
  });
});
