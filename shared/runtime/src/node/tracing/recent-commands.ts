import { decodeLogCommand } from '@quorate/protocols/commands';
import { type DeliveredBroadcast, truncateText } from '@quorate/protocols/core';
import { formatPayloadPreview } from '@quorate/protocols/encoding';
import { formatLogEntryText } from '../../store/index.js';
import { maxCommandTextLength, maxRecentCommands } from '../../trace/index.js';

/**
 * Maximum number of recent commands that are stored. It is more than the UI shows, because no-ops
 * have no text to display.
 */
const maxItems = 64;

/** A log entry's command, or the payload of a broadcast. */
type CommittedItem = { readonly command: Uint8Array | null } | { readonly payload: Uint8Array };

/**
 * The commands that a node committed or delivered most recently. They are stored undecoded, because most are
 * never shown.
 */
export class RecentCommands {
  private items: readonly CommittedItem[] = [];
  /**
   * The display texts last computed, and the commands that they were computed from. They are cached because
   * they are requested five times a second and rarely change.
   */
  private cache: { readonly of: readonly CommittedItem[]; readonly texts: readonly string[] } | null = null;

  /** Adds committed log entries, in log order. */
  commit(entries: readonly { readonly command: Uint8Array | null }[]): void {
    this.append(entries.slice(-maxItems).map(({ command }) => ({ command })));
  }

  /** Adds a delivered broadcast, or the value chosen by a single-decree protocol. */
  deliver({ payload }: DeliveredBroadcast): void {
    this.append([{ payload }]);
  }

  /** Returns the text of the latest commands, newest last. A retried command appears once, as it is applied once. */
  texts(): readonly string[] {
    if (this.cache?.of === this.items) return this.cache.texts;
    const newestFirst = new Map<string | number, string>();
    // Start from the newest, because decoding a command costs as much as applying it.
    for (let at = this.items.length - 1; at >= 0; at -= 1) {
      const item = this.items[at];
      const read = item === undefined ? null : textOf(item);
      if (item === undefined || read === null) continue;
      const request = requestOf(item) ?? at;
      // An earlier copy of a request replaces the later one.
      newestFirst.delete(request);
      if (newestFirst.size === maxRecentCommands) break;
      newestFirst.set(request, truncateText(read, maxCommandTextLength));
    }
    const texts = [...newestFirst.values()].reverse();
    this.cache = { of: this.items, texts };
    return texts;
  }

  private append(newest: readonly CommittedItem[]): void {
    this.items = [...this.items, ...newest].slice(-maxItems);
  }
}

/** Identifies the client request in a log entry. Returns null for any other item. */
function requestOf(item: CommittedItem): string | null {
  const command = 'command' in item && item.command !== null ? decodeLogCommand(item.command) : null;
  return command && `${command.client}/${command.session}/${command.sequence}`;
}

function textOf(item: CommittedItem): string | null {
  if ('payload' in item) return formatPayloadPreview(item.payload, maxCommandTextLength);
  return item.command === null ? null : formatLogEntryText(item.command);
}
