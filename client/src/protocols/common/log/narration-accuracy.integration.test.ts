// @module-tag seeded

import { majority, type NodeId, type Observation } from '@quorate/shared/core';
import { listProtocolNames } from '@quorate/shared/manifest';
import { isSweep, listSeeds } from '@quorate/shared/testing/seeds';
import { isFull } from '@quorate/shared/testing/suite';
import { expect, test } from 'vitest';
import {
  type ActualNodeStates,
  checkNarrationInSimulations,
} from '../../../../testing/narration/simulated.js';
import { type CommandLogEntry, hasLogEntry } from '../../../cluster/state/narration/command-entry.js';
import type { Narration } from '../../../cluster/state/narration/narration-state.js';
import { getProtocolView } from '../../registry.js';
import { computeHeadline, type Headline } from './headline.js';

test.each(listProtocolNames('log').filter((name) => isFull || name === 'raft'))(
  '%s: everything that the UI says about a run matches the actual state of the simulated nodes',
  (name) => {
    const headlineKinds = new Set<string>();
    const rules = getProtocolView(name).headline ?? expect.fail(`${name} has no headline rules`);
    // In seed 22, the logs of Raft's nodes fork.
    const seeds = listSeeds(name === 'raft' ? [22] : [1], 25);
    checkNarrationInSimulations(name, seeds, ({ seed, narration, when, voters, recent }) => {
      const headline = computeHeadline(rules, narration, { voters, needed: majority(voters.length) }, 0);
      // Without a quorum, the screen reports that instead.
      const up = [...narration.members.values()].filter(({ isUp }) => isUp).length;
      if (headline === null || up < majority(voters.length)) return;
      headlineKinds.add(headline.kind);
      if (!recent.some((truth) => isTrue(headline, narration, truth)))
        expect({ seed, when, headline, recent }).toBe('true');
    });
    if (isSweep) return;
    for (const kind of ['elected', 'committed']) expect(headlineKinds).toContain(kind);
  },
);

/**
 * Returns whether a node's reported phase matches this step of a leader change. It is true if the
 * protocol reports no phase.
 */
function isInPhase({ detail }: Observation, step: string): boolean {
  return (detail['phase'] ?? step) === step;
}

function isTrue(headline: Headline, narration: Narration, { nodes }: ActualNodeStates): boolean {
  const states = [...nodes.values()].filter((state) => state !== null);
  const leads = (node: NodeId, epoch?: number): boolean => {
    const state = nodes.get(node);
    return (
      state?.leader === node && state.votesNeeded === undefined && (epoch ?? state.epoch) === state.epoch
    );
  };
  const has = (entry: CommandLogEntry): boolean =>
    states.some((state) => hasLogEntry(state, entry) !== false);
  const isCommitted = (entry: CommandLogEntry): boolean =>
    states.some((state) => state.commitIndex >= entry.index && hasLogEntry(state, entry) === true);
  switch (headline.kind) {
    case 'elected':
      return leads(headline.node, headline.epoch);
    case 'two-leaders':
      return leads(headline.node, headline.epoch) && leads(headline.stale);
    case 'leader-change':
      return headline.nodes.every((node) => {
        const state = nodes.get(node) ?? null;
        return (
          state !== null &&
          state.role === narration.members.get(node)?.role &&
          state.epoch === headline.epoch &&
          isInPhase(state, headline.step)
        );
      });
    case 'leaderless':
      return [...nodes.keys()].every((node) => !leads(node));
    case 'uncommitted': {
      const { node, entry, holders } = headline;
      const running = states.filter((state) => hasLogEntry(state, entry) === true).length;
      // A node that is down may have a copy on its disk.
      const isCountRight = holders >= running && holders <= running + nodes.size - states.length;
      return leads(node) && has(entry) && isCountRight && !isCommitted(entry);
    }
    case 'voting': {
      const executed = Math.max(...states.map(({ slots }) => slots?.executed ?? 0));
      const open = states.flatMap(({ slots }) => slots?.shown ?? []);
      return open.some(({ sequence, prepares }) => sequence > executed && prepares === headline.votes);
    }
    case 'committed':
    case 'deduplicated':
      return has(headline.entry);
    case 'overwritten': {
      const state = nodes.get(headline.node) ?? null;
      return state !== null && hasLogEntry(state, headline.entry) === false;
    }
  }
}
