import { expect } from '@playwright/test';
import { startDeployment } from '../bench/server-cluster/deployment.js';
import { disableWebRtc } from '../support/connections.js';
import { test } from '../support/live.js';
import { openTab, waitForLinks } from '../support/tabs.js';

/**
 * Generous timeouts, because five tabs and four processes share the machine and the test does not measure
 * Raft's speed.
 */
const slow = { electionTimeoutMinMs: 4000, electionTimeoutMaxMs: 8000, heartbeatMs: 1000 } as const;

test('tabs that relay through two signaling servers keep committing after a server is killed and Redis restarts @full', async ({
  context,
}) => {
  test.setTimeout(600_000);
  const { balancer, servers, redis, stop } = await startDeployment();
  try {
    await context.addInitScript(disableWebRtc);
    const ada = await openTab(context, `${balancer.url}/?host=1&name=Ada`);
    const code = await ada.code();
    const tabs = [ada];
    const admit = async (name: string, url = balancer.url) => {
      tabs.push(await openTab(context, `${url}/?room=${code}&name=${name}`));
      await waitForLinks(tabs, 'relayed');
    };
    // Retry, because a put that coincides with an election may get no response.
    const decide = (value: string) =>
      expect(async () => {
        await tabs.at(-1)?.submit({ op: 'put', path: '/lunch', value });
        expect(await ada.submit({ op: 'get', path: '/lunch' })).toMatchObject({ value });
      }).toPass({ timeout: 120_000 });
    await admit('Jun');
    await admit('Mia');
    for (const server of servers) expect(await server.metric('quorate_members')).toBeGreaterThan(0);
    await ada.page.evaluate((options) => window.quorate.start({ protocol: 'raft', options }), slow);
    await decide('pizza');

    await servers[0].stop();
    await admit('Sam');
    await decide('soup');

    await servers[0].start();
    await redis.stop();
    await redis.start();
    await admit('Ivy', servers[0].url);
    await decide('kimbap');
  } finally {
    await stop();
  }
});
