// @module-tag seeded

import { pickRandom, seedRandom } from '@quorate/protocols/core';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { getSupportedStrategies } from '@quorate/runtime/faults';
import { beforeEach, test } from 'vitest';
import { SuggestedTable } from '../../../testing/live/suggested-table.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { performAction } from '../../workbench/actions/action.js';
import { togglePause } from '../../workbench/actions/page-actions.js';
import { adoptStrategy } from '../../workbench/byzantine/actions.js';
import { switchProtocol } from '../../workbench/frame/ProtocolMenu.js';
import { partitionNodes } from '../../workbench/inspector/actions.js';
import { skipSuggestion } from './actions.js';
import { identify } from './experiments.js';

beforeEach(() => stubBrowser());

type Pick = <Item>(items: readonly Item[]) => Item;

const roundCount = 4;
/** Time for a page to notice that another has fallen silent, in ms. */
const noticeMs = 12_000;
const protocols = ['raft', 'raft', 'pbft', 'pbft', ...listProtocolNames()];

function actAtRandom(table: SuggestedTable, pick: Pick): void {
  const phone = pick(table.phones);
  if (!table.awake.includes(phone)) return table.bringBack(phone);
  const { tab, stores } = phone;
  const { protocol, voters } = tab.quorate.status();
  const suggestion = table.read(phone)?.suggestion;
  const { commands } = stores;
  const actions = {
    submit: () => commands.sendMessage(pick(['pizza', 'tea'])),
    crash: () => commands.act(() => tab.quorate.crash(pick(voters))),
    restart: () => commands.act(() => tab.quorate.restart(pick(voters))),
    emptyDisk: () => commands.act(() => tab.quorate.restart(pick(voters), { emptyDisk: true })),
    partition: () => performAction(partitionNodes([...new Set([pick(voters), pick(voters)])]), stores),
    heal: () => commands.act(() => tab.quorate.faults.clear()),
    pause: () => performAction(togglePause, stores),
    lie: () =>
      performAction(
        adoptStrategy(tab.id, pick(getSupportedStrategies(findManifest(protocol ?? '')))),
        stores,
      ),
    switch: () => performAction(switchProtocol(pick(protocols)), stores),
    skip: () => suggestion && performAction(skipSuggestion(suggestion), stores),
    ...(table.awake.length > 2 && {
      close: () => table.close(phone),
      lock: () => table.room.lock(tab, false),
    }),
  };
  const [name, act] = pick(Object.entries(actions));
  table.note(`${tab.name}: ${name}`);
  act();
}

const fixedSeeds = isFull ? Array.from({ length: 40 }, (_, i) => i) : [0, 2, 8, 15];

test.each(listSeeds(fixedSeeds, 20))(
  'seed %i: after random actions, every phone shows the same suggestion, which leads to its outcome',
  { timeout: 300_000 },
  async (seed) => {
    const random = seedRandom(seed, 'try next');
    const pick: Pick = (items) => pickRandom(random, items);
    const table = await new SuggestedTable(pick([1, 2, 3, 4, 4, 4, 5]), seed).start(pick(protocols));
    for (let round = 0; round < roundCount; round += 1) {
      await table.awaitSuggestion();
      for (let count = pick([1, 3, 5]); count > 0; count -= 1) {
        actAtRandom(table, pick);
        await table.pass(pick([300, 1_500, 6_000]));
      }
      await table.pass(noticeMs);
      const suggestion = await table.awaitSuggestion();
      // A page that has missed a crash may offer a repair that turns out to answer nothing.
      if (suggestion?.experiment.follows) await table.follow();
      else if (suggestion !== null) await table.followUntilDone(identify(suggestion.experiment));
    }
  },
);
