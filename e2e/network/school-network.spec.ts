import { test } from '../support/live.js';
import { canCreateNetworkNamespaces, launchInNamespace, NetworkNamespaces } from '../support/namespaces.js';
import { openTab, waitForFullMesh } from '../support/tabs.js';

// Network namespaces need root.
if (canCreateNetworkNamespaces()) {
  test('tabs on two machines connect when the network filters multicast @full', async ({
    server,
    launchOptions,
  }) => {
    const namespaces = await NetworkNamespaces.create(2);
    await namespaces.filterMulticast();
    const browsers = await Promise.all(
      [0, 1].map((index) => launchInNamespace(namespaces, index, launchOptions)),
    );
    try {
      const [teacher, student] = browsers.map(({ context }) => context);
      if (teacher === undefined || student === undefined) throw new Error('Expected two browsers.');
      const origin = `http://${namespaces.address}:${server.port}`;
      const first = await openTab(teacher, `${origin}/?host=1&name=ada`);
      const second = await openTab(student, `${origin}/?room=${await first.code()}&name=jun`);
      await waitForFullMesh([first, second]);
    } finally {
      for (const browser of browsers) await browser.close();
      await namespaces.close();
    }
  });
}
