import { expect, test } from 'vitest';
import { extractSentMessages, ProcessHarness } from '../../../testing/index.js';
import type { Effect, NodeId } from '../../core/index.js';
import { lastZxid } from '../history.js';
import type { ZabMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import type { ZabState } from '../state.js';
import { zabServer } from '../zab.js';
import { fiveVoters, getElectionReasons, writeRequest, zxid } from './index.js';

type Message = readonly [from: NodeId, to: NodeId, message: ZabMessage];

/** Five ZAB servers whose links and messages the test controls. Disk writes complete immediately. */
class Cluster {
  readonly #servers = new Map(
    fiveVoters.map((self) => {
      const init = { self, voters: fiveVoters, options: parseOptions({}) };
      return [self as NodeId, new ProcessHarness<ZabState, ZabMessage>(zabServer, init)];
    }),
  );
  readonly #links = new Set<string>();
  #inFlight: Message[] = [];
  /**
   * One entry for each election that was started, giving the server and the reason, such as `a leader-gone`.
   */
  readonly reasons: string[] = [];
  /** Selects the messages to hold back instead of delivering. */
  shouldHold: (message: Message) => boolean = () => false;
  readonly held: Message[] = [];

  server(name: NodeId): ProcessHarness<ZabState, ZabMessage> {
    const server = this.#servers.get(name);
    if (server === undefined) throw new RangeError(`there is no server ${name}`);
    return server;
  }

  start(...names: readonly NodeId[]): void {
    for (const name of names) this.#collectEffects(name, this.server(name).start());
  }

  link(up: boolean, ...pairs: readonly string[]): void {
    for (const pair of pairs) {
      const [one = '', other = ''] = pair;
      for (const [self, peer] of [
        [one, other],
        [other, one],
      ] as const) {
        if (up) this.#links.add(self + peer);
        else this.#links.delete(self + peer);
        this.#collectEffects(self, this.server(self).step({ type: up ? 'peerUp' : 'peerDown', peer }));
      }
    }
    this.#run();
  }

  deliver(...messages: readonly Message[]): void {
    for (const [from, to, message] of messages)
      this.#collectEffects(to, this.server(to).deliver(from, message));
    this.#run();
  }

  #collectEffects(self: NodeId, effects: readonly Effect<ZabMessage>[]): void {
    const all = [...effects, ...this.server(self).flush()];
    for (const reason of getElectionReasons(all)) this.reasons.push(`${self} ${reason}`);
    for (const [to, message] of extractSentMessages(all)) this.#inFlight.push([self, to, message]);
  }

  /** Delivers messages until none are in flight. */
  #run(): void {
    for (let next = this.#inFlight.shift(); next !== undefined; next = this.#inFlight.shift()) {
      const [from, to, message] = next;
      if (!this.#links.has(from + to)) continue;
      if (this.shouldHold(next)) this.held.push(next);
      else this.#collectEffects(to, this.server(to).deliver(from, message));
    }
  }
}

test('a server elected by a delayed vote does not truncate transactions that were committed after that vote was cast', () => {
  const cluster = new Cluster();
  // a receives the vote of b but not its later change. The vote of c is delayed.
  cluster.shouldHold = ([from, to, message]) => {
    const vote = message.type === 'notification' ? message.vote : null;
    return to === 'a' && vote !== null && (vote.leader === 'a') === (from === 'c');
  };
  cluster.start(...fiveVoters);
  cluster.link(true, 'ab', 'ac');
  expect(cluster.server('b').state.role).toMatchObject({ name: 'looking', vote: { leader: 'a' } });
  cluster.link(true, 'bd', 'be', 'de');
  expect(cluster.server('b').state).toMatchObject({ leader: 'e', role: { name: 'following' } });
  cluster.deliver(['z', 'e', writeRequest(1)]);
  for (const name of ['b', 'd', 'e'])
    expect(lastZxid(cluster.server(name).state.history)).toEqual(zxid(1, 1));
  cluster.deliver(...cluster.held.filter(([from]) => from === 'c'));
  expect(cluster.server('a').state.role.name).toBe('leading');
  cluster.reasons.length = 0;
  cluster.link(false, 'be', 'bd');
  expect(cluster.reasons).toContain('a behind-followers');
  expect(lastZxid(cluster.server('b').state.history)).toEqual(zxid(1, 1));
});
