import { browserIn } from './support/browser-in.js';
import { test } from './support/live.js';
import { canMakeNamespaces, Namespaces } from './support/namespaces.js';
import { meshed, openTab } from './support/tabs.js';

// Only root can make a network of its own.
if (canMakeNamespaces()) {
  test('tabs of two machines find each other where the network filters multicast @full', async ({
    server,
    launchOptions,
  }) => {
    const namespaces = await Namespaces.create(2);
    await namespaces.filterMulticast();
    const browsers = await Promise.all([0, 1].map((index) => browserIn(namespaces, index, launchOptions)));
    try {
      const [teacher, student] = browsers.map(({ context }) => context);
      if (teacher === undefined || student === undefined) throw new Error('two browsers were started');
      const origin = `http://${namespaces.address}:${server.port}`;
      const first = await openTab(teacher, `${origin}/?host=1&name=ada`);
      const second = await openTab(student, `${origin}/?room=${await first.code()}&name=jun`);
      await meshed([first, second]);
    } finally {
      for (const browser of browsers) await browser.close();
      await namespaces.close();
    }
  });
}
