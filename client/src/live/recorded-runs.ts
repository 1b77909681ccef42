import { type Signal, signal } from '@preact/signals';
import { quorateVersion } from '@quorate/shared/core';
import { ScenarioError } from '@quorate/shared/scenario';
import { bytesMax, isLines, type RecordedRun, readLines, UnreadableError } from '../recordings/index.js';
import { runStrings } from '../strings/index.js';
import { type RecordedRuns, RecordedScreen } from '../views/index.js';
import { appOf } from './recorded-app.js';
import { playScenario, playSeed } from './simulated-run.js';

const shownFirstMs = 50;
/**
 * Maximum length of a file that is stored in `history.state` to survive a reload. Browsers allow about 16 MB.
 */
const keptMax = 7_000_000;

/** Loads runs for display from a simulator seed, a scenario or a recording file. */
export class OpenedRuns implements RecordedRuns {
  readonly screen: Signal<RecordedScreen> = signal(new RecordedScreen(appOf(null)));
  readonly isPlaying = signal(false);
  readonly trouble: Signal<string | null> = signal(null);

  /** Opens the run that the URL refers to: a seed, a scenario, or the most recently opened file. */
  async enter(params: URLSearchParams): Promise<void> {
    addEventListener('popstate', () => location.reload());
    const source = fileOf(history.state);
    const scenario = params.get('scenario');
    if (source !== null) await this.#play(() => this.#read(source));
    else if (scenario !== null)
      await this.#play(() => this.#playScenario(scenario, params.get('version') ?? quorateVersion));
    else if (params.has('seed')) await this.#play(async () => this.#playSeed(params));
  }

  async open(file: File): Promise<boolean> {
    let source = '';
    const isOpen = await this.#play(async () => {
      if (file.size > bytesMax) throw new UnreadableError({ is: 'too-large' });
      source = await file.text();
      return this.#read(source);
    });
    // A URL cannot refer to a local file, so store the contents in a new history entry. Back returns to the
    // previous view.
    if (isOpen) history.pushState({ file: source.length <= keptMax ? source : null }, '', '?recorded');
    return isOpen;
  }

  #playSeed(params: URLSearchParams): RecordedRun {
    const { recorded, isOther } = playSeed(params);
    const text = runStrings.peek().recordings;
    if (isOther) this.trouble.value = text.otherCode(params.get('version') ?? '?', quorateVersion);
    return recorded;
  }

  #playScenario(scenario: string, version: string): Promise<RecordedRun> {
    const text = runStrings.peek().recordings;
    if (version !== quorateVersion) this.trouble.value = text.otherVersion(version, quorateVersion);
    return playScenario(scenario);
  }

  async #read(source: string): Promise<RecordedRun> {
    if (/^\s*<!doctype html/i.test(source)) throw new UnreadableError({ is: 'web-page' });
    if (!isLines(source)) return playScenario(source);
    const { recorded, passedOver } = readLines(source);
    const text = runStrings.peek().recordings;
    if (passedOver > 0) this.trouble.value = text.passedOver(passedOver, recorded.version);
    return recorded;
  }

  /**
   * Loads a run and displays it, and resolves to whether that succeeded. On failure, the current run stays on
   * screen.
   */
  async #play(run: () => Promise<RecordedRun>): Promise<boolean> {
    this.trouble.value = null;
    this.isPlaying.value = true;
    // Let the loading indicator render first, because the simulation blocks the page.
    await new Promise((resolve) => setTimeout(resolve, shownFirstMs));
    try {
      this.screen.value = new RecordedScreen(appOf(await run()));
      return true;
    } catch (error) {
      this.trouble.value = whyNot(error);
      return false;
    } finally {
      this.isPlaying.value = false;
    }
  }
}

/** Returns the file contents stored in a history entry, or null if there are none. */
function fileOf(state: unknown): string | null {
  const isKept = typeof state === 'object' && state !== null && 'file' in state;
  return isKept && typeof state.file === 'string' ? state.file : null;
}

/** Returns a localised message for an error that occurred while loading a run. */
function whyNot(error: unknown): string {
  const text = runStrings.peek().recordings;
  if (error instanceof UnreadableError) return text.unreadable(error.problem);
  if (error instanceof RangeError) return text.cannotPlay(error.message);
  if (error instanceof ScenarioError) return text.noScenario(error.message);
  console.error(error);
  return error instanceof Error ? error.message : String(error);
}
