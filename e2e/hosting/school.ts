import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { test as base } from '../support/live.js';
import { NetworkNamespaces } from '../support/namespaces.js';
import { startServer } from '../support/server.js';
import { type CoturnServer, startCoturn, turnServerHostname } from './coturn.js';
import {
  createNetworkMachine,
  launchChromiumOnMachine,
  launchFirefoxOnMachine,
  type NetworkMachine,
  type SimulatedLaptop,
} from './machines.js';

/** The transport between a tab and its TURN server, as named in WebRTC statistics. */
export type TurnTransport = 'udp' | 'tcp' | 'tls';

/**
 * Firewall rules that let one transport reach the TURN server. Plain TCP is distinguished from TLS by STUN's
 * magic cookie, as in deep packet inspection.
 */
const firewallRules: Readonly<Record<TurnTransport, string>> = {
  udp: 'udp dport 3478 accept',
  tcp: 'tcp dport 443 accept',
  tls: 'tcp dport 443 @ih,32,32 0x2112a442 drop; tcp dport 443 accept',
};

export type SimulatedSchoolNetwork = {
  /** The IP address of the signaling server. */
  readonly address: string;
  readonly turnMachine: NetworkMachine;
  /** A machine in the school network that is not a TURN server. */
  readonly bystander: NetworkMachine;
  startCoturn(...lines: readonly string[]): Promise<CoturnServer>;
  /** Starts the signaling server with `--turn` and without its relay. Returns its origin. */
  startServer(coturn: CoturnServer): Promise<string>;
  /**
   * Starts two simulated laptops whose firewalls force all WebRTC traffic through the TURN server, over one
   * transport. This applies even between tabs of the same browser.
   */
  startBrowsers(
    coturn: CoturnServer,
    transport: TurnTransport,
  ): Promise<readonly [chromium: SimulatedLaptop, firefox: SimulatedLaptop]>;
};

/**
 * Builds a firewall that drops incoming packets, as a network would. Dropping outgoing packets would cause
 * errors on the sender's socket.
 */
function firewall(rules: string): string {
  return `table inet school { chain in { type filter hook input priority filter; policy drop; ${rules}; }; }`;
}

/**
 * Playwright test with a TURN server on its own address. Requires root and the Debian packages coturn,
 * nftables, libnss3-tools and firefox-esr.
 */
export const test = base.extend<{ school: SimulatedSchoolNetwork }>({
  school: async ({ launchOptions }, use) => {
    const folder = await mkdtemp(path.join(tmpdir(), 'quorate-turn-'));
    const namespaces = await NetworkNamespaces.create(3);
    const cleanups: (() => Promise<void>)[] = [
      () => rm(folder, { recursive: true }),
      () => namespaces.close(),
    ];
    try {
      const [turnMachine, first, second] = await Promise.all([
        createNetworkMachine(namespaces, 0),
        createNetworkMachine(namespaces, 1),
        createNetworkMachine(namespaces, 2),
      ]);
      const ready = (laptop: SimulatedLaptop): SimulatedLaptop => {
        cleanups.push(laptop.close);
        return laptop;
      };
      await use({
        address: namespaces.address,
        turnMachine,
        bystander: first,
        startCoturn: async (...lines) => {
          const coturn = await startCoturn(turnMachine, folder, ...lines);
          cleanups.push(coturn.stop);
          return coturn;
        },
        startServer: async ({ secret }) => {
          process.env['QUORATE_TURN_SECRET'] = secret;
          const server = await startServer(0, '--turn', turnServerHostname, '--relay', 'off');
          delete process.env['QUORATE_TURN_SECRET'];
          cleanups.push(server.stop);
          return `http://${namespaces.address}:${server.port}`;
        },
        startBrowsers: async ({ address, authority }, transport) => {
          await turnMachine.run('nft', firewall(`iif lo accept; ${firewallRules[transport]}`));
          const acceptRules = `iif lo meta l4proto tcp accept; ip saddr ${namespaces.address} meta l4proto tcp accept; ip saddr ${address} accept`;
          for (const machine of [first, second]) await machine.run('nft', firewall(acceptRules));
          // Port 443 serves both TLS and TCP. A browser that does not trust the certificate falls back to
          // plain TCP.
          const home = (name: string) => ({
            folder: path.join(folder, name),
            // Chromium's WebRTC resolves the name with a trailing dot.
            host: `${address} ${turnServerHostname} ${turnServerHostname}.`,
            authority: transport === 'tcp' ? null : authority,
          });
          return [
            ready(await launchChromiumOnMachine(first, home('chromium'), launchOptions)),
            ready(await launchFirefoxOnMachine(second, home('firefox'))),
          ];
        },
      });
    } finally {
      for (const end of cleanups.reverse()) await end();
    }
  },
});
