// @module-tag seeded

import type { NodeId } from '@quorate/shared/core';
import { listProtocolNames } from '@quorate/shared/manifest';
import { isSweep, listSeeds } from '@quorate/shared/testing/seeds';
import { expect, test } from 'vitest';
import {
  type ActualNodeStates,
  checkNarrationInSimulations,
} from '../../../../testing/narration/simulated.js';
import { getProtocolView } from '../../registry.js';
import { type BroadcastHeadline, computeBroadcastHeadline, isPartiallyDelivered } from './headline.js';

test.each(listProtocolNames('broadcast'))(
  '%s: every on-screen headline about a broadcast matches the actual state of the simulated nodes',
  (name) => {
    const headlineKinds = new Set<string>();
    /**
     * Records which nodes have ever delivered a message from which senders, as strings of the form `seed
     * receiver sender`. The nodes' own counters cannot be used, because they reset on restart.
     */
    const deliveries = new Set<string>();
    /**
     * The nodes that the code under test predicts will never deliver a message, keyed by simulation seed and
     * message text.
     */
    const never = new Map<string, readonly NodeId[]>();
    // In seed 18, best-effort broadcast delivers a message to only some nodes.
    const seeds = listSeeds(name === 'best-effort' ? [18] : [1], 25);
    checkNarrationInSimulations(name, seeds, ({ seed, narration, when, recent, inFlight }) => {
      const spreading = { isNeverRelayed: getProtocolView(name).isNeverRelayed === true, inFlight };
      const headline = computeBroadcastHeadline(narration, spreading, when.seenMs);
      headlineKinds.add(headline.kind);
      const { members, broadcasts } = narration;
      // With several broadcasts or a restart, a node's counters no longer show which messages it has
      // delivered.
      const isOnly =
        broadcasts.size === 1 && [...members.values()].every(({ incarnation }) => incarnation === 1);
      for (const [node, state] of recent.at(-1)?.nodes ?? [])
        for (const origin of members.keys())
          if (Number(state?.detail[`delivered of ${origin}`] ?? 0) > 0)
            deliveries.add(`${seed} ${node} ${origin}`);
      const hasDelivered = (node: NodeId, origin: NodeId): boolean =>
        deliveries.has(`${seed} ${node} ${origin}`);
      if (!recent.some((truth) => isTrue(headline, truth, isOnly, hasDelivered)))
        expect({ seed, when, headline, recent }).toBe('true');
      for (const each of broadcasts.values()) {
        const key = `${seed} ${each.text}`;
        const late = never.get(key)?.filter((node) => each.deliveredBy.has(node)) ?? [];
        if (late.length > 0) expect({ seed, when, text: each.text, late }).toBe('never');
        if (isPartiallyDelivered(narration, each, spreading, when.seenMs))
          never.set(
            key,
            [...members.keys()].filter((node) => !each.deliveredBy.has(node)),
          );
      }
    });
    if (!getProtocolView(name).isNeverRelayed) expect([...never.keys()]).toEqual([]);
    if (isSweep) return;
    for (const kind of ['spreading', 'delivered-by-all']) expect(headlineKinds).toContain(kind);
    expect(never.size > 0).toBe(getProtocolView(name).isNeverRelayed);
  },
);

function isTrue(
  headline: BroadcastHeadline,
  { nodes }: ActualNodeStates,
  isOnly: boolean,
  hasDelivered: (node: NodeId, origin: NodeId) => boolean,
): boolean {
  const running = [...nodes.values()].filter((state) => state !== null);
  switch (headline.kind) {
    case 'idle':
      return running.every(({ detail }) => detail['delivered'] === 0);
    case 'all-down':
      return running.length === 0;
    default: {
      const { has, of, origin } = headline;
      const delivered = [...nodes].filter(([node, state]) => state !== null && hasDelivered(node, origin));
      return running.length === of && (isOnly ? delivered.length === has : delivered.length >= has);
    }
  }
}
