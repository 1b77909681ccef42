import type { BrowserContext, Page } from '@playwright/test';
import type { MeshHarness, MeshLogEntry } from '../pages/mesh/harness.js';

export type { MeshHarness, MeshLogEntry } from '../pages/mesh/harness.js';

/** A browser tab that runs the mesh test harness. */
export class MeshTab {
  readonly id: string;
  readonly page: Page;

  private constructor(id: string, page: Page) {
    this.id = id;
    this.page = page;
  }

  static async open(context: BrowserContext, url: string, id: string): Promise<MeshTab> {
    const page = await context.newPage();
    await page.goto(`${url}?id=${id}`);
    return new MeshTab(id, page);
  }

  /** Calls a function of the harness in this tab's page. */
  call<Name extends Exclude<keyof MeshHarness, 'log'>>(
    name: Name,
    ...args: Parameters<MeshHarness[Name]>
  ): Promise<Awaited<ReturnType<MeshHarness[Name]>>> {
    return this.page.evaluate(
      ([called, given]) => {
        const target: Record<string, (...parameters: readonly unknown[]) => unknown> = Reflect.get(
          globalThis,
          'harness',
        );
        return target[called]?.(...given);
      },
      [name, args] as const,
    ) as Promise<Awaited<ReturnType<MeshHarness[Name]>>>;
  }

  log(): Promise<readonly MeshLogEntry[]> {
    return this.page.evaluate(() => Reflect.get(Reflect.get(globalThis, 'harness'), 'log'));
  }

  async entries<What extends MeshLogEntry['what']>(
    what: What,
  ): Promise<readonly Extract<MeshLogEntry, { what: What }>[]> {
    return (await this.log()).filter(
      (entry): entry is Extract<MeshLogEntry, { what: What }> => entry.what === what,
    );
  }

  /** Returns the sorted IDs of the peers that this tab has a direct link to. */
  async connectedPeers(): Promise<readonly string[]> {
    const links = await this.call('links');
    return links
      .filter(({ state }) => state === 'direct')
      .map(({ peer }) => peer)
      .sort();
  }
}
