import { majority, type NodeId, type Observation, serverInstanceName } from '@quorate/shared/core';
import {
  faultKinds,
  findSimulatedProtocol,
  runSeedSimulation,
  simulatedRunId,
} from '@quorate/shared/simulator';
import { isSweep, listSeeds } from '@quorate/shared/testing/seeds';
import { isFull } from '@quorate/shared/testing/suite';
import { expect, test } from 'vitest';
import { findLeaders } from '../../../model/narration/current-state.js';
import { applyTraceEvent, markNodeCrashed } from '../../../model/narration/narration.js';
import type { Narration } from '../../../model/narration/narration-state.js';
import { emptyNarration } from '../../../model/narration/narration-state.js';
import { getProtocolView } from '../../../protocols/registry.js';
import { findCorrectPollChoice, type PollTopic, type SuggestedPoll, suggestPolls } from './index.js';

/**
 * A poll asked this close to the end of a simulation, in simulated ms, is allowed to have no correct answer
 * yet.
 */
const soonMs = 5_000;
/**
 * Fault types that the test does not inject, because an affected node cannot report its state promptly and
 * accurately.
 */
const excludedFaults = new Set(['throttling', 'freezing', 'sleeping', 'pauses', 'byzantine']);
const faults = new Set(faultKinds.filter((kind) => !excludedFaults.has(kind)));

/** How many times slower than real time the simulated lesson runs. */
const slower = 20;

type Asked = { readonly question: SuggestedPoll; readonly atMs: number };

/** Each row gives a protocol, simulation seeds in which a node crashes, and a poll that must be suggested. */
const cases = [
  ['raft', [1], 'next-leader'],
  ['multi-paxos', [1], 'next-leader'],
  ['zab', [6], 'state-after-restart'],
  ['pbft', [1], 'state-after-restart'],
] as const;

test.each(isFull ? cases : cases.slice(0, 1))(
  '%s: every suggested poll is eventually resolved with the correct answer',
  (name, fixedSeeds, expected) => {
    const seeds = listSeeds(fixedSeeds, 25);
    const protocol = findSimulatedProtocol(name);
    if (protocol === null) throw new Error(`The simulator has no protocol named ${name}.`);
    const asked = new Set<PollTopic>();
    const voters = ['node1', 'node2', 'node3', 'node4', 'node5'];
    const quorum = { voters, needed: majority(voters.length) };
    for (const seed of seeds) {
      let narration: Narration = emptyNarration;
      const open = new Map<PollTopic, Asked>();
      let endMs = 0;
      runSeedSimulation({
        protocol,
        nodes: voters.length,
        seed,
        steps: 4_000,
        faults,
        onTrace: (events, world) => {
          const atMs = world.scheduler.nowMs;
          endMs = atMs;
          const before = narration;
          for (const event of events)
            narration = applyTraceEvent(getProtocolView(name).trace, narration, event, {
              atMs,
              seenMs: atMs,
            });
          for (const { id, up } of world.nodes)
            if (!up) narration = markNodeCrashed(narration, id, { atMs, seenMs: atMs });
          if (narration === before) return;
          const electionTimeouts = new Map(name === 'pbft' ? [] : voters.map((node) => [node, 1] as const));
          for (const [topic, { question, atMs: askedAtMs }] of open) {
            const watchedMs = slower * (atMs - askedAtMs);
            const right = findCorrectPollChoice(question, {
              narration,
              protocol: getProtocolView(name),
              quorum,
              watchedMs,
            });
            if (right === null) continue;
            open.delete(topic);
            const nodes = new Map(
              world.nodes.map(({ id, runtime }) => {
                const isRunning =
                  runtime?.run(simulatedRunId)?.instance(serverInstanceName)?.running === true;
                return [id, isRunning ? world.observed(id) : null];
              }),
            );
            if (!isRight(question, right, nodes))
              expect({ seed, atMs, question, right, nodes: Object.fromEntries(nodes) }).toBe('right');
          }
          for (const question of suggestPolls({
            narration,
            protocol: getProtocolView(name),
            quorum,
            electionTimeouts,
            sendersInFlight: new Set(),
          })) {
            if (open.has(question.topic)) continue;
            open.set(question.topic, { question, atMs });
            asked.add(question.topic);
          }
        },
      });
      // A poll may stay open while there is no quorum or no leader.
      const up = voters.filter((id) => narration.members.get(id)?.isUp);
      const isStuck = up.length < quorum.needed || findLeaders(narration).length === 0;
      for (const [topic, { atMs, question }] of open) {
        const isGone =
          topic === 'state-after-restart' && narration.members.get(question.about[0] ?? '')?.isUp === false;
        const watchedMs = slower * (endMs - atMs);
        // No trace event reports that nothing happened, so only elapsed time resolves such a poll.
        const isResolved =
          findCorrectPollChoice(question, {
            narration,
            protocol: getProtocolView(name),
            quorum,
            watchedMs,
          }) !== null;
        if (!isGone && !isResolved && !isStuck && endMs - atMs > soonMs)
          expect({ seed, topic, atMs }).toBe('answered');
      }
    }
    if (!isSweep) expect(asked).toContain(expected);
  },
);

function isRight(
  { topic, about, choices }: SuggestedPoll,
  right: number | 'none',
  nodes: ReadonlyMap<NodeId, Observation | null>,
): boolean {
  const leads = (node: string): Observation | null => {
    const state = nodes.get(node) ?? null;
    return state?.leader === node && state.votesNeeded === undefined ? state : null;
  };
  if (right === 'none' || topic !== 'next-leader') return true;
  const choice = choices[right] ?? '';
  if (choice === 'nobody') return [...nodes.keys()].every((node) => leads(node) === null);
  return (leads(choice)?.epoch ?? 0) > Number(about[1]);
}

test('a poll about one client request is not resolved by a different request with the same command text', () => {
  const committedEntry = (index: number, author: string, request: string) =>
    [index, { index, epoch: 1, author, text: 'pizza', request, seenMs: 0 }] as const;
  const question = {
    topic: 'which-entry-commits',
    about: ['ada 2', 'jun 3'],
    choices: ['pizza', 'tea', 'both', 'neither'],
  };
  const quorum = { voters: [], needed: 1 };
  const answer = (...decided: ReturnType<typeof committedEntry>[]) =>
    findCorrectPollChoice(question, {
      narration: { ...emptyNarration, committed: new Map(decided) },
      protocol: getProtocolView('raft'),
      quorum,
      watchedMs: 0,
    });
  expect(answer(committedEntry(1, 'minji', '2'), committedEntry(2, 'ada', '1'))).toBeNull();
  expect(answer(committedEntry(1, 'minji', '2'), committedEntry(2, 'ada', '2'))).toBe(0);
});

test('the correct answer to the stale-read poll follows from whether the read returns, times out or its node crashes', () => {
  const question = {
    topic: 'stale-read',
    about: ['ada', 'lunch', 'tea', '5'],
    choices: ['pizza', 'tea', 'no-answer'],
  };
  const answer = (isUp: boolean, watchedMs: number, readAt = 0) => {
    const ada = { incarnation: 1, isUp, role: 'leading', hasLeaderRole: true, epoch: 1, observation: null };
    const narration = {
      ...emptyNarration,
      members: new Map([['ada', ada]]),
      leaseReads: new Map([['ada', readAt]]),
    };
    return findCorrectPollChoice(question, {
      narration,
      protocol: getProtocolView('multi-paxos'),
      quorum: { voters: [], needed: 1 },
      watchedMs,
    });
  };
  expect(answer(true, 0)).toBeNull();
  expect(answer(true, 60_000)).toBe(2);
  expect(answer(false, 0)).toBe('none');
  // A read from before the change does not resolve the poll.
  expect([answer(true, 0, 4), answer(true, 0, 5)]).toEqual([null, 0]);
});
