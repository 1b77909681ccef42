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
/** The name of the tab that made each disk write. */
let writes: string[];
let told: string[];
/** The tabs that have received a command. */
let recipients: string[];
let tabs: Map<string, Lies>;
/** Whether a host or co-host is present to sign the changes that students request. */
let isSigned: boolean;
/** Commands to these tabs are lost, and so are their replies. */
let lost: Set<string>;

const entry = (protocol: 'pbft' | 'raft'): RunEntry => runEntry(protocol, [...names.keys()], { protocol });
const on = (): RunEntry => {
  const run = version.document.runs.find(({ running }) => running);
  if (run === undefined) throw new Error('no run is active');
  return run;
};

beforeEach(() => {
  version = changed(open(host), host, { kind: 'appoint', node: ada.node });
  version = changed(version, host, { kind: 'start', run: entry('pbft') });
  [kept, writes, told, isSigned, tabs, lost] = [new Map(), [], [], true, new Map(), new Set()];
  recipients = [];
  for (const who of [host, ada, eve, mia]) sit(who);
});

/** Opens a tab with its previously stored state. */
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
          const how = spec === null ? 'correct' : `${spec.strategies.join(' ')} ${spec.club.map(nameOf)}`;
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
/** Runs an operation and returns its outcome. Everything in these tests completes synchronously. */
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

describe('secret Byzantine behaviour', () => {
  test('is visible only to the node and the tab that set it until it is revealed', () => {
    expect(lie(host, eve, 'equivocating')).toBe('ok');
    expect(told).toEqual(['eve pbft equivocating eve']);
    expect([host, ada, eve, mia].map(seenBy)).toEqual([['eve equivocating'], [], ['eve equivocating'], []]);
    expect(JSON.stringify(version.document)).not.toContain('equivocating');
    expect(JSON.stringify([kept.get(ada.node), kept.get(mia.node)])).not.toContain('equivocating');

    expect(reveal(host, eve)).toBe('ok');
    const all = ['eve equivocating, revealed'];
    expect([host, ada, eve, mia].map(seenBy)).toEqual([all, all, all, all]);
    expect(calm(host)).toBe('ok');
    expect(told.at(-1)).toBe('eve pbft correct');
    const honest = ['eve equivocating, revealed, ended'];
    expect([host, ada, eve, mia].map(seenBy)).toEqual([honest, honest, honest, honest]);
  });

  test('is secret again when a revealed strategy is ended and then re-enabled', () => {
    lie(eve, eve, 'equivocating');
    reveal(eve, eve);
    isSigned = false;
    end(eve, eve);
    // The node's own tab sees the change immediately, whatever the document says.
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

  test("lets the host end one of a student's own strategies once they are revealed", () => {
    lie(eve, eve, 'silent');
    lie(eve, eve, 'replay');
    expect(end(host, eve, 'silent')).toBe('bad-fault');
    reveal(eve, eve);
    expect(end(host, eve, 'silent')).toBe('ok');
    expect(told.at(-1)).toBe('eve pbft replay eve');
    lie(host, eve, 'random');
    expect(told.at(-1)).toBe('eve pbft replay random eve');
  });

  test("is ended by the host's endAll even if the host does not know about it", () => {
    lie(eve, eve, 'silent');
    lie(ada, mia, 'random');
    told = [];
    expect(calm(host)).toBe('ok');
    expect(told).toEqual(['eve pbft correct', 'mia pbft correct']);
  });

  test('can be revealed by a co-host or the node itself, but not for a correct node', () => {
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

  test("is revealed as the node reports it, or from this tab's record if the node's tab is closed", () => {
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

  test('keeps a strategy secret when it is added after others were revealed', () => {
    lie(host, eve, 'silent');
    reveal(host, eve);
    lie(host, eve, 'random');
    expect(seenBy(eve)).toEqual(['eve silent, revealed', 'eve random']);
    expect(seenBy(mia)).toEqual(['eve silent, revealed']);
  });
});

describe('a node with several Byzantine strategies', () => {
  test('applies them in the order added, lists each one and reveals them together', () => {
    for (const strategy of ['equivocating', 'delaying', 'replay', 'equivocating'] as const)
      lie(host, eve, strategy);
    expect(told.at(-1)).toEqual('eve pbft equivocating delaying replay eve');
    const all = ['eve equivocating', 'eve delaying', 'eve replay'];
    expect([seenBy(host), seenBy(eve)]).toEqual([all, all]);
    reveal(ada, eve);
    expect(seenBy(mia)).toEqual(all.map((each) => `${each}, revealed`));
  });

  test('can end one strategy or all of them', () => {
    lie(mia, mia, 'silent');
    lie(mia, mia, 'random');
    expect(end(mia, mia, 'silent')).toBe('ok');
    expect(told.at(-1)).toBe('mia pbft random mia');
    expect(end(mia, mia, 'silent')).toBe('bad-fault');
    expect(end(mia, mia)).toBe('ok');
    expect(told.at(-1)).toBe('mia pbft correct');
  });
});

describe('Byzantine commands', () => {
  const clubOf = ({ node }: Signer): readonly string[] =>
    (kept.get(node)?.find((each) => each.node === node)?.spec?.club ?? []).map(nameOf).sort();

  test('activates collusion once more than f nodes share a plan, whichever tabs set it', () => {
    lie(ada, eve, 'colluding');
    lie(host, ada, 'colluding', 2);
    expect(told).toEqual([]);
    lie(mia, mia, 'colluding');
    expect([eve, mia, ada].map(clubOf)).toEqual([['eve', 'mia'], ['eve', 'mia'], ['ada']]);
    expect(told).toHaveLength(2);
    told = [];
    end(mia, mia);
    expect(told).toEqual(['mia pbft correct', 'eve pbft correct']);
  });

  test('sends nothing about collusion to correct students and does not list it for the host', () => {
    lie(eve, eve, 'colluding');
    lie(mia, mia, 'colluding');
    expect(new Set(recipients)).toEqual(new Set(['host', 'eve', 'mia']));
    expect([host, ada].map(seenBy)).toEqual([[], []]);
  });

  test('registers collusion with a co-host while the host is away, or later if neither is present', () => {
    tabs.delete(host.node);
    lie(eve, eve, 'colluding');
    tabs.delete(ada.node);
    expect(lie(mia, mia, 'colluding')).toBe('ok');
    expect(clubOf(mia)).toEqual(['mia']);
    sit(ada);
    for (const who of [eve, mia]) at(who).refreshCollusion();
    expect(clubOf(eve)).toEqual(['eve', 'mia']);
  });

  test('continues collusion across a host reload and drops a member that left meanwhile', () => {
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

  describe('ending collusion for the remaining member', () => {
    beforeEach(() => {
      for (const who of [eve, mia]) lie(who, who, 'colluding');
      told = [];
    });

    test('ends it when a lost withdrawal is retried, and stops retrying once that is acknowledged', () => {
      lost.add(host.node);
      end(mia, mia);
      at(mia).refreshCollusion();
      lost.clear();
      at(mia).refreshCollusion();
      expect(told).toEqual(['mia pbft correct', 'eve pbft correct']);
      recipients = [];
      at(mia).refreshCollusion();
      expect(recipients).toEqual([]);
    });

    test('ends it when the host returns after only a co-host received the withdrawal', () => {
      const hostTab = at(host);
      tabs.delete(host.node);
      end(mia, mia);
      tabs.set(host.node, hostTab);
      at(mia).refreshCollusion();
      expect(told).toEqual(['mia pbft correct', 'eve pbft correct']);
    });

    test('ends it when the partner reloads before its withdrawal is delivered', () => {
      lost.add(host.node);
      end(mia, mia);
      lost.clear();
      sit(mia);
      at(host).linkUp(mia.node);
      expect(told).toEqual(['mia pbft correct', 'eve pbft correct']);
    });

    test('ends it when the partner is removed from the room, and resumes it after readmission', () => {
      version = changed(version, host, { kind: 'remove', node: mia.node });
      lost.add(mia.node);
      at(host).follow(version.document);
      expect(told).toEqual(['eve pbft correct']);
      version = changed(version, host, { kind: 'readmit', node: mia.node });
      lost.clear();
      at(mia).refreshCollusion();
      expect(clubOf(eve)).toEqual(['eve', 'mia']);
    });

    test('ends it when the member reports a removed partner to a host that has reloaded', () => {
      version = changed(version, host, { kind: 'remove', node: mia.node });
      tabs.delete(mia.node);
      sit(host);
      at(eve).refreshCollusion();
      expect(told).toEqual(['eve pbft correct']);
    });
  });

  test('rejects a collusion registration from a tab without a server, or one sent to a student', () => {
    const order = { kind: 'collude', run: 'pbft', plan: 1, members: [] } as const;
    expect(ask((done) => at(host).obey(person().node, order, done))).toBe('unknown-node');
    expect(ask((done) => at(mia).obey(eve.node, order, done))).toBe('not-host');
  });

  test('rejects a command for a closed tab, a node without a server, or an unsupported strategy', () => {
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

  test('leaves a node out of the colluders when the command to it is lost', () => {
    lie(host, eve, 'colluding');
    lost.add(mia.node);
    expect(lie(host, mia, 'colluding')).toBe('unreachable');
    expect(clubOf(eve)).toEqual(['eve']);
    expect(seenBy(host)).toEqual(['eve colluding']);
  });

  test("lets a student end behaviour that they set, but not the host's or another node's", () => {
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

  test("does not let a student's endAll end behaviour set by the host or a former co-host", () => {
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

test('ends the behaviour of a returning node even without a direct link to it', () => {
  lie(host, eve, 'silent');
  tabs.delete(eve.node);
  expect(end(host, eve)).toBe('ok');
  at(host).tellReturned();
  sit(eve);
  expect(seenBy(eve)).toEqual(['eve silent']);
  at(host).tellReturned();
  expect(seenBy(eve)).toEqual([]);
});

describe('conflicting commands from two tabs', () => {
  test('keeps the latest command over an older one that was queued while the node was away', () => {
    lie(host, eve, 'silent');
    tabs.delete(eve.node);
    expect(end(host, eve)).toBe('ok');
    sit(eve);
    lie(ada, eve, 'silent');
    at(host).linkUp(eve.node);
    expect([seenBy(eve), seenBy(host)]).toEqual([['eve silent'], []]);
    expect(kept.get(host.node)).toEqual(noLies);
  });

  test('does not restore an ended strategy when a tab with a stale record adds a new one', () => {
    lie(host, eve, 'silent');
    calm(ada);
    expect(lie(host, eve, 'replay')).toBe('ok');
    expect([seenBy(eve), seenBy(host)]).toEqual([['eve replay'], ['eve replay']]);
    calm(ada);
    lie(ada, eve, 'random');
    expect(end(host, eve, 'replay')).toBe('bad-fault');
    expect([seenBy(eve), seenBy(host)]).toEqual([['eve random'], []]);
  });

  test('does not count a node as a colluder after another tab has ended its behaviour', () => {
    lie(host, eve, 'colluding');
    calm(ada);
    lie(host, mia, 'colluding');
    expect(told).toEqual([]);
    expect([eve, mia].map(seenBy)).toEqual([[], ['mia colluding']]);
  });

  test("lets only the tab that set a closed tab's behaviour end it", () => {
    lie(eve, eve, 'silent');
    reveal(eve, eve);
    tabs.delete(eve.node);
    expect([end(host, eve), calm(host)]).toEqual(['unreachable', 'ok']);
    sit(eve);
    at(host).linkUp(eve.node);
    expect(seenBy(eve)).toEqual(['eve silent, revealed']);
    expect(end(host, eve)).toBe('ok');
  });

  test("does not resend a dismissed co-host's commands", () => {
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

describe('persistence of Byzantine behaviour', () => {
  test('writes to disk once on each tab that knows about the behaviour', () => {
    lie(host, eve, 'silent');
    lie(mia, mia, 'silent');
    expect(writes).toEqual(['eve', 'host', 'mia']);
    calm(ada);
    expect(writes.slice(3).sort()).toEqual(['eve', 'mia']);
  });

  test('restores the behaviour on both the node and the host after a reload', () => {
    lie(host, eve, 'equivocating');
    told = [];
    sit(eve);
    sit(host);
    expect(told).toEqual(['eve pbft equivocating eve']);
    expect([seenBy(host), seenBy(eve)]).toEqual([['eve equivocating'], ['eve equivocating']]);
  });

  test('delivers a pending command when a closed tab returns, even after the host has reloaded', () => {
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

  test('deletes the behaviour when its run ends', () => {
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
