import { mkdtemp, readlink, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { type BrowserContext, chromium } from '@playwright/test';

type Options = NonNullable<Parameters<typeof chromium.launchPersistentContext>[1]>;

/** A browser with a persistent profile, which can be killed and restarted. */
export class BrowserProfile {
  readonly #folder: string;
  readonly #options: Options;
  #context: BrowserContext | null = null;

  private constructor(folder: string, options: Options) {
    this.#folder = folder;
    this.#options = options;
  }

  /**
   * Creates a profile folder inside `within`. Pass a folder if the profile must be on disk, because the
   * temporary directory may be in memory.
   */
  static async create(options: Options, within = tmpdir()): Promise<BrowserProfile> {
    return new BrowserProfile(await mkdtemp(path.join(within, 'quorate-profile-')), options);
  }

  /** Returns the browser context, launching the browser if it is not running. */
  async context(): Promise<BrowserContext> {
    this.#context ??= await chromium.launchPersistentContext(this.#folder, this.#options);
    return this.#context;
  }

  /** Kills the browser and all its processes with SIGKILL. */
  async kill(): Promise<void> {
    const context = await this.context();
    const gone = new Promise((resolve) => context.once('close', resolve));
    // Chromium stores the hostname and its process ID in this symlink, and leads its own process group.
    const owner = await readlink(path.join(this.#folder, 'SingletonLock'));
    process.kill(-Number(owner.slice(owner.lastIndexOf('-') + 1)), 'SIGKILL');
    await gone;
    this.#context = null;
  }

  /** Closes the browser and deletes its profile. */
  async close(): Promise<void> {
    await this.#context?.close();
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
