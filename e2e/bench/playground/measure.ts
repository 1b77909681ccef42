import type { CDPSession, Page } from '@playwright/test';
import type { SimulationApi } from '../../../client/src/cluster/simulated/script-api.js';

/** How long something took, in ms. `cpuMs` counts only the page's main thread, so other load barely affects it. */
export type Duration = { readonly wallMs: number; readonly cpuMs: number };

/** Drives the offline playground and measures it. */
export class PlaygroundProbe {
  readonly #page: Page;
  readonly #session: CDPSession;

  private constructor(page: Page, session: CDPSession) {
    this.#page = page;
    this.#session = session;
  }

  static async attach(page: Page): Promise<PlaygroundProbe> {
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');
    return new PlaygroundProbe(page, session);
  }

  /**
   * Runs Raft in virtual time, with a command every five seconds and a leader crash every hundred, and then
   * pauses. The page draws a frame after each command.
   */
  async runWorkload(minutes: number, speed: number): Promise<void> {
    await this.#page.waitForFunction(() => window.quorate !== undefined);
    await this.#page.evaluate(
      async ([seconds, speed]) => {
        const quorate: SimulationApi = Reflect.get(window as object, 'quorate');
        await quorate.speed.set(speed);
        await quorate.start({ protocol: 'raft' });
        for (let second = 0; second < seconds; second += 5) {
          const { leader } = quorate.status();
          if (second % 100 === 50 && leader !== null) await quorate.crash(leader);
          else if (second % 100 === 80) await quorate.clearFaults();
          // A command fails while the page's own node is the crashed one.
          else quorate.submit({ op: 'put', path: '/word', value: second }).catch(() => undefined);
          quorate.advance(5_000);
          await new Promise(requestAnimationFrame);
        }
        await quorate.pause();
      },
      [minutes * 60, speed] as const,
    );
  }

  /** Moves the timeline to a fraction of its length, and waits until that time has been drawn. */
  goBack(fraction: number): Promise<Duration> {
    return this.#measure(() =>
      this.#page.evaluate(async (share) => {
        const slider = document.querySelector<HTMLInputElement>('.timeline input');
        if (slider === null) throw new Error('The timeline slider was not found.');
        slider.valueAsNumber = Number(slider.min) + (Number(slider.max) - Number(slider.min)) * share;
        slider.dispatchEvent(new Event('input', { bubbles: true }));
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      }, fraction),
    );
  }

  /** Presses a button, and waits until the branch with the label `shown` has been drawn. */
  switchBranch(button: string, shown: string): Promise<Duration> {
    return this.#measure(() =>
      this.#page.evaluate(
        async ([pressed, expected]) => {
          const find = (name: string) =>
            [...document.querySelectorAll('button')].find(({ textContent }) => textContent === name);
          const before = window.quorate;
          find(pressed)?.click();
          // A single branch has no tab.
          const isShown = () =>
            window.quorate !== before && (find(expected)?.ariaCurrent ?? 'true') === 'true';
          do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
          while (!isShown() || document.querySelector('.timeline input') === null);
        },
        [button, shown] as const,
      ),
    );
  }

  /** Reloads the page, which replays the whole run, and waits until the timeline has been drawn. */
  async reload(): Promise<Duration> {
    const startMs = performance.now();
    await this.#page.reload();
    const isDrawn = () => document.querySelector('.timeline input') !== null;
    await this.#page.waitForFunction(isDrawn, null, { polling: 50, timeout: 0 });
    // The CPU time restarts from zero with each document.
    return { wallMs: performance.now() - startMs, cpuMs: await this.#readCpuMs() };
  }

  /** Returns the size of the page's heap after a garbage collection, including array buffers. */
  async readMegabytes(): Promise<number> {
    await this.#session.send('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize } = await this.#session.send('Runtime.getHeapUsage');
    return (usedSize + backingStorageSize) / 1e6;
  }

  async #measure(run: () => Promise<void>): Promise<Duration> {
    const [cpuMs, wallMs] = [await this.#readCpuMs(), performance.now()];
    await run();
    return { wallMs: performance.now() - wallMs, cpuMs: (await this.#readCpuMs()) - cpuMs };
  }

  async #readCpuMs(): Promise<number> {
    const { metrics } = await this.#session.send('Performance.getMetrics');
    const seconds = metrics.find(({ name }) => name === 'ThreadTime')?.value;
    if (seconds === undefined) throw new Error('The browser does not report its CPU time.');
    return 1_000 * seconds;
  }
}
