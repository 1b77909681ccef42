/* Tests of when one replica leaves its view. The rules reject a view change that comes too early. */

import { nextBoolean, nextInt, pickRandom } from '@quorate/protocols/core';
import { atStep, clearsTimer, first, last, receives, setsTimeout } from '../harness/cause.js';
import type { Causes } from '../harness/types.js';
import { type Cluster, Peers } from './adversary.js';
import { type Message, type PbftStep, reactionMs, timeoutMs } from './formats.js';
import type { PbftText } from './text.js';

/** The interval between messages that must not restart a timer. It is shorter than any timeout. */
const intervalMs = 250;

/** Returns the longest time that a timer may take after this many doublings. */
const getMaxWaitMs = (doublings: number) => timeoutMs.max * 2 ** doublings + 5 * reactionMs;

/** Waits for the subject to leave its view, while it receives other messages. Returns the time that this took. */
function expectTimeout(
  peers: Peers,
  maxMs: number,
  describe: PbftText['noRequestTimeout'],
  listMessages: () => Message[],
): number {
  const { cluster, log, subject } = peers;
  const [view, startMs] = [log.expectedView, cluster.nowMs];
  const hasLeft = () => log.view > view;
  // A later request may start a timer again that was stopped too early.
  let hasKeptTimer = cluster.hasPendingTimer(subject);
  const stops: PbftStep[] = [];
  cluster.onStep((step) => {
    if (hasKeptTimer && !cluster.hasPendingTimer(subject)) stops.push(step);
    hasKeptTimer &&= cluster.hasPendingTimer(subject);
  });
  while (!cluster.runUntil(intervalMs, hasLeft) && cluster.nowMs - startMs < maxMs)
    peers.deliver(listMessages());
  const candidates = hasKeptTimer
    ? [first('extraReset', subject, { ...receives({}), ...setsTimeout, fromMs: startMs + intervalMs })]
    : stops.flatMap((step) => [atStep('stoppedTimer', step, clearsTimer), atStep('stoppedTimer', step)]);
  const causes = [...candidates, last('noTimeout', subject, { ...receives({}), toMs: startMs })] as const;
  cluster.expectProgress(0, () =>
    hasLeft() ? null : { ...describe(subject, view, maxMs, hasKeptTimer), nodes: [subject], causes },
  );
  return cluster.nowMs - startMs;
}

/** Describes the step that started the timeout which has just ended. It had lasted `waitMs`. */
function findTimerStart({ cluster, subject }: Peers, waitMs: number): Causes {
  const startMs = cluster.nowMs - waitMs;
  return [
    last('timeoutChoice', subject, { ...receives({}), ...setsTimeout, fromMs: startMs - toleranceMs }),
    last('timeoutChoice', subject, { ...receives({}), toMs: startMs }),
  ];
}

export function runRequestTimer(cluster: Cluster, text: PbftText): void {
  const peers = new Peers(cluster);
  const { random, log, subject } = peers;
  let seq = 0;
  const commit = (request = peers.request()) => peers.listPhases(peers.prePrepare(0, ++seq, request));

  // Some request is always waiting, but none for long.
  let waiting = peers.request();
  for (let i = pickRandom(random, [1, 10]); i > 0; i--) {
    const next = peers.request();
    peers.deliver([next, ...commit(waiting)]);
    cluster.runFor(intervalMs - reactionMs);
    waiting = next;
  }
  const late = peers.request();
  peers.expectReaction([...commit(waiting), ...commit(late)]);
  peers.inject([waiting, late, peers.forge(peers.request())]);
  cluster.runFor(getMaxWaitMs(0));

  // The primary never lets one request execute, and may go on with others.
  const older = nextBoolean(random, 0.5) ? [peers.request()] : [];
  peers.deliver(older);
  if (nextBoolean(random, 0.3))
    cluster.request(subject, { type: 'submit', operation: peers.nextOperation() });
  else peers.deliver([peers.request()]);
  peers.expectReaction();
  const stalled = log
    .listValid('Request')
    .slice(-1)
    .map(({ message }) => message);
  peers.expectReaction(older.flatMap((request) => commit(request)));
  const isBusy = nextBoolean(random, 0.5);
  if (!isBusy) {
    const messages = stalled.flatMap((request) => peers.listPhases(peers.prePrepare(0, seq + 2, request)));
    peers.expectReaction(messages.slice(0, pickRandom(random, [0, -1, Infinity])));
  }
  expectTimeout(peers, getMaxWaitMs(0), text.noRequestTimeout, () => {
    // A Byzantine client can reuse the id of the stalled request.
    const request = peers.alter(peers.request(), { id: stalled[0]?.id ?? '', operation: `order ${seq}` });
    return isBusy ? [...stalled, request, ...commit(request)] : [];
  });

  // No other replica follows, so the subject has to wait for them.
  peers.inject([peers.request(), ...commit()]);
  cluster.runFor(getMaxWaitMs(1));
  peers.expectReaction();
}

export function runViewTimer(cluster: Cluster, text: PbftText): void {
  // n1 is a backup in the next three views.
  const peers = new Peers(cluster, 'n1');
  const { random, quorum, subject } = peers;
  const sendsNewView = nextBoolean(random, 0.5);
  const request = peers.request();
  const isRequestEarly = nextBoolean(random, 0.5);
  if (isRequestEarly) peers.expectReaction([request]);
  const waitsMs = [1, 2, 3].map((view) => {
    const viewChanges = peers.listViewChanges(view, quorum);
    if (sendsNewView) {
      const newView = peers.newView(view, viewChanges);
      peers.expectReaction(viewChanges);
      peers.expectReaction(view === 1 && !isRequestEarly ? [request, newView] : [newView]);
      return expectTimeout(peers, getMaxWaitMs(view), text.noRequestTimeout, () => [newView]);
    }
    // In the last view, one replica of the quorum is already ahead.
    const votes = viewChanges
      .slice(1)
      .map((each, i) => (view === 3 && i === 0 ? peers.alter(each, { view: 4 }) : each));
    peers.expectReaction(nextBoolean(random, 0.5) ? votes : votes.toReversed());
    let ahead = view + 1;
    const listMessages = () =>
      votes.slice(0, 1).map((each) => (view === 3 ? peers.alter(each, { view: ++ahead }) : each));
    return expectTimeout(peers, getMaxWaitMs(view), text.noViewTimeout, () => [
      ...listMessages(),
      peers.newView(view, []),
    ]);
  });
  const [firstMs = 0, , lastMs = 0] = waitsMs;
  if (lastMs < 1.8 * firstMs)
    cluster.check({
      ...text.noBackoff(subject, waitsMs.join(', ')),
      kind: 'liveness',
      nodes: [subject],
      causes: findTimerStart(peers, lastMs),
    });

  // A view succeeds at last, which stops the timer and resets its duration.
  const view = peers.findView(3, 'backup');
  peers.expectReaction([peers.quorumNewView(view)]);
  peers.expectReaction(peers.listPhases(peers.prePrepare(view, 1, request)));
  peers.deliver([peers.request()]);
  const initialMs = expectTimeout(peers, getMaxWaitMs(0), text.noRequestTimeout, () => []);

  // A new primary gets a whole timeout, even if the previous one had almost used up its own.
  const prepared = [peers.certify(peers.prePrepare(view, 1, request))];
  for (const waitMs of [2 * initialMs - intervalMs, timeoutMs.min]) {
    const next = peers.findView(peers.log.expectedView, 'backup');
    peers.expectReaction([peers.quorumNewView(next, prepared)]);
    cluster.runFor(waitMs);
  }
}

/** A timer may start late, be polled, and have its `ViewChange` queued. */
const toleranceMs = 3 * reactionMs;

/** Measures the subject's timeouts in successive views, and requires each to be twice the previous one. */
class Stopwatch {
  private previousMs: number | null = null;

  constructor(
    private readonly peers: Peers,
    private readonly text: PbftText,
  ) {}

  /** Starts the timer with some messages. The distractions arrive halfway, and must affect neither it nor T. */
  measure(triggers: Message[], distractions: Message[] = []): void {
    const { peers, text, previousMs } = this;
    const { cluster, log, subject } = peers;
    peers.expectReaction(triggers);
    const [view, startMs] = [log.expectedView, cluster.nowMs];
    const hasLeft = () => log.view > view;
    if (!cluster.runUntil(previousMs ?? 0, hasLeft)) peers.deliver(distractions);
    const describe = log.mayEnter(view) ? text.noRequestTimeout : text.noViewTimeout;
    if (!hasLeft()) expectTimeout(peers, getMaxWaitMs(view), describe, () => []);
    const waitMs = Math.round(cluster.nowMs - startMs);
    this.previousMs = waitMs;
    if (previousMs === null || Math.abs(waitMs - 2 * previousMs) <= 2 * toleranceMs) return;
    const cause = waitMs < 2 * previousMs ? text.causes.notDoubled : text.causes.restarted;
    const report = text.wrongTimeout(subject, view, waitMs, previousMs, cause);
    cluster.check({ ...report, kind: 'liveness', nodes: [subject], causes: findTimerStart(peers, waitMs) });
  }
}

export function runTimeoutLengths(cluster: Cluster, text: PbftText): void {
  // n1 is a backup in the next three views.
  const peers = new Peers(cluster, 'n1');
  const stopwatch = new Stopwatch(peers, text);
  const executed = peers.request();
  peers.expectReaction([executed]);
  const first = peers.prePrepare(0, 1, executed);
  peers.expectReaction(peers.listPhases(first));
  const prepared = [peers.certify(first)];
  const listViewChanges = (view: number) => peers.listViewChanges(view, peers.quorum, prepared);
  stopwatch.measure(listViewChanges(1));
  if (nextBoolean(peers.random, 0.5)) {
    stopwatch.measure(listViewChanges(2), [peers.request()]);
  } else {
    // This view executes only a null request and a repeat.
    const phases = [executed, null, executed].flatMap((request, i) =>
      peers.listPhases(peers.prePrepare(2, i + 1, request)),
    );
    stopwatch.measure([peers.newView(2, listViewChanges(2)), peers.request()], [...phases, peers.request()]);
  }
  stopwatch.measure(listViewChanges(3), [peers.request()]);
}

export function runJoining(cluster: Cluster): void {
  const peers = new Peers(cluster, pickRandom(cluster.random, cluster.nodes));
  const { random, f, quorum, log } = peers;
  const view = pickRandom(random, [1, 2, 9]);
  const all = peers.listViewChanges(view, peers.played.length);
  const lead = pickRandom(random, [0, 1, nextInt(random, 2, 20)]);
  const first = all.slice(0, f).map((each) => peers.alter(each, { view: view + lead }));
  const [next, rest] = [all.slice(f, f + 1), all.slice(f + 1)];

  // Nothing that f replicas can send justifies a view change.
  const isLastAhead = nextBoolean(random, 0.3);
  const early = isLastAhead ? [...first.slice(1), ...next] : first;
  if (!isLastAhead && lead > 1) peers.inject(first.map((each) => peers.alter(each, { view: view + 1 })));
  peers.deliver(early);
  peers.inject([...early, ...rest.map((each) => peers.forge(each))]);
  peers.inject(early, rest[0]?.signer);
  // An older message of the same replica may arrive late.
  if (!isLastAhead && lead > 0)
    peers.inject(first.map((each) => peers.alter(each, { view: pickRandom(random, [0, view]) })));
  peers.pause();
  const isIdle = nextBoolean(random, 0.6);
  if (!isIdle) peers.expectReaction([peers.request()]);
  peers.expectReaction(isLastAhead ? first.slice(0, 1) : next);

  // The timer must not run while the quorum is incomplete, nor in a view without requests.
  const spare = quorum - f - 3;
  if (spare >= 0) {
    peers.deliver(rest.slice(0, spare));
    cluster.runFor(getMaxWaitMs(1));
  }
  peers.expectReaction(rest);
  if (peers.primaryOf(view) !== peers.subject) peers.expectReaction([peers.newView(view, all)]);
  peers.inject(all);
  if (isIdle) cluster.runFor(getMaxWaitMs(1));
  if (log.expectedView === view && peers.primaryOf(view) !== peers.subject)
    peers.expectReaction([peers.prePrepare(view, 1)]);
}
