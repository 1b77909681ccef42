import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { getSolution, solutions } from '../../client/testing/labs/solutions.js';
import { reducedMotionOptions, test } from '../support/live.js';
import { canCreateNetworkNamespaces, type LaunchOptions } from '../support/namespaces.js';
import { type LabTabs, openLab } from '../support/screens/labs.js';
import { EmulatedWifi, wifiProfiles } from '../support/wifi.js';

const outageMs = 10_000;
const roundTimeoutMs = 300_000;

/** Plays a lab's first rounds with a table of four. The Wi-Fi fails as one of them starts. */
async function playOnBadWifi(launchOptions: LaunchOptions, id: string, rounds: number): Promise<void> {
  test.setTimeout((rounds + 1) * roundTimeoutMs);
  const wifi = await EmulatedWifi.create();
  const server = await wifi.startServer();
  const browser = await wifi.launchBrowser(launchOptions);
  const solve = async (players: LabTabs, round: number): Promise<void> => {
    if (round === Math.min(2, rounds)) {
      // A press of Start that no other tab has confirmed would lapse during the outage.
      const hasStarted = () => (window.quorate.room().group?.lab?.phase ?? 'predict') !== 'predict';
      for (const page of players.openPages) await page.waitForFunction(hasStarted);
      wifi.profile = { ...wifiProfiles.bad, loss: 1 };
      await sleep(outageMs);
      wifi.profile = wifiProfiles.bad;
    }
    await getSolution(id, round)(players);
  };
  try {
    wifi.profile = wifiProfiles.bad;
    const context = await browser.newContext({
      ...reducedMotionOptions,
      viewport: { width: 390, height: 664 },
    });
    const { group } = await openLab(context, server.url, id, 4);
    for (let round = 1; round <= rounds; round++)
      await test.step(`round ${round}`, () => group.playRound((players) => solve(players, round)));
    for (const page of group.openPages) await expect(page.locator('.lab-verdict')).toBeHidden();
  } finally {
    await browser.close();
    await server.stop();
    await wifi.close();
  }
}

// Network namespaces need root.
if (canCreateNetworkNamespaces()) {
  test('a table solves a round on a bad Wi-Fi with an outage @full', ({ launchOptions }) =>
    playOnBadWifi(launchOptions, 'crash-raft', 1));

  for (const [id, rounds] of Object.entries(solutions))
    if (id === 'crash-raft' || id === 'break-pbft')
      test(`a table finishes ${id} on a bad Wi-Fi with an outage @sweep`, ({ launchOptions }) =>
        playOnBadWifi(launchOptions, id, rounds.length));
}
