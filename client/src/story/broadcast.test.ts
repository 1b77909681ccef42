import type { NodeId } from '@quorate/shared/core';
import { runnableProtocols } from '@quorate/shared/facts';
import { expect, test } from 'vitest';
import { type BroadcastHeadline, broadcastHeadline, isLeftHalfWay } from './broadcast.js';
import { type Truth, tellSeeds } from './testing/simulated.js';

const isFull = process.env['QUORATE_FULL'] === '1';

test.each(runnableProtocols('broadcast'))(
  '%s: every broadcast headline matches the actual state of the simulated nodes',
  (name) => {
    const told = new Set<string>();
    /**
     * Pairs of receiver and sender with at least one delivery in any incarnation. A restarted node resets its
     * own counters.
     */
    const had = new Set<string>();
    /** The nodes predicted never to deliver a message, keyed by seed and text. */
    const never = new Map<string, readonly NodeId[]>();
    tellSeeds(name, isFull ? 200 : 2, ({ seed, story, when, recent, underWay }) => {
      const spreading = { protocol: name, underWay };
      const headline = broadcastHeadline(story, spreading, when.seenMs);
      told.add(headline.kind);
      const { members, broadcasts } = story;
      // With several broadcasts or a restart, a node's counters no longer show which messages it has
      // delivered.
      const isOnly = broadcasts.size === 1 && [...members.values()].every(({ life }) => life === 1);
      for (const [node, state] of recent.at(-1)?.nodes ?? [])
        for (const origin of members.keys())
          if (Number(state?.detail[`delivered of ${origin}`] ?? 0) > 0) had.add(`${seed} ${node} ${origin}`);
      const hasHad = (node: NodeId, origin: NodeId): boolean => had.has(`${seed} ${node} ${origin}`);
      if (!recent.some((truth) => isTrue(headline, truth, isOnly, hasHad)))
        expect({ seed, when, headline, recent }).toBe('true');
      for (const each of broadcasts.values()) {
        const key = `${seed} ${each.text}`;
        const late = never.get(key)?.filter((node) => each.at.has(node)) ?? [];
        if (late.length > 0) expect({ seed, when, text: each.text, late }).toBe('never');
        if (isLeftHalfWay(story, each, spreading, when.seenMs))
          never.set(
            key,
            [...members.keys()].filter((node) => !each.at.has(node)),
          );
      }
    });
    for (const kind of ['spreads', 'all-have']) expect(told).toContain(kind);
    if (isFull) expect(never.size > 0).toBe(name === 'best-effort');
  },
);

function isTrue(
  headline: BroadcastHeadline,
  { nodes }: Truth,
  isOnly: boolean,
  hasHad: (node: NodeId, origin: NodeId) => boolean,
): boolean {
  const running = [...nodes.values()].filter((state) => state !== null);
  switch (headline.kind) {
    case 'nothing':
      return running.every(({ detail }) => detail['delivered'] === 0);
    case 'crashed':
    case 'back':
      return (
        headline.nodes.every((node) => (nodes.get(node) === null) === (headline.kind === 'crashed')) &&
        running.length === headline.up
      );
    default: {
      const { has, of, origin } = headline;
      const heard = [...nodes].filter(([node, state]) => state !== null && hasHad(node, origin));
      return running.length === of && (isOnly ? heard.length === has : heard.length >= has);
    }
  }
}
