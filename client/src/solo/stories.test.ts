import { majority } from '@quorate/shared/core';
import { beforeEach, expect, test } from 'vitest';
import {
  answerTo,
  hear,
  hearEnd,
  type Lies,
  noStory,
  partition,
  type Question,
  questionsFor,
  type Story,
  type Topic,
} from '../story/index.js';
import { type Contents, firstApart, withContents } from '../views/model/contents.js';
import { beyondLease } from '../views/model/node-faults.js';
import { leaderOf, without } from './testing/lesson.js';
import { type VirtualClass, virtualClass } from './virtual-class.js';

/*
 * Runs the scenarios that a teacher demonstrates, with whole tabs in virtual time, and checks their narration
 * and polls.
 */

/** Maximum delay before a node's trace includes the text of a written entry. */
const toldMs = 1_000;

/** The narration that the host's cluster view has built so far, and its position in the trace. */
let heard: { story: Story; traced: number } = { story: noStory, traced: 0 };
beforeEach(() => {
  heard = { story: noStory, traced: 0 };
});

function storyOf(lesson: VirtualClass): Story {
  const { host } = lesson;
  const news = host.quorate.trace(heard.traced).toSorted((a, b) => a.wallMs - b.wallMs);
  const told = news.reduce(
    (story, event) => hear(story, event, { atMs: event.wallMs, seenMs: event.wallMs }),
    heard.story,
  );
  const now = lesson.clock.now();
  const story = host.quorate
    .room()
    .tabs.filter(({ lab }) => lab === 'crashed')
    .reduce((before, { id }) => hearEnd(before, id, { atMs: now, seenMs: now }), told);
  heard = { story, traced: host.quorate.status().traced };
  return story;
}

const quorumOf = ({ host }: VirtualClass) => {
  const { voters } = host.quorate.status();
  return { voters, needed: majority(voters.length) };
};

/** Returns the host's knowledge of Byzantine nodes and of the evidence against them. */
function liesOf({ host, tabs }: VirtualClass): Lies {
  const { liars } = host.quorate.room();
  const stores = host.quorate
    .trace()
    .reduce<Contents>(
      (all, event) =>
        event.type === 'applied' ? withContents(all, event.node, [[event.last, event.digest]]) : all,
      new Map(),
    );
  const evidence = host.quorate.evidence();
  return {
    secret: new Map(liars.map(({ node, strategy }) => [node, [strategy]])),
    revealed: new Set(),
    proved: new Set(evidence.flatMap(({ kind, sender }) => (kind === 'signed' ? [sender] : []))),
    hearsay: evidence.flatMap((each) =>
      each.kind === 'signed' ? [] : [[each.sender, each.hearings[0].by, each.hearings[1].by] as const],
    ),
    areApart:
      firstApart(
        stores,
        tabs.map(({ id }) => id),
      ) !== null,
  };
}

/** Advances virtual time until `look` returns a value. */
function soon<Found>(lesson: VirtualClass, look: () => Found | null | undefined): Found {
  for (let turn = 0; turn < 400; turn++) {
    const found = look();
    if (found !== null && found !== undefined) return found;
    lesson.advance(100);
  }
  throw new Error('the expected value did not appear in time');
}

/** Waits until a poll on this topic applies to the current state, and returns it. */
function offered(lesson: VirtualClass, topic: Topic, slow: readonly string[] = []): Question {
  return soon(lesson, () => {
    const scene = {
      story: storyOf(lesson),
      protocol: lesson.host.quorate.status().protocol,
      quorum: quorumOf(lesson),
      patience: new Map(quorumOf(lesson).voters.map((node) => [node, 1] as const)),
      underWay: new Set<string>(),
      slow: new Set(slow),
      lies: liesOf(lesson),
    };
    return questionsFor(scene).find((question) => question.topic === topic);
  });
}

/** Waits until the run determines the poll's correct answer, and returns that choice. */
function came(lesson: VirtualClass, question: Question): string | undefined {
  const since = lesson.clock.now();
  const scene = () => ({
    story: storyOf(lesson),
    protocol: lesson.host.quorate.status().protocol,
    quorum: quorumOf(lesson),
    lies: liesOf(lesson),
    watchedMs: lesson.clock.now() - since,
  });
  const right = soon(lesson, () => answerTo(question, scene()));
  return right === 'none' ? right : question.choices[right];
}

test('a minority leader’s entry is overwritten after the partition heals, and is committed on retry', async () => {
  const lesson = virtualClass(5, 7);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  const leader = leaderOf(lesson, tabs);
  const [friend, ...others] = without(tabs, leader);
  if (friend === undefined) throw new Error('expected five tabs');
  // Open the session now, because the minority partition could not commit it.
  await lesson.answer(leader.quorate.openSession());
  lesson.advance(toldMs);
  const sides = [[leader, friend], others];
  await lesson.answer(
    host.quorate.faults.set(
      sides.flatMap((side, i) =>
        side.flatMap(({ id: from }) =>
          (sides[1 - i] ?? []).map(({ id: to }) => ({ kind: 'cut' as const, from, to })),
        ),
      ),
    ),
  );
  const pizza = leader.quorate.submit({ op: 'put', path: '/pizza', value: 'pizza' });
  const next = leaderOf(lesson, others);
  await lesson.answer(next.quorate.submit({ op: 'put', path: '/tea', value: 'tea' }));
  const struck = offered(lesson, 'is-struck');
  lesson.advance(toldMs);
  await lesson.answer(host.quorate.pace.set(1 / 20));
  await lesson.answer(host.quorate.calm());
  expect(came(lesson, struck)).toBe('struck');
  expect(came(lesson, offered(lesson, 'is-lost'))).toBe('behind');
  expect(await lesson.answer(pizza)).toMatchObject({ ok: true });
  expect(storyOf(lesson).moments.map(({ kind }) => kind)).toEqual([
    'leads',
    'cut',
    'leads',
    'decided',
    'cut',
    'struck',
    'decided',
  ]);
});

test('narrates a leader’s crash, the new election and the restart in order', async () => {
  const lesson = virtualClass(5, 9);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  const leader = leaderOf(lesson, tabs);
  storyOf(lesson);
  await lesson.answer(host.quorate.crash(leader.id));
  const patience = new Map(quorumOf(lesson).voters.map((node) => [node, 1] as const));
  const scene = { story: storyOf(lesson), protocol: 'raft', quorum: quorumOf(lesson), patience };
  const asked = (isStuck: boolean) =>
    questionsFor({ ...scene, underWay: new Set(), isStuck }).map(({ topic }) => topic);
  expect(asked(false)).toContain('who-leads');
  // The poll is not offered when a partition prevents any election.
  expect(asked(true)).not.toContain('who-leads');
  const next = leaderOf(lesson, without(tabs, leader));
  await lesson.answer(host.quorate.restart(leader.id));
  lesson.advance(1_000);
  const [first, ...told] = storyOf(lesson).moments;
  expect(first).toMatchObject({ kind: 'leads', node: leader.id });
  expect(told).toMatchObject([
    { kind: 'crashed', nodes: [leader.id], leader: leader.id },
    { kind: 'leads', node: next.id },
    { kind: 'back', node: leader.id },
  ]);
});

test('a command stays uncommitted without a majority, and commits once a node restarts', async () => {
  const lesson = virtualClass(5, 8);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  const leader = leaderOf(lesson, tabs);
  await lesson.answer(leader.quorate.submit({ op: 'put', path: '/tea', value: 'tea' }));
  await lesson.answer(host.quorate.pace.set(1 / 20));
  const gone = without(tabs, leader).slice(0, 3);
  for (const { id } of gone) await lesson.answer(host.quorate.crash(id));
  const pizza = leader.quorate.submit({ op: 'put', path: '/pizza', value: 'pizza' });
  const question = offered(lesson, 'when-decided');
  await lesson.answer(host.quorate.restart(gone[0]?.id));
  expect(came(lesson, question)).toBe('when-back');
  expect(await lesson.answer(pizza)).toMatchObject({ ok: true });
});

/** Starts PBFT with four replicas and two clients. */
async function pbft(seed: number) {
  const lesson = virtualClass(6, seed);
  const { tabs, host } = lesson;
  const voters = tabs.slice(0, 4);
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'pbft', voters: voters.map(({ id }) => id) }));
  const askers = tabs.slice(4);
  const say = (value: string) =>
    Promise.all(askers.map(({ quorate }) => quorate.submit({ op: 'put', path: '/a', value })));
  // The first command opens each client's session.
  await lesson.answer(say('tea'));
  const leader = leaderOf(lesson, voters);
  return { lesson, leader, others: without(voters, leader), askers, say };
}

test('PBFT exposes an equivocating primary and shows which request each backup received', async () => {
  const { lesson, leader, askers, say } = await pbft(9);
  expect(storyOf(lesson).moments.map(({ kind }) => kind)).not.toContain('two-stories');
  await lesson.answer(lesson.host.quorate.lies.add(leader.id, 'equivocating'));
  const said = say('pizza');
  const question = offered(lesson, 'who-lies');
  expect(question.choices[0]).toBe(leader.id);
  expect(came(lesson, question)).toBe(leader.id);
  await lesson.answer(said);
  const told = storyOf(lesson).moments.find(({ kind }) => kind === 'two-stories');
  if (told?.kind !== 'two-stories') throw new Error('expected an equivocation event');
  expect(told.node).toBe(leader.id);
  const [first, second] = told.told;
  expect(first.word?.text).toBe('pizza');
  expect(askers.map(({ id }) => id)).toContain(first.word?.author);
  expect(second.word?.author).not.toBe(first.word?.author);
  expect([first.to, second.to]).not.toContain(leader.id);
});

test('Raft cannot identify an equivocating leader, because its messages are unsigned', async () => {
  const lesson = virtualClass(5, 3);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  const leader = leaderOf(lesson, tabs);
  await lesson.answer(host.quorate.lies.add(leader.id, 'equivocating'));
  for (const value of ['tea', 'pizza'])
    leader.quorate.submit({ op: 'put', path: '/a', value }).catch(() => undefined);
  const question = offered(lesson, 'who-lies');
  expect(came(lesson, question)).toBe('nobody-knows');
});

test.each([
  ['a backup', 'yes'],
  ['the leader', 'new-leader'],
])('PBFT commits the next request when %s is silent', async (who, expected) => {
  const { lesson, leader, others, say } = await pbft(4);
  const silent = who === 'the leader' ? leader : others[0];
  await lesson.answer(lesson.host.quorate.lies.add(silent?.id ?? '', 'silent'));
  const question = offered(lesson, 'is-next-decided');
  expect(question.about).not.toContain(silent?.id);
  const said = say('pizza');
  expect(came(lesson, question)).toBe(expected);
  await lesson.answer(said);
});

test('two colluding replicas out of four make the correct PBFT replicas diverge', async () => {
  const { lesson, leader, others, askers } = await pbft(5);
  for (const { id } of [leader, ...others.slice(0, 1)])
    await lesson.answer(lesson.host.quorate.lies.add(id, 'colluding'));
  const question = offered(lesson, 'same-for-all');
  for (const word of ['pizza', 'kimbap']) askers[0]?.quorate.broadcast(word).catch(() => undefined);
  expect(came(lesson, question)).toBe('no');
});

test('ZAB does not elect a node that lacks a committed entry, and the poll names that entry', async () => {
  const lesson = virtualClass(5, 6);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'zab' }));
  const leader = leaderOf(lesson, tabs);
  const [late, ...others] = without(tabs, leader, host);
  if (late === undefined) throw new Error('expected five tabs');
  const decide = async (value: string): Promise<void> => {
    await lesson.answer(leader.quorate.submit({ op: 'put', path: '/a', value }));
    soon(lesson, () => [...storyOf(lesson).decided.values()].find(({ text }) => text === value));
  };
  await decide('tea');
  await lesson.answer(
    host.quorate.faults.set(
      without(tabs, late).flatMap(({ id }) => [
        { kind: 'cut' as const, from: late.id, to: id },
        { kind: 'cut' as const, from: id, to: late.id },
      ]),
    ),
  );
  await decide('pizza');
  await lesson.answer(host.quorate.pace.set(1 / 20));
  await lesson.answer(host.quorate.crash(leader.id));
  const question = offered(lesson, 'who-leads');
  await lesson.answer(host.quorate.faults.clear());
  expect(question.facts.find(({ node }) => node === late.id)?.lacks).toBe('pizza');
  expect([host, ...others].map(({ id }) => id)).toContain(came(lesson, question));
});

test.each([
  ['best-effort', 'no'],
  ['reliable', 'yes'],
])('%s broadcast: the poll predicts whether a crashed sender’s partial broadcast reaches all nodes', async (protocol, expected) => {
  const lesson = virtualClass(5, 4);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol }));
  const [sender, , ...rest] = without(tabs, host);
  if (sender === undefined) throw new Error('expected five tabs');
  await lesson.answer(host.quorate.pace.set(1 / 20));
  await lesson.answer(
    host.quorate.faults.set(rest.map(({ id }) => ({ kind: 'cut' as const, from: sender.id, to: id }))),
  );
  await lesson.answer(sender.quorate.broadcast('hello'));
  soon(lesson, () => ([...storyOf(lesson).broadcasts.values()].some(({ at }) => at.size > 1) ? true : null));
  await lesson.answer(host.quorate.crash(sender.id));
  const question = offered(lesson, 'will-hear');
  expect(question.about.slice(0, 2)).toEqual([sender.id, 'hello']);
  await lesson.answer(host.quorate.faults.clear());
  if (expected === 'no') await lesson.answer(host.quorate.restart(sender.id));
  lesson.until(() => expected === 'yes' || host.quorate.room().tabs.every(({ lab }) => lab === 'running'));
  expect(came(lesson, question)).toBe(expected);
});

test('a Paxos proposer adopts a previously accepted value instead of its own', async () => {
  const lesson = virtualClass(5, 4);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'paxos' }));
  await lesson.answer(host.quorate.pace.set(1 / 20));
  const [proposer, acceptor, helper, ...rest] = tabs;
  if (proposer === undefined || acceptor === undefined || helper === undefined)
    throw new Error('expected five tabs');
  await lesson.answer(
    host.quorate.faults.set(rest.map(({ id }) => ({ kind: 'cut' as const, from: proposer.id, to: id }))),
  );
  proposer.quorate.propose('red').catch(() => undefined);
  soon(lesson, () => storyOf(lesson).moments.find(({ kind }) => kind === 'proposes'));
  await lesson.answer(host.quorate.crash(helper.id));
  soon(lesson, () =>
    Number(storyOf(lesson).members.get(acceptor.id)?.observation?.detail['accepted']) > 0 ? true : null,
  );
  await lesson.answer(host.quorate.crash(proposer.id));
  const [wishing] = rest;
  const answer = wishing?.quorate.propose('blue');
  const question = offered(lesson, 'which-value');
  expect(question.choices).toEqual(['red', 'blue', 'nothing']);
  expect(question.about).toEqual(['red', acceptor.id, wishing?.id, 'blue']);
  expect(came(lesson, question)).toBe('red');
  expect(await lesson.answer(answer ?? Promise.reject(new Error('expected five tabs')))).toMatchObject({
    value: 'red',
    by: proposer.id,
  });
});

test('a partitioned leader with a slow clock serves a stale read under its lease', async () => {
  const lesson = virtualClass(5, 4);
  const { tabs, host } = lesson;
  host.quorate.trace();
  await lesson.answer(host.quorate.start({ protocol: 'multi-paxos' }));
  await lesson.answer(host.quorate.pace.set(1 / 20));
  const leader = leaderOf(lesson, tabs);
  const others = without(tabs, leader);
  const write = (value: string) =>
    lesson.answer(host.quorate.submitAt(others[0]?.id ?? '', { op: 'put', path: '/lunch', value }));
  await write('pizza');
  const cuts = partition(
    [leader.id],
    others.map(({ id }) => id),
    [],
  );
  await lesson.answer(host.quorate.faults.set([beyondLease(leader.id, 1 / 20), ...cuts]));
  leaderOf(lesson, others);
  await write('bulgogi');
  const question = offered(lesson, 'what-is-read', [leader.id]);
  // The run is paused during the poll.
  await lesson.answer(host.quorate.questions.ask(question));
  lesson.advance(60_000);
  await lesson.answer(host.quorate.questions.close());
  expect(question.about.slice(0, 3)).toEqual([leader.id, 'lunch', 'bulgogi']);
  expect(question.choices).toEqual(['pizza', 'bulgogi', 'no-answer']);
  const read = host.quorate.submitAt(leader.id, { op: 'get', path: '/lunch' });
  expect(came(lesson, question)).toBe('pizza');
  await lesson.answer(read);
  const own = await lesson.answer(leader.quorate.submit({ op: 'get', path: '/lunch' }));
  expect(own).toMatchObject({ value: 'pizza' });
});
