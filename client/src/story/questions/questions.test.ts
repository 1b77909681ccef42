import { majority, type NodeId, type Observation, serverInstance } from '@quorate/shared/core';
import { faultKinds, findSimulated, runSeed, simulatedRun } from '@quorate/shared/sim';
import { expect, test } from 'vitest';
import { leadersOf } from '../headline.js';
import { noStory } from '../no-story.js';
import { hear, hearEnd, type Story } from '../story.js';
import { answerTo, type Question, questionsFor, type Topic } from './index.js';

const isFull = process.env['QUORATE_FULL'] === '1';
/** A poll asked within this many ms of cluster time before the end of a run may remain unresolved. */
const soonMs = 5_000;
/** Faults that are excluded because an affected node cannot report its state promptly and accurately. */
const untold = new Set(['throttling', 'freezing', 'sleeping', 'pauses', 'liars']);
const faults = new Set(faultKinds.filter((kind) => !untold.has(kind)));

/** The factor by which a class slows the run down. */
const slower = 20;

type Asked = { readonly question: Question; readonly atMs: number };

/** In each of these seeds a node crashes, so that a poll is suggested. */
test.each([
  ['raft', [1, 2, 3, 4], 'who-leads'],
  ['multi-paxos', [1], 'who-leads'],
  ['zab', [6], 'what-is-left'],
  ['pbft', [1, 2], 'what-is-left'],
] as const)('%s: every suggested poll is eventually resolved with the correct answer', (name, few, expected) => {
  const seeds = isFull ? Array.from({ length: 200 }, (_, i) => i + 1) : few;
  const protocol = findSimulated(name);
  if (protocol === null) throw new Error(`The simulator has no protocol named ${name}.`);
  const asked = new Set<Topic>();
  const voters = ['node1', 'node2', 'node3', 'node4', 'node5'];
  const quorum = { voters, needed: majority(voters.length) };
  for (const seed of seeds) {
    let story: Story = noStory;
    const open = new Map<Topic, Asked>();
    let endMs = 0;
    runSeed({
      protocol,
      nodes: voters.length,
      seed,
      steps: 4_000,
      faults,
      onTrace: (events, world) => {
        const atMs = world.scheduler.nowMs;
        endMs = atMs;
        const before = story;
        for (const event of events) story = hear(story, event, { atMs, seenMs: atMs });
        for (const { id, up } of world.nodes) if (!up) story = hearEnd(story, id, { atMs, seenMs: atMs });
        if (story === before) return;
        const patience = new Map(name === 'pbft' ? [] : voters.map((node) => [node, 1] as const));
        for (const [topic, { question, atMs: askedAtMs }] of open) {
          const watchedMs = slower * (atMs - askedAtMs);
          const right = answerTo(question, { story, protocol: name, quorum, watchedMs });
          if (right === null) continue;
          open.delete(topic);
          const nodes = new Map(
            world.nodes.map(({ id, host }) => {
              const isRunning = host?.run(simulatedRun)?.instance(serverInstance)?.running === true;
              return [id, isRunning ? world.observed(id) : null];
            }),
          );
          if (!isRight(question, right, nodes))
            expect({ seed, atMs, question, right, nodes: Object.fromEntries(nodes) }).toBe('right');
        }
        for (const question of questionsFor({
          story,
          protocol: name,
          quorum,
          patience,
          underWay: new Set(),
        })) {
          if (open.has(question.topic)) continue;
          open.set(question.topic, { question, atMs });
          asked.add(question.topic);
        }
      },
    });
    // A poll may stay open while there is no quorum or no leader.
    const up = voters.filter((id) => story.members.get(id)?.isUp);
    const isStuck = up.length < quorum.needed || leadersOf(story).length === 0;
    for (const [topic, { atMs, question }] of open) {
      const isGone = topic === 'what-is-left' && story.members.get(question.about[0] ?? '')?.isUp === false;
      const watchedMs = slower * (endMs - atMs);
      // No trace event reports that nothing happened, so only elapsed time resolves such a poll.
      const isTold = answerTo(question, { story, protocol: name, quorum, watchedMs }) !== null;
      if (!isGone && !isTold && !isStuck && endMs - atMs > soonMs)
        expect({ seed, topic, atMs }).toBe('answered');
    }
  }
  expect(asked).toContain(expected);
});

function isRight(
  { topic, about, choices }: Question,
  right: number | 'none',
  nodes: ReadonlyMap<NodeId, Observation | null>,
): boolean {
  const leads = (node: string): Observation | null => {
    const state = nodes.get(node) ?? null;
    return state?.leader === node && state.votesNeeded === undefined ? state : null;
  };
  if (right === 'none') return true;
  const choice = choices[right] ?? '';
  switch (topic) {
    case 'who-leads':
      if (choice === 'nobody') return [...nodes.keys()].every((node) => leads(node) === null);
      return (leads(choice)?.reign ?? 0) > Number(about[1]);
    case 'who-wins':
      return choice === 'nobody' || leads(choice)?.reign === Number(about[0]);
    default:
      return true;
  }
}

test('does not resolve a poll from another request that has the same command text', () => {
  const said = (index: number, author: string, request: string) =>
    [index, { index, reign: 1, author, text: 'pizza', request, seenMs: 0 }] as const;
  const question = {
    topic: 'whose-word',
    about: ['ada 2', 'jun 3'],
    choices: ['pizza', 'tea', 'both', 'neither'],
  };
  const quorum = { voters: [], needed: 1 };
  const answer = (...decided: ReturnType<typeof said>[]) =>
    answerTo(question, {
      story: { ...noStory, decided: new Map(decided) },
      protocol: 'raft',
      quorum,
      watchedMs: 0,
    });
  expect(answer(said(1, 'minji', '2'), said(2, 'ada', '1'))).toBeNull();
  expect(answer(said(1, 'minji', '2'), said(2, 'ada', '2'))).toBe(0);
});

test('resolves the stale-read poll as unanswered after a timeout, and as void if the reader has crashed', () => {
  const question = {
    topic: 'what-is-read',
    about: ['ada', 'lunch', 'tea', '5'],
    choices: ['pizza', 'tea', 'no-answer'],
  };
  const answer = (isUp: boolean, watchedMs: number, readAt = 0) => {
    const ada = { life: 1, isUp, role: 'leading', reign: 1, observation: null };
    const story = { ...noStory, members: new Map([['ada', ada]]), leaseReads: new Map([['ada', readAt]]) };
    return answerTo(question, {
      story,
      protocol: 'multi-paxos',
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
