import type { NodeId } from '@quorate/protocols/core';

/** Maximum number of transcript lines per step, which keeps transcripts readable. */
export const maxLinesPerStep = 200;
/**
 * Identical events that occur on several nodes within this many ms (about one round trip) are merged into one
 * transcript line.
 */
const mergeWindowMs = 5;

type Line = { readonly atMs: number; readonly nodes: NodeId[]; readonly to: NodeId[]; readonly text: string };

/** Collects the events of one script step as lines of text. Repeated events are merged into one line. */
export class StepTranscript {
  readonly #lines: Line[] = [];
  #more = 0;

  /** Adds an event at a node. `to` is the receiver if the event is a sent message. */
  add(atMs: number, node: NodeId, text: string, to: NodeId | null = null): void {
    const existing =
      to === null ? this.#findMergeableEvent(atMs, node, text) : this.#findMergeableSend(node, to, text);
    if (existing !== undefined) {
      if (!existing.nodes.includes(node)) existing.nodes.push(node);
      if (to !== null && !existing.to.includes(to)) existing.to.push(to);
    } else if (this.#lines.length >= maxLinesPerStep) this.#more += 1;
    else this.#lines.push({ atMs, nodes: [node], to: to === null ? [] : [to], text });
  }

  lines(): readonly string[] {
    const lines = this.#lines.map(({ atMs, nodes, to, text }) => {
      const way = to.length === 0 ? '' : ` -> ${sorted(to)}`;
      return `${Math.round(atMs)}ms ${sorted(nodes)}${way}: ${text}`;
    });
    return this.#more === 0 ? lines : [...lines, `and ${this.#more} more`];
  }

  /**
   * Finds a recent line with the same text into which this node's event can be merged. Merging must not
   * reorder the node's events.
   */
  #findMergeableEvent(atMs: number, node: NodeId, text: string): Line | undefined {
    const at = this.#lines.findLastIndex((line) => line.text === text && line.to.length === 0);
    const line = this.#lines[at];
    if (line === undefined || atMs - line.atMs > mergeWindowMs || line.nodes.includes(node)) return undefined;
    return this.#lines.slice(at + 1).some(({ nodes }) => nodes.includes(node)) ? undefined : line;
  }

  /**
   * Finds an earlier line for the same message with the same sender or receiver. Merging with it keeps
   * heartbeats and retries from filling the transcript.
   */
  #findMergeableSend(node: NodeId, to: NodeId, text: string): Line | undefined {
    const isOnly = (ids: readonly NodeId[], id: NodeId): boolean => ids.length === 1 && ids[0] === id;
    const sent = this.#lines.filter((line) => line.to.length > 0 && line.text === text);
    return sent.find((line) => isOnly(line.nodes, node) || isOnly(line.to, to));
  }
}

function sorted(ids: readonly NodeId[]): string {
  return [...ids].sort().join(' ');
}
