import type { BrowserContext } from '@playwright/test';
import type { Json } from '../../client/src/api/types.js';
import { openTab, type Tab, waitForFullMesh, waitForLeader } from '../support/tabs.js';

const names = ['ada', 'jun', 'minji', 'tomas', 'lea', 'noor', 'sofia', 'amir', 'yuki'];

const linksTimeoutMs = 120_000;

/** A room of real browser tabs that runs one protocol. */
export class Cluster {
  readonly tabs: readonly Tab[];

  private constructor(tabs: readonly Tab[]) {
    this.tabs = tabs;
  }

  /** Opens a room in the first tab, then joins with all other tabs concurrently. */
  static async open(context: BrowserContext, origin: string, size: number): Promise<Cluster> {
    context.setDefaultTimeout(linksTimeoutMs);
    const [hostName, ...others] = names.slice(0, size);
    const host = await openTab(context, `${origin}/?host=1&name=${hostName}`);
    const code = await host.code();
    const joined = await Promise.all(
      others.map((name) => openTab(context, `${origin}/?room=${code}&name=${name}`)),
    );
    const tabs = [host, ...joined];
    await waitForFullMesh(tabs);
    return new Cluster(tabs);
  }

  /**
   * Starts a protocol with every tab as a voter and waits for a leader. Omitted options use the protocol's
   * defaults.
   */
  async start(protocol: 'raft' | 'zab' | 'pbft', options: Json = {}): Promise<Tab> {
    await this.tabs[0]?.page.evaluate(
      (text) => window.quorate.start(JSON.parse(text)),
      JSON.stringify({ protocol, options }),
    );
    return this.leader();
  }

  leader(): Promise<Tab> {
    return waitForLeader(this.tabs);
  }

  async close(): Promise<void> {
    await Promise.all(this.tabs.map((tab) => tab.close()));
  }
}
