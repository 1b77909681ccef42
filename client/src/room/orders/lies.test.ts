import type { Strategy } from '@quorate/shared/faults';
import { beforeEach, describe, expect, test } from 'vitest';
import { QuorateError } from '../../api/error.js';
import { type RunEntry, runOn } from '../document/document.js';
import { lieRefusal } from '../document/rights.js';
import type { RoomVersion, Signer } from '../document/signed.js';
import { changed, open, person } from '../testing/cast.js';
import { runEntry } from '../testing/run-entry.js';
import type { Done } from '../tools/done.js';
import { type KeptLies, noLies } from './kept-lies.js';
import { Lies } from './lies.js';

const [host, ada, eve, mia] = [person(), person(), person(), person()];
const names = new Map(
  [host, ada, eve, mia].map(({ node }, i) => [node, ['host', 'ada', 'eve', 'mia'][i] ?? '']),
);
const nameOf = (node: string): string => names.get(node) ?? '';

let version: RoomVersion;
let kept: Map<string, KeptLies>;
/** How often each tab has written. */
let writes: string[];
let told: string[];
/** The tabs that have received an order. */
let recipients: string[];
let tabs: Map<string, Lies>;
/** Whether somebody is here who signs what students ask for. */
let isSigned: boolean;
/** Orders to these tabs get lost on the way, and their answers as well. */
let lost: Set<string>;

const entry = (protocol: 'pbft' | 'raft'): RunEntry => runEntry(protocol, [...names.keys()], { protocol });
const on = (): RunEntry => {
  const run = version.document.runs.find(({ running }) => running);
  if (run === undefined) throw new Error('no run is on');
  return run;
};

beforeEach(() => {
  version = changed(open(host), host, { kind: 'appoint', node: ada.node });
  version = changed(version, host, { kind: 'start', run: entry('pbft') });
  [kept, writes, told, isSigned, tabs, lost] = [new Map(), [], [], true, new Map(), new Set()];
  recipients = [];
  for (const who of [host, ada, eve, mia]) sit(who);
});

/** A tab that is here, with what it has kept. */
function sit({ node: self }: Signer): void {
  const away = new QuorateError('unreachable', 'closed');
  tabs.set(
    self,
    new Lies({
      self,
      kept: kept.get(self) ?? noLies,
      save: (lies, done) => {
        writes.push(nameOf(self));
        kept.set(self, structuredClone(lies));
        done(null);
      },
      version: () => version,
      lab: {
        lie: (run, spec) => {
          const how = spec === null ? 'truth' : `${spec.strategies.join(' ')} ${spec.club.map(nameOf)}`;
          told.push(`${nameOf(self)} ${run} ${how}`);
        },
      },
      isHere: (node) => tabs.has(node),
      change: (change, done) => {
        if (!isSigned) return done(away);
        version = changed(version, host, change);
        done(null);
      },
      order: (node, order, done) => {
        const code = order.kind === 'collude' ? null : lieRefusal(version, self, node);
        if (code !== null) return done(new QuorateError(code, 'no'));
        const other = tabs.get(node);
        if (other === undefined || lost.has(node)) return done(away);
        recipients.push(nameOf(node));
        other.obey(self, order, done);
      },
      onChange: () => undefined,
    }),
  );
}

const at = ({ node }: Signer): Lies => {
  const found = tabs.get(node);
  if (found === undefined) throw new Error('that tab is closed');
  return found;
};
/** What comes of it: here everything answers at once. */
const ask = (work: (done: Done) => void): string => {
  let answer = 'no answer';
  work((error) => {
    answer = error?.code ?? 'ok';
  });
  return answer;
};
const lie = (by: Signer, { node }: Signer, strategy: Strategy, plan = 1): string =>
  ask((done) => at(by).add(on(), node, strategy, plan, done));
const end = (by: Signer, { node }: Signer, strategy: Strategy | null = null): string =>
  ask((done) => at(by).end(on(), node, strategy, done));
const calm = (by: Signer): string => ask((done) => at(by).endAll(on(), done));
const reveal = (by: Signer, { node }: Signer): string => ask((done) => at(by).reveal(on(), node, done));
const seenBy = (who: Signer): string[] =>
  at(who)
    .liars(on())
    .map(
      ({ node, strategy, revealed, ended }) =>
        `${nameOf(node)} ${strategy}${revealed ? ', revealed' : ''}${ended ? ', ended' : ''}`,
    );

describe('who lies in secret', () => {
  test('is known to the liar and to whoever has set it, and to all once it is revealed', () => {
    expect(lie(host, eve, 'equivocating')).toBe('ok');
    expect(told).toEqual(['eve pbft equivocating eve']);
    expect([host, ada, eve, mia].map(seenBy)).toEqual([['eve equivocating'], [], ['eve equivocating'], []]);
    expect(JSON.stringify(version.document)).not.toContain('equivocating');
    expect(JSON.stringify([kept.get(ada.node), kept.get(mia.node)])).not.toContain('equivocating');

    expect(reveal(host, eve)).toBe('ok');
    const all = ['eve equivocating, revealed'];
    expect([host, ada, eve, mia].map(seenBy)).toEqual([all, all, all, all]);
    expect(calm(host)).toBe('ok');
    expect(told.at(-1)).toBe('eve pbft truth');
    const honest = ['eve equivocating, revealed, ended'];
    expect([host, ada, eve, mia].map(seenBy)).toEqual([honest, honest, honest, honest]);
  });

  test('and is honest again may lie again, whoever has ended it: of that the others know nothing', () => {
    lie(eve, eve, 'equivocating');
    reveal(eve, eve);
    isSigned = false;
    end(eve, eve);
    // To its own tab at once, whatever the document says.
    expect(seenBy(eve)).toEqual(['eve equivocating, revealed, ended']);
    expect(seenBy(mia)).toEqual(['eve equivocating, revealed']);
    isSigned = true;
    at(eve).linkUp(host.node);
    expect(seenBy(mia)).toEqual(['eve equivocating, revealed, ended']);
    lie(eve, eve, 'equivocating');
    expect(seenBy(eve)).toEqual(['eve equivocating, revealed, ended', 'eve equivocating']);
    expect(at(eve).liars(on())).toMatchObject([{ mayEnd: false }, { mayEnd: true }]);
    expect(seenBy(mia)).toEqual(['eve equivocating, revealed, ended']);
    reveal(eve, eve);
    expect(seenBy(mia)).toEqual(['eve equivocating, revealed']);
  });

  test('of its own wish can be ended by the host in one of its ways, once they are revealed', () => {
    lie(eve, eve, 'silent');
    lie(eve, eve, 'replay');
    expect(end(host, eve, 'silent')).toBe('bad-fault');
    reveal(eve, eve);
    expect(end(host, eve, 'silent')).toBe('ok');
    expect(told.at(-1)).toBe('eve pbft replay eve');
    lie(host, eve, 'random');
    expect(told.at(-1)).toBe('eve pbft replay random eve');
  });

  test('is made honest by the host’s calm, though the host knows nothing of it', () => {
    lie(eve, eve, 'silent');
    lie(ada, mia, 'random');
    told = [];
    expect(calm(host)).toBe('ok');
    expect(told).toEqual(['eve pbft truth', 'mia pbft truth']);
  });

  test('is revealed by a co-host, and by the liar itself; of the honest there is nothing to reveal', () => {
    lie(host, eve, 'silent');
    lie(host, mia, 'random');
    reveal(ada, eve);
    reveal(mia, mia);
    expect(seenBy(ada)).toEqual(['eve silent, revealed', 'mia random, revealed']);
    expect([reveal(host, ada), reveal(ada, host), reveal(mia, eve)]).toEqual([
      'bad-fault',
      'bad-fault',
      'not-host',
    ]);
  });

  test('is revealed by what it does, whatever this tab has wished; by the wish where its tab is closed', () => {
    lie(host, eve, 'silent');
    lie(host, mia, 'replay');
    end(ada, eve);
    lie(ada, eve, 'equivocating');
    reveal(host, eve);
    expect(seenBy(mia)).toEqual(['eve equivocating, revealed', 'mia replay']);
    tabs.delete(mia.node);
    reveal(host, mia);
    expect(seenBy(eve)).toEqual(['eve equivocating, revealed', 'mia replay, revealed']);
  });

  test('that lies in another way since it was revealed does so in secret again', () => {
    lie(host, eve, 'silent');
    reveal(host, eve);
    lie(host, eve, 'random');
    expect(seenBy(eve)).toEqual(['eve silent, revealed', 'eve random']);
    expect(seenBy(mia)).toEqual(['eve silent, revealed']);
  });
});

describe('a node that is told to lie in several ways', () => {
  test('does so in all of them, in the order in which it was told, each listed and all revealed together', () => {
    for (const strategy of ['equivocating', 'delaying', 'replay', 'equivocating'] as const)
      lie(host, eve, strategy);
    expect(told.at(-1)).toEqual('eve pbft equivocating delaying replay eve');
    const all = ['eve equivocating', 'eve delaying', 'eve replay'];
    expect([seenBy(host), seenBy(eve)]).toEqual([all, all]);
    reveal(ada, eve);
    expect(seenBy(mia)).toEqual(all.map((each) => `${each}, revealed`));
  });

  test('can give up one of them, or all', () => {
    lie(mia, mia, 'silent');
    lie(mia, mia, 'random');
    expect(end(mia, mia, 'silent')).toBe('ok');
    expect(told.at(-1)).toBe('mia pbft random mia');
    expect(end(mia, mia, 'silent')).toBe('bad-fault');
    expect(end(mia, mia)).toBe('ok');
    expect(told.at(-1)).toBe('mia pbft truth');
  });
});

describe('an order to lie', () => {
  const clubOf = ({ node }: Signer): readonly string[] =>
    (kept.get(node)?.find((each) => each.node === node)?.spec?.club ?? []).map(nameOf).sort();

  test('to collude takes effect once more than f nodes share a plan, whoever gave the orders', () => {
    lie(ada, eve, 'colluding');
    lie(host, ada, 'colluding', 2);
    expect(told).toEqual([]);
    lie(mia, mia, 'colluding');
    expect([eve, mia, ada].map(clubOf)).toEqual([['eve', 'mia'], ['eve', 'mia'], ['ada']]);
    expect(told).toHaveLength(2);
    told = [];
    end(mia, mia);
    expect(told).toEqual(['mia pbft truth', 'eve pbft truth']);
  });

  test('to collude reaches no honest student, and the host does not list it', () => {
    lie(eve, eve, 'colluding');
    lie(mia, mia, 'colluding');
    expect(new Set(recipients)).toEqual(new Set(['host', 'eve', 'mia']));
    expect([host, ada].map(seenBy)).toEqual([[], []]);
  });

  test('to collude is registered with a co-host while the host is away, or later if neither is here', () => {
    tabs.delete(host.node);
    lie(eve, eve, 'colluding');
    tabs.delete(ada.node);
    expect(lie(mia, mia, 'colluding')).toBe('ok');
    expect(clubOf(mia)).toEqual(['mia']);
    sit(ada);
    for (const who of [eve, mia]) at(who).refreshCollusion();
    expect(clubOf(eve)).toEqual(['eve', 'mia']);
  });

  test('to collude survives a reload of the host without interruption, and drops a member that left meanwhile', () => {
    for (const who of [eve, mia]) lie(who, who, 'colluding');
    told = [];
    sit(host);
    at(eve).refreshCollusion();
    expect(told).toEqual([]);
    for (const who of [host, ada]) tabs.delete(who.node);
    end(mia, mia);
    sit(host);
    at(eve).refreshCollusion();
    expect(clubOf(eve)).toEqual(['eve']);
  });

  describe('to collude ends for the remaining member', () => {
    beforeEach(() => {
      for (const who of [eve, mia]) lie(who, who, 'colluding');
      told = [];
    });

    test('when a lost withdrawal is retried, and the retries stop once it is acknowledged', () => {
      lost.add(host.node);
      end(mia, mia);
      at(mia).refreshCollusion();
      lost.clear();
      at(mia).refreshCollusion();
      expect(told).toEqual(['mia pbft truth', 'eve pbft truth']);
      recipients = [];
      at(mia).refreshCollusion();
      expect(recipients).toEqual([]);
    });

    test('when the host returns after only a co-host received the withdrawal', () => {
      const hostTab = at(host);
      tabs.delete(host.node);
      end(mia, mia);
      tabs.set(host.node, hostTab);
      at(mia).refreshCollusion();
      expect(told).toEqual(['mia pbft truth', 'eve pbft truth']);
    });

    test('when its partner reloads before the withdrawal is delivered', () => {
      lost.add(host.node);
      end(mia, mia);
      lost.clear();
      sit(mia);
      at(host).linkUp(mia.node);
      expect(told).toEqual(['mia pbft truth', 'eve pbft truth']);
    });

    test('when its partner is removed from the room, and resumes after readmission', () => {
      version = changed(version, host, { kind: 'remove', node: mia.node });
      lost.add(mia.node);
      at(host).follow(version.document);
      expect(told).toEqual(['eve pbft truth']);
      version = changed(version, host, { kind: 'readmit', node: mia.node });
      lost.clear();
      at(mia).refreshCollusion();
      expect(clubOf(eve)).toEqual(['eve', 'mia']);
    });

    test('when it reports a removed partner to a host that has reloaded', () => {
      version = changed(version, host, { kind: 'remove', node: mia.node });
      tabs.delete(mia.node);
      sit(host);
      at(eve).refreshCollusion();
      expect(told).toEqual(['eve pbft truth']);
    });
  });

  test('to collude is not registered for a tab without a server, or at a student', () => {
    const order = { kind: 'collude', run: 'pbft', plan: 1, members: [] } as const;
    expect(ask((done) => at(host).obey(person().node, order, done))).toBe('unknown-node');
    expect(ask((done) => at(mia).obey(eve.node, order, done))).toBe('not-host');
  });

  test('is refused where the tab is closed, has no server, or the protocol knows no such lie', () => {
    tabs.delete(mia.node);
    expect(lie(host, mia, 'silent')).toBe('unreachable');
    expect(lie(host, person(), 'silent')).toBe('unknown-node');
    version = changed(version, host, { kind: 'stop', run: 'pbft' });
    version = changed(version, host, { kind: 'start', run: entry('raft') });
    expect(lie(host, eve, 'forge-votes')).toBe('bad-fault');
    expect([told, seenBy(host), writes]).toEqual([[], [], []]);
    lie(host, eve, 'silent');
    expect(told).toEqual(['eve raft silent eve']);
  });

  test('that fails on the way leaves the club without that member', () => {
    lie(host, eve, 'colluding');
    lost.add(mia.node);
    expect(lie(host, mia, 'colluding')).toBe('unreachable');
    expect(clubOf(eve)).toEqual(['eve']);
    expect(seenBy(host)).toEqual(['eve colluding']);
  });

  test('of the host’s a student can’t end, its own it can; another student’s node is not its own', () => {
    lie(host, eve, 'silent');
    expect([end(eve, eve), lie(eve, eve, 'replay')]).toEqual(['not-allowed', 'not-allowed']);
    expect(at(eve).liars(on())).toMatchObject([{ mayEnd: false }]);
    lie(mia, mia, 'random');
    expect(at(mia).liars(on())).toMatchObject([{ mayEnd: true }]);
    expect(calm(mia)).toBe('ok');
    expect([seenBy(eve), seenBy(mia)]).toEqual([['eve silent'], []]);
    expect([lie(mia, eve, 'random'), end(mia, eve)]).toEqual(['not-host', 'not-host']);
    expect(seenBy(host)).toEqual(['eve silent']);
  });

  test('of the host’s outlasts a student’s calm, as does one that a co-host gave who is none any more', () => {
    version = changed(version, host, { kind: 'permit', students: 'everything' });
    lie(host, ada, 'silent');
    lie(ada, mia, 'random');
    version = changed(version, host, { kind: 'dismiss', node: ada.node });
    told = [];
    expect(calm(ada)).toBe('ok');
    expect(told).toEqual([]);
    expect([seenBy(ada), seenBy(mia)]).toEqual([['mia random', 'ada silent'], ['mia random']]);
  });
});

test('a liar that was away hears that it is over, though it has no link to whoever said so', () => {
  lie(host, eve, 'silent');
  tabs.delete(eve.node);
  expect(end(host, eve)).toBe('ok');
  at(host).tellReturned();
  sit(eve);
  expect(seenBy(eve)).toEqual(['eve silent']);
  at(host).tellReturned();
  expect(seenBy(eve)).toEqual([]);
});

describe('of two who tell a node whether to lie the last counts', () => {
  test('though the other had something to tell it while it was closed', () => {
    lie(host, eve, 'silent');
    tabs.delete(eve.node);
    expect(end(host, eve)).toBe('ok');
    sit(eve);
    lie(ada, eve, 'silent');
    at(host).linkUp(eve.node);
    expect([seenBy(eve), seenBy(host)]).toEqual([['eve silent'], []]);
    expect(kept.get(host.node)).toEqual(noLies);
  });

  test('though the other takes it for a liar still: a new lie does not bring back the old one', () => {
    lie(host, eve, 'silent');
    calm(ada);
    expect(lie(host, eve, 'replay')).toBe('ok');
    expect([seenBy(eve), seenBy(host)]).toEqual([['eve replay'], ['eve replay']]);
    calm(ada);
    lie(ada, eve, 'random');
    expect(end(host, eve, 'replay')).toBe('bad-fault');
    expect([seenBy(eve), seenBy(host)]).toEqual([['eve random'], []]);
  });

  test('and who has been made honest colludes with nobody', () => {
    lie(host, eve, 'colluding');
    calm(ada);
    lie(host, mia, 'colluding');
    expect(told).toEqual([]);
    expect([eve, mia].map(seenBy)).toEqual([[], ['mia colluding']]);
  });

  test('and of a closed tab’s lies, only whoever has set them can end them', () => {
    lie(eve, eve, 'silent');
    reveal(eve, eve);
    tabs.delete(eve.node);
    expect([end(host, eve), calm(host)]).toEqual(['unreachable', 'ok']);
    sit(eve);
    at(host).linkUp(eve.node);
    expect(seenBy(eve)).toEqual(['eve silent, revealed']);
    expect(end(host, eve)).toBe('ok');
  });

  test('and a co-host who is none any more has nothing to tell', () => {
    lie(ada, eve, 'silent');
    tabs.delete(eve.node);
    end(ada, eve);
    lie(ada, mia, 'random');
    version = changed(version, host, { kind: 'dismiss', node: ada.node });
    sit(eve);
    at(ada).linkUp(eve.node);
    expect(seenBy(eve)).toEqual(['eve silent']);
    expect(at(ada).liars(on())).toMatchObject([{ node: mia.node, mayEnd: false }]);
  });
});

describe('on disk', () => {
  test('each tab that knows of a lie writes it down once', () => {
    lie(host, eve, 'silent');
    lie(mia, mia, 'silent');
    expect(writes).toEqual(['eve', 'host', 'mia']);
    calm(ada);
    expect(writes.slice(3).sort()).toEqual(['eve', 'mia']);
  });

  test('a liar that is closed lies on when it is back, and its host still knows', () => {
    lie(host, eve, 'equivocating');
    told = [];
    sit(eve);
    sit(host);
    expect(told).toEqual(['eve pbft equivocating eve']);
    expect([seenBy(host), seenBy(eve)]).toEqual([['eve equivocating'], ['eve equivocating']]);
  });

  test('what a closed tab was to hear it hears when it is back, also after the host has reloaded', () => {
    lie(host, eve, 'colluding');
    lie(host, mia, 'colluding');
    tabs.delete(eve.node);
    expect([end(host, mia), end(host, eve)]).toEqual(['ok', 'ok']);
    expect(seenBy(host)).toEqual([]);
    sit(host);
    sit(eve);
    expect(seenBy(eve)).toEqual(['eve colluding']);
    at(host).linkUp(eve.node);
    expect(seenBy(eve)).toEqual([]);
    expect(kept.get(host.node)).toEqual(noLies);
  });

  test('a lie ends with its run', () => {
    lie(host, eve, 'silent');
    reveal(host, eve);
    version = changed(version, host, { kind: 'stop', run: 'pbft' });
    for (const who of [host, eve]) at(who).follow(version.document);
    expect(runOn(version.document, 'pbft')).toBeNull();
    expect([kept.get(host.node), kept.get(eve.node)]).toEqual([noLies, noLies]);
    version = changed(version, host, { kind: 'start', run: entry('raft') });
    expect([host, eve].map(seenBy)).toEqual([[], []]);
  });
});
