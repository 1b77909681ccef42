// @module-tag seeded
import { signal } from '@preact/signals';
import { listSeeds } from '@quorate/shared/testing/seeds';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { RandomRun } from '../../../testing/dev/random-run.js';
import { findCoveredShapes } from '../../../testing/lessons/check-figure.js';
import { drawFrames, stubBrowser } from '../../../testing/live/virtual-browser.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import { languageCodes, overrideLanguage } from '../../ui/text/language.js';
import { reducers } from '../reducers.js';
import { getRunProtocolText } from '../run-protocol.js';
import { createStores, type Stores } from '../stores/index.js';
import { getPicture } from './use-picture.js';

beforeEach(() => stubBrowser());
afterEach(() => overrideLanguage('en'));

/** The sizes of the nodes' panel and of the logs' panel on each screen, in figure units. */
const screens = {
  portrait: [
    { width: 366, height: 320 },
    { width: 366, height: 172 },
  ],
  landscape: [
    { width: 356, height: 200 },
    { width: 267, height: 200 },
  ],
  laptop: [
    { width: 540, height: 380 },
    { width: 430, height: 360 },
  ],
  projector: [
    { width: 388, height: 310 },
    { width: 290, height: 310 },
  ],
} as const;

const cases = [
  ...['raft', 'pbft', 'zab', 'multi-paxos', 'paxos'].flatMap((protocol) =>
    [3, 4, 5, 9].map((size) => [protocol, size] as const),
  ),
  ...['gossip', 'reliable', 'best-effort'].map((protocol) => [protocol, 4] as const),
  ['gossip', 30] as const,
];

test.each(cases)(
  '%s with %i nodes: nothing is covered, and the labels match the nodes',
  async (protocol, size) => {
    for (const seed of listSeeds([1], 5)) {
      const run = await RandomRun.start(protocol, size, seed + size);
      const stores = createStores({ cluster: run.cluster, room: null, connection: null }, signal(reducers));
      for (let step = 0; step < (size > 5 ? 8 : 20); step += 1) {
        await run.step();
        await drawFrames();
        await overrideLanguage(languageCodes[step % languageCodes.length] ?? 'en');
        const picture = getPicture(stores);
        const [nodes, logs] = [picture.drawNodes().panel, picture.drawLogs()];
        for (const [screen, sizes] of Object.entries(screens))
          expect(
            [...findCoveredShapes(nodes, sizes[0]), ...findCoveredShapes(logs, sizes[1])],
            `seed ${seed}, step ${step}, ${screen}`,
          ).toEqual([]);
        expectTrueLabels(run, stores);
      }
    }
  },
);

function expectTrueLabels({ cluster }: RandomRun, stores: Stores): void {
  const { roles, wording } = getRunProtocolText(cluster);
  const { actors, rows } = getPicture(stores);
  for (const [i, actor] of actors.entries()) {
    const isUp = cluster.run?.history.cluster.node(actor.id).up;
    expect(actor.isCrashed === true).toBe(!isUp);
    const real = cluster.readStatus().nodes[actor.id]?.observation;
    if (!isUp || real === undefined || getProtocolKind(cluster) !== 'log') continue;
    expect(actor.role?.text).toContain(roles[real.role]);
    if (!actor.isByzantine) expect(actor.role?.text).toContain(wording.epochLabel(real.epoch));
    expect(actor.isLeader).toBe(real.leader === actor.id);
    const committed = real.slots?.executed ?? real.commitIndex;
    for (let index = 1; index <= committed; index += 1)
      expect(rows[i]?.getCell(index).isCommitted).toBe(true);
    expect(rows[i]?.getCell(committed + 1).isCommitted).not.toBe(true);
  }
}
