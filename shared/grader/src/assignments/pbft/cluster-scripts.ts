/* Tests in which all correct replicas run the program, and the test plays at most f others. */

import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { Adversary, type Cluster } from './adversary.js';
import type { Message, PrePrepare, ViewChange } from './formats.js';
import { listFalseVotes, listImitations } from './invalid-messages.js';
import { ReplicaGroup } from './validator.js';

/** Allows for several failed views, with the longest permitted timeout. */
const deadlineMs = 120_000;
/** The time that the normal case may take. */
const settlingMs = 450;

/** Creates an adversary that plays the first f of these replicas. */
function corrupt(cluster: Cluster, candidates: readonly string[]): Adversary {
  cluster.network.latencyMs = { min: 1, max: 30 };
  return new Adversary(cluster, candidates.slice(0, new ReplicaGroup(cluster.nodes).f));
}

function submit(adversary: Adversary, count: number): void {
  const { cluster, random } = adversary;
  for (const node of shuffled(random, cluster.running).slice(0, count)) {
    const operation = adversary.nextOperation();
    cluster.scheduleOptional(nextInt(random, 1, 50), () =>
      cluster.request(node, { type: 'submit', operation }),
    );
  }
}

function expectSteps({ cluster }: Adversary): void {
  cluster.runFor(settlingMs);
  cluster.expectProgress(settlingMs);
}

function expectExecution(adversary: Adversary): void {
  const { cluster, checker } = adversary;
  const { running } = cluster;
  expectSteps(adversary);
  cluster.expectProgress(deadlineMs, () => checker.findPending(running) ?? checker.findUnexecuted(running));
  expectSteps(adversary);
}

export function runWithoutFaults(cluster: Cluster): void {
  const adversary = corrupt(cluster, []);
  submit(adversary, 4);
  expectExecution(adversary);
}

export function runByzantineBackups(cluster: Cluster): void {
  const { random, nodes } = cluster;
  const adversary = corrupt(cluster, shuffled(random, nodes.slice(1)));
  for (const node of adversary.played)
    cluster.scripted.set(node, ({ message }) => {
      const messages: Message[] = [message];
      if (message.type === 'PrePrepare') {
        messages.push(...listImitations(adversary, adversary.prePrepare(message.view, message.seq + 1)));
        for (const type of ['Prepare', 'Commit'] as const)
          messages.push(...listFalseVotes(adversary, adversary.vote(type, node, message)));
      }
      for (const each of messages) cluster.sendAs(node, pickRandom(random, cluster.running), each);
    });
  submit(adversary, 3);
  expectExecution(adversary);
}

/** Sends each correct replica one of these pre-prepares, and some of the Byzantine replicas' votes for it. */
function equivocate(adversary: Adversary, choices: readonly PrePrepare[]): void {
  const { cluster, random, played } = adversary;
  for (const node of cluster.running) {
    const prePrepare = pickRandom(random, choices);
    const types = (['Prepare', 'Commit'] as const).filter(() => nextBoolean(random, 0.7));
    const votes = types.flatMap((type) => played.map((signer) => adversary.vote(type, signer, prePrepare)));
    for (const message of [prePrepare, ...votes, pickRandom(random, choices)])
      cluster.sendAs(message.signer, node, message);
  }
}

function equivocateInFirstView(adversary: Adversary, count: number): void {
  const requests = [adversary.request(), adversary.request()];
  for (let seq = 1; seq <= count; seq++)
    equivocate(
      adversary,
      requests.map((request) => adversary.prePrepare(0, seq, request)),
    );
}

export function runEquivocation(cluster: Cluster): void {
  const adversary = corrupt(cluster, cluster.nodes);
  equivocateInFirstView(adversary, 3);
  expectSteps(adversary);
}

export function runSilentPrimaries(cluster: Cluster): void {
  const adversary = corrupt(cluster, []);
  submit(adversary, 1);
  expectExecution(adversary);
  for (const node of cluster.nodes.slice(0, adversary.f)) cluster.crash(node);
  submit(adversary, 2);
  expectExecution(adversary);
}

/** Makes a Byzantine replica hide its certificates. As a new primary, it shows each backup a different quorum. */
function subvertViewChanges(adversary: Adversary, node: string): void {
  const { cluster, random, played, quorum } = adversary;
  const received = new Map<number, Map<string, ViewChange>>();
  cluster.scripted.set(node, ({ message }) => {
    if (message.type !== 'ViewChange') return;
    const { view, signer } = message;
    const known = received.get(view) ?? new Map(played.map((id) => [id, adversary.viewChange(id, view)]));
    if (known.has(signer)) return;
    received.set(view, known.set(signer, message));
    cluster.sendAs(node, signer, adversary.viewChange(node, view));
    if (adversary.primaryOf(view) !== node || known.size !== quorum + 1) return;
    for (const backup of cluster.running.filter(() => nextBoolean(random, 0.8)))
      cluster.sendAs(node, backup, adversary.newView(view, shuffled(random, [...known.values()]).slice(1)));
  });
}

export function runByzantinePrimaries(cluster: Cluster): void {
  const { random, nodes, network } = cluster;
  const adversary = corrupt(cluster, nodes);
  for (const node of adversary.played) subvertViewChanges(adversary, node);
  const slowType = pickRandom(random, ['Prepare', 'Commit', 'ViewChange', 'NewView']);
  const slowNodes = cluster.running.filter(() => nextBoolean(random, 0.6));
  network.route = ({ to, message }) =>
    message.type === slowType && slowNodes.includes(to) ? 'hold' : 'deliver';
  equivocateInFirstView(adversary, 2);
  submit(adversary, 1);
  cluster.runFor(nextInt(random, 1_000, 5_000));
  network.clearFaults();
  expectExecution(adversary);
}
