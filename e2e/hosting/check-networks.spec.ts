import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { expect, type Page } from '@playwright/test';
import { test as live } from '../support/live.js';
import { canCreateNetworkNamespaces, launchInNamespace, NetworkNamespaces } from '../support/namespaces.js';
import { startServer } from '../support/server.js';
import { startCoturn } from './coturn.js';
import { createNetworkMachine } from './machines.js';
import {
  countPrintedPages,
  expectCheckResult,
  expectDeviceList,
  networkCheckTimeout,
  openPage,
  readQrLink,
} from './network-check.js';

const [laptop, firstPhone, secondPhone, turnMachine] = [0, 1, 2, 3];

type Classroom = {
  readonly namespaces: NetworkNamespaces;
  addressOf(machine: number): Promise<string>;
  /** Makes these machines drop incoming packets that match an nftables rule. */
  drop(machines: readonly number[], match: string): Promise<void>;
  /**
   * Starts a server with these options, opens the network check on the laptop and joins it from both phones.
   */
  check(...options: readonly string[]): Promise<{ readonly host: Page; readonly phone: Page }>;
};

const test = live.extend<{ classroom: Classroom }>({
  classroom: async ({ launchOptions }, use) => {
    const namespaces = await NetworkNamespaces.create(4);
    const cleanups = [() => namespaces.close()];
    const check: Classroom['check'] = async (...options) => {
      const server = await startServer(0, ...options);
      cleanups.push(server.stop);
      const open = async (machine: number, url: string): Promise<Page> => {
        const { context, close } = await launchInNamespace(namespaces, machine, launchOptions);
        cleanups.push(close);
        return openPage(context, url);
      };
      const host = await open(laptop, `http://${namespaces.address}:${server.port}/check/?host=1`);
      const { href } = await readQrLink(host);
      await open(firstPhone, href);
      await expect(host.getByRole('heading', { level: 1 })).toContainText('This device', networkCheckTimeout);
      return { host, phone: await open(secondPhone, href) };
    };
    await use({
      namespaces,
      check,
      addressOf: async (machine) => (await createNetworkMachine(namespaces, machine)).address,
      drop: async (machines, match) => {
        const table = `table inet wifi { chain in { type filter hook input priority filter; iif != lo ${match} drop; }; }`;
        for (const machine of machines)
          await (await createNetworkMachine(namespaces, machine)).run('nft', table);
      },
    });
    for (const end of cleanups.reverse()) await end();
  },
});

/** Enables client isolation: each device receives packets only from the servers. */
async function isolate({ namespaces, addressOf, drop }: Classroom): Promise<void> {
  const servers = [namespaces.address, await addressOf(turnMachine)];
  for (const match of [`ip saddr != { ${servers} }`, 'meta nfproto ipv6'])
    await drop([laptop, firstPhone, secondPhone], match);
}

const twice = (line: string): string[] => [line, line];
const sheet = (host: Page) => host.locator('.check-report');

// Network namespaces need root.
if (canCreateNetworkNamespaces()) {
  test('the network check reports direct links in a network that blocks only multicast @full', async ({
    classroom,
  }) => {
    await classroom.namespaces.filterMulticast();
    const { host, phone } = await classroom.check();
    await expectCheckResult(phone, 'Ready for class', 'Keep the screen on');
    await expect(phone.getByText('Connects directly to other devices.')).toBeVisible();
    await expectDeviceList(host, twice('ready | yes | yes | not set up | yes | yes | in sync | may lock'));
    await expectCheckResult(host, 'Both devices are ready', 'keep their screens on');
    await expect(sheet(host)).not.toContainText('Some devices can’t reach each other');
  });

  test('the network check reports relayed links when Wi-Fi client isolation blocks direct ones @full', async ({
    classroom,
  }) => {
    await isolate(classroom);
    const { host, phone } = await classroom.check();
    await expectCheckResult(phone, 'Ready, via the server', 'only through the server');
    await expectDeviceList(
      host,
      twice('ready, relayed | yes | no | not set up | yes | yes | in sync | may lock'),
    );
    await expectCheckResult(host, 'Both devices are ready', 'if the server stays running');
    await expect(sheet(host)).toContainText('The usual causes are client isolation');
    await expect(sheet(host)).toContainText(
      `1${classroom.namespaces.address}TCP ${new URL(host.url()).port}`,
    );
    await expect(sheet(host)).toContainText('Rule 1 is enough for a lesson');
  });

  test("the second phone's check detects that phones can reach the laptop but not each other @full", async ({
    classroom,
  }) => {
    const phones = [firstPhone, secondPhone];
    await classroom.drop(phones, `ip saddr { ${await Promise.all(phones.map(classroom.addressOf))} }`);
    await classroom.drop(phones, 'meta nfproto ipv6');
    const { host, phone } = await classroom.check();
    await expectCheckResult(phone, 'Ready, via the server', 'only through the server');
    await expect(phone.getByText('Can’t connect to another student’s device.')).toBeVisible();
    await expectCheckResult(host, 'Both devices are ready', 'Some devices can’t connect directly');
  });

  test('the teacher receives the network check results even when no link to the phones can be established @full', async ({
    classroom,
  }) => {
    await isolate(classroom);
    const { host, phone } = await classroom.check('--relay', 'off');
    await expectCheckResult(phone, 'This device can’t join yet', 'turn on the server’s relay');
    await expectDeviceList(
      host,
      twice('can’t join | yes | no | not set up | off | yes | in sync | may lock'),
    );
    await expectCheckResult(host, '2 of 2 devices can’t join', 'Start the server without --relay off');
    await expect(sheet(host)).toContainText('The server’s relay is off.');
    expect(await countPrintedPages(host, 'Letter')).toBe(1);
  });

  test('the network check reports TURN over TCP when the network blocks both direct links and UDP @full', async ({
    classroom,
  }) => {
    await isolate(classroom);
    await classroom.drop([laptop, firstPhone, secondPhone], 'meta l4proto udp');
    const folder = await mkdtemp(path.join(tmpdir(), 'quorate-turn-'));
    const coturn = await startCoturn(await createNetworkMachine(classroom.namespaces, turnMachine), folder);
    process.env['QUORATE_TURN_SECRET'] = coturn.secret;
    try {
      const { host, phone } = await classroom.check('--turn', coturn.address);
      await expectCheckResult(phone, 'Ready, via TURN', 'through the TURN server');
      await expectDeviceList(
        host,
        twice('ready, via TURN | yes | no | yes | yes | yes | in sync | may lock'),
      );
      await expectCheckResult(host, 'Both devices are ready', 'TURN works');
      await expect(sheet(host)).toContainText(`${coturn.address}UDP 3478 TCP 443 TCP 443 (TLS)`);
      expect(await countPrintedPages(host, 'Letter')).toBe(1);

      await coturn.stop();
      await phone.reload();
      await expectCheckResult(phone, 'Ready, via the server', 'only through the server');
      await expect(phone.getByText('Can’t connect through the TURN server.')).toBeVisible();
    } finally {
      delete process.env['QUORATE_TURN_SECRET'];
      await coturn.stop();
      await rm(folder, { recursive: true });
    }
  });
}
