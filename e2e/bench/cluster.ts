import type { BrowserContext } from '@playwright/test';
import type { Json } from '../../client/src/api/types.js';
import { openTab, type Tab, waitForFullMesh, waitForLeader } from '../support/tabs.js';

const names = ['ada', 'jun', 'minji', 'tomas', 'lea', 'noor', 'sofia', 'amir', 'yuki'];

const linksTimeoutMs = 120_000;

/** A room of real browser tabs that runs one protocol. */
export class Cluster {
  readonly context: BrowserContext;
  /** Milliseconds from opening the first tab until all tabs have all their links. */
  readonly meshMs: number;
  #tabs: Tab[];

  private constructor(context: BrowserContext, tabs: readonly Tab[], meshMs: number) {
    this.context = context;
    this.#tabs = [...tabs];
    this.meshMs = meshMs;
  }

  /** Opens a room in the first tab, then joins with all other tabs concurrently. */
  static async open(context: BrowserContext, origin: string, size: number): Promise<Cluster> {
    // A tab that is reopened after a kill may have to wait until the others have closed its old links.
    context.setDefaultTimeout(linksTimeoutMs);
    const startMs = performance.now();
    const [hostName, ...others] = names.slice(0, size);
    const host = await openTab(context, `${origin}/?host=1&name=${hostName}`);
    const code = await host.code();
    const joined = await Promise.all(
      others.map((name) => openTab(context, `${origin}/?room=${code}&name=${name}`)),
    );
    const tabs = [host, ...joined];
    await waitForFullMesh(tabs);
    return new Cluster(context, tabs, performance.now() - startMs);
  }

  get tabs(): readonly Tab[] {
    return this.#tabs;
  }

  /**
   * Starts a protocol with every tab as a voter and waits for a leader. Omitted options use the protocol's
   * defaults.
   */
  async start(protocol: 'raft' | 'multi-paxos' | 'zab' | 'pbft', options: Json = {}): Promise<Tab> {
    await this.#tabs[0]?.page.evaluate(
      (text) => window.quorate.start(JSON.parse(text)),
      JSON.stringify({ protocol, options }),
    );
    return this.leader();
  }

  leader(): Promise<Tab> {
    return waitForLeader(this.#tabs);
  }

  /** Returns a tab that is not the leader. */
  async follower(): Promise<Tab> {
    const leader = await this.leader();
    const follower = this.#tabs.find((tab) => tab !== leader);
    if (follower === undefined) throw new Error('The cluster has no follower.');
    return follower;
  }

  /** Reopens a dead tab's URL as the same node, and waits until it has rejoined the mesh and caught up. */
  async reopen(dead: Tab): Promise<Tab> {
    const address = dead.page.url();
    const others = this.#tabs.filter((tab) => tab !== dead);
    const back = await openTab(this.context, address);
    this.#tabs = [...others, back];
    await waitForFullMesh(this.#tabs);
    const index = Math.max(...(await Promise.all(others.map((tab) => tab.status()))).map(appliedIndex));
    await back.page.waitForFunction((least) => window.quorate.status().appliedIndex >= least, index);
    return back;
  }

  async close(): Promise<void> {
    await Promise.all(this.#tabs.map((tab) => tab.close()));
  }
}

const appliedIndex = (status: { readonly appliedIndex: number }): number => status.appliedIndex;
