import { execFileSync } from 'node:child_process';
import { closeSync, openSync, read, writeSync } from 'node:fs';
import process from 'node:process';
import { type Browser, chromium } from '@playwright/test';
import { type LaunchOptions, NetworkNamespaces } from './namespaces.js';
import { repositoryRoot } from './root.js';
import { type RunningServer, startServerWith } from './server.js';

/** What happens to a packet on its way from one device to another. */
export type WifiProfile = {
  readonly delayMs: number;
  /** The mean of an additional, exponentially distributed delay. */
  readonly jitterMs: number;
  /** The probability that the packet is dropped. */
  readonly loss: number;
};

/** The profiles are assumptions, not measurements of a classroom. */
export const wifiProfiles = {
  wired: { delayMs: 0, jitterMs: 0, loss: 0 },
  good: { delayMs: 5, jitterMs: 5, loss: 0.002 },
  crowded: { delayMs: 20, jitterMs: 30, loss: 0.02 },
  bad: { delayMs: 50, jitterMs: 80, loss: 0.05 },
} as const satisfies Record<string, WifiProfile>;

const device = `qrwifi${process.pid}`;
/** Attaches standard input to a new TUN device (TUNSETIFF with IFF_TUN and IFF_NO_PI). Node.js has no `ioctl`. */
const attachScript = `ioctl(STDIN, 0x400454ca, $request = pack('Z16 S x22', '${device}', 0x1001)) or die $!`;

type QueuedPacket = { readonly bytes: Buffer; readonly dueMs: number };

/**
 * A network namespace whose programs reach each other over an emulated Wi-Fi. Every packet that they send to `address`
 * passes through this process, which delays or drops it. Traffic from outside the namespace is not affected.
 * It needs Perl, but not the kernel's netem, which many virtual machines lack.
 */
export class EmulatedWifi {
  profile: WifiProfile = wifiProfiles.wired;
  readonly namespaces: NetworkNamespaces;
  readonly address: string;
  readonly #tun = openSync('/dev/net/tun', 'r+');
  /** The packets in transit, by source and destination port. Wi-Fi keeps each flow in order. */
  readonly #flows = new Map<number, QueuedPacket[]>();
  #isClosed = false;

  private constructor(namespaces: NetworkNamespaces) {
    this.namespaces = namespaces;
    this.address = namespaces.addressOf(0);
    execFileSync('perl', ['-e', attachScript], { stdio: [this.#tun, 'inherit', 'inherit'] });
    execFileSync('ip', ['link', 'set', device, 'netns', namespaces.nameOf(0)]);
    // An IPv6 address appears after a delay, and Chromium aborts its requests when the addresses change.
    this.#runInside('if cd /proc/sys/net/ipv6; then echo 1 > conf/all/disable_ipv6; fi');
    // The rule for local delivery normally comes first, and the kernel normally rejects its own source address.
    this.#runInside(`
      ip link set ${device} txqueuelen 10000 up
      ip route add ${this.address} dev ${device} src ${this.address} table 1
      ip rule add priority 1 iif lo table 1
      ip rule add priority 2 table local
      ip rule delete priority 0
      cd /proc/sys/net/ipv4
      echo 1 > conf/${device}/accept_local
      echo 0 | tee conf/all/rp_filter conf/${device}/rp_filter ip_early_demux
      echo 1 > tcp_no_metrics_save`);
    process.once('exit', this.#removeDevice);
    this.#readPackets(Buffer.alloc(65_536));
  }

  static async create(): Promise<EmulatedWifi> {
    const namespaces = await NetworkNamespaces.create(1);
    try {
      return new EmulatedWifi(namespaces);
    } catch (error) {
      await namespaces.close();
      throw error;
    }
  }

  /** Starts the signaling server of a built checkout. Its URL uses plain HTTP, as in a classroom. */
  async startServer(root = repositoryRoot): Promise<RunningServer> {
    const server = await startServerWith(await this.namespaces.createLauncher(0, process.execPath), root);
    return { ...server, url: `http://${this.address}:${server.port}` };
  }

  async launchBrowser(options: LaunchOptions): Promise<Browser> {
    const command = options.executablePath ?? chromium.executablePath();
    return chromium.launch({
      ...options,
      args: [...(options.args ?? []), '--no-proxy-server'],
      executablePath: await this.namespaces.createLauncher(0, command),
    });
  }

  async close(): Promise<void> {
    process.off('exit', this.#removeDevice);
    this.#removeDevice();
    await this.namespaces.close();
  }

  /** Also ends the pending read, which would keep this process from exiting. */
  readonly #removeDevice = (): void => {
    this.#isClosed = true;
    this.#runInside(`ip link delete ${device}`);
  };

  #runInside(script: string): void {
    execFileSync('ip', ['netns', 'exec', this.namespaces.nameOf(0), 'sh', '-ec', script]);
  }

  #readPackets(buffer: Buffer): void {
    read(this.#tun, buffer, 0, buffer.length, null, (error, length) => {
      if (this.#isClosed) return closeSync(this.#tun);
      if (error !== null) throw error;
      const isIpv4 = buffer.readUInt8(0) >> 4 === 4;
      if (isIpv4 && Math.random() >= this.profile.loss)
        this.#enqueue(Buffer.from(buffer.subarray(0, length)));
      this.#readPackets(buffer);
    });
  }

  #enqueue(bytes: Buffer): void {
    const { delayMs, jitterMs } = this.profile;
    const ports = bytes.readUInt32BE(20);
    const queue = this.#flows.get(ports) ?? [];
    this.#flows.set(ports, queue);
    const dueMs = performance.now() + delayMs - jitterMs * Math.log(1 - Math.random());
    if (queue.push({ bytes, dueMs }) === 1) this.#deliver(queue);
  }

  #deliver(queue: QueuedPacket[]): void {
    for (let next = queue[0]; next !== undefined && !this.#isClosed; next = queue[0]) {
      const waitMs = next.dueMs - performance.now();
      if (waitMs >= 1) return void setTimeout(() => this.#deliver(queue), waitMs);
      writeSync(this.#tun, next.bytes);
      queue.shift();
    }
  }
}
