import { deflate, eventWords } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { encodeSystem, type News } from '../room/news/messages.js';
import { tallyIn } from '../views/model/summaries.js';
import { nth } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

function forge(attacker: VirtualTab, to: VirtualTab, origin: VirtualTab, news: News): void {
  const payload = deflate(encodeSystem(news), eventWords);
  const message = { origin: origin.id, incarnation: 2 ** 47, sequence: 1, payload };
  const gossip = { type: 'gossip', message, round: 1, isRepair: false };
  attacker.mesh.send(to.id, 'control', encodeSystem({ type: 'overlay', message: gossip }));
}

async function startRaft() {
  const lesson = virtualClass(4, 1, { isFast: true });
  const voters = lesson.tabs.slice(0, 3).map(({ id }) => id);
  const run = await lesson.answer(lesson.host.quorate.start({ protocol: 'raft', voters }));
  lesson.advance(1_500);
  return { lesson, run, host: lesson.host, ada: lesson.tab(1), eve: lesson.tab(3) };
}

test('gossip cannot forge the summary of a voter in a full mesh', async () => {
  const { lesson, host, ada, eve } = await startRaft();
  await lesson.answer(host.quorate.broadcast('pizza'));
  lesson.advance(1_000);
  const before = tallyIn(host.quorate.status().nodes);
  const state = host.room.trace.summaries.events().findLast(({ node }) => node === ada.id);
  if (state?.type !== 'state') expect.fail();
  const observation = { ...state.observation, commitIndex: 999, lastIndex: 999 };
  const events = [{ ...state, tally: [['broccoli', 100]], observation }];
  forge(eve, host, ada, { type: 'summary', events, touched: {} });
  lesson.advance(100);
  expect(tallyIn(host.quorate.status().nodes)).toEqual(before);
});

test.each(['open', 'closed'])(
  'forged gossip cannot pause a run on behalf of a voter whose tab is %s',
  async (state) => {
    const { lesson, run, host, ada, eve } = await startRaft();
    const own = eve.room.info().tabs.find(({ self }) => self);
    if (state === 'closed') ada.close();
    host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed: 1_000 }, (error) =>
      expect(error).toBeNull(),
    );
    lesson.advance(15_000);
    // The attacker claims that it still has a link to the voter.
    const tab = {
      ...{ id: eve.id, publicKey: null, name: eve.name, browser: '', joinedMs: 0, stamp: 2 ** 47 },
      ...{ watching: false, hidden: false, left: false, answered: 0, replayed: null, enlarged: null },
      lab: 'idle' as const,
      links: [...(own?.links ?? []), ada.id],
    };
    eve.mesh.send(host.id, 'control', encodeSystem({ type: 'tab', tab }));
    const serial = host.room.run?.until?.serial ?? 0;
    forge(eve, host, ada, { type: 'reached', run, serial });
    lesson.advance(500);
    expect(host.room.run).toMatchObject({ paused: false, until: { serial } });
  },
);

test('in a partial mesh, a tab receives the real broadcasts of a linked tab once and no forged ones', () => {
  const lesson = virtualClass(10, 9, { fullMeshMax: 4, isFast: true });
  lesson.advance(30_000);
  const target = nth(
    lesson.tabs.filter(({ room }) => room.links.isPartial),
    0,
  );
  const links = target.room.info().tabs.find(({ self }) => self)?.links ?? [];
  const linked = lesson.tabs.filter(({ id }) => links.includes(id));
  const [ada, eve] = [nth(linked, 0), nth(linked, 1)];
  const serials: number[] = [];
  target.room.onFlash((_node, serial) => serials.push(serial));
  forge(eve, target, ada, { type: 'flash', node: ada.id, serial: 666 });
  ada.room.flash(1);
  lesson.advance(3_000);
  expect(serials).toEqual([1]);
});
