import { describe, expect, it } from 'vitest';
import type { Exclusive, Forgery, NodeId, Protocol, Signed } from '../../core/index.js';
import { statementBytes } from '../../evidence/index.js';
import { oracle } from '../../sim/oracle.js';
import {
  type Claim,
  Lab,
  labRun,
  type ToyMessage,
  type ToyOptions,
  toyProtocol,
} from '../../sim/testing/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import { evidenceFramesMax } from '../limits.js';

/**
 * Parses a claim `slot=what`, or `slot=what<signer:slot` if it depends on another signer's claim of the same
 * value.
 */
function exclusive({ statement, body }: Signed<unknown>): Exclusive | null {
  if (statement !== 'claim') return null;
  const { text } = body as Claim;
  const [, slot, what, signer, on] = /^([^=]+)=([^<]+)(?:<([^:]+):(.+))?$/.exec(text) ?? [];
  if (slot === undefined || what === undefined) return null;
  if (signer === undefined || on === undefined) return { slot, what };
  return { slot, what, rests: { signer, slot: on, what } };
}
type Toy = Protocol<never, never, ToyMessage, ToyOptions>;
/** A mutator that changes nothing, so that a toy node can be marked Byzantine. */
const forgery: Forgery<ToyMessage> = {
  wordOf: () => ({ kind: 'other', leader: null }),
  learn: () => undefined,
  forge: () => null,
  agree: () => [],
  impersonate: () => null,
};
const exclusiveToys = {
  ...(toyProtocol as unknown as Toy),
  signed: { partsOf: () => [], ...toyProtocol.signed, exclusive },
  forgery,
};

type Question = Extract<Frame, { kind: 'statementsWanted' }>;

/** A cluster of four nodes. `frames` records all runtime-to-runtime frames. */
class Hosts {
  readonly lab: Lab;
  readonly frames: { readonly from: NodeId; readonly to: NodeId; readonly frame: Frame }[] = [];
  /** The equivocations that the runtimes have reported. */
  readonly found: string[] = [];
  /** Nodes whose runtime-to-runtime frames are dropped. */
  readonly silent = new Set<NodeId>();

  constructor() {
    this.lab = new Lab({
      nodes: 4,
      crypto: oracle,
      host: { onEvidence: (run, { signer, slot }) => this.found.push(`${run} ${signer} ${slot}`) },
      passes: (from, to, bytes) => {
        const frame = decodeFrame(bytes);
        if (frame.kind === 'message') return true;
        this.frames.push({ from, to, frame });
        return !this.silent.has(from);
      },
    });
    for (const node of this.lab.nodes) {
      node.boot();
      this.lab.startRun(node, { protocol: exclusiveToys });
    }
    this.lab.run(100);
  }

  /** Sends a claim from `from` to `to`, signed with the sender's key. */
  say(from: number, to: number, text: string, runMs = 20): void {
    this.lab
      .node(from)
      .do([{ type: 'send', to: `n${to}`, message: { type: 'claim', claim: claim(`n${from}`, text) } }]);
    this.lab.run(runMs);
  }

  evidence(node: number) {
    return this.lab.node(node).traced('evidence');
  }

  get questions(): readonly Question[] {
    return this.frames.flatMap(({ frame }) => (frame.kind === 'statementsWanted' ? [frame] : []));
  }
}

function claim(signer: NodeId, text: string): Signed<Claim> {
  return {
    signer,
    instance: 'server',
    statement: 'claim',
    body: { text, inner: null },
    signature: null,
  };
}

describe('collecting evidence of equivocation', () => {
  it('reports two conflicting statements of one signer with their signed bytes', () => {
    const hosts = new Hosts();
    hosts.say(1, 2, 'a=x');
    expect(hosts.evidence(2)).toEqual([]);
    hosts.say(1, 2, 'a=y');
    expect(hosts.evidence(2)).toMatchObject([
      { signer: 'n1', slot: 'a', publicKey: '', statements: [{ from: 'n1' }, { from: 'n1' }] },
    ]);
    expect(hosts.found).toEqual([`${labRun} n1 a`]);
    const [found] = hosts.evidence(2);
    const expected = statementBytes('', labRun, claim('n1', 'a=x'));
    expect(found?.statements[0].bytes).toBe(Buffer.from(expected).toString('hex'));
    let holds = false;
    oracle('n3').verify('n1', expected, Buffer.from(found?.statements[0].signature ?? '', 'hex'), (is) => {
      holds = is;
    });
    expect(holds).toBe(true);
    expect(hosts.frames).toEqual([]);
  });

  it('requests the original when another node depends on a different statement of the signer', () => {
    const hosts = new Hosts();
    hosts.say(1, 2, 'a=x');
    hosts.say(1, 3, 'a=y');
    expect(hosts.questions).toEqual([]);
    hosts.say(3, 2, 'vote=y<n1:a', 100);
    expect(hosts.evidence(2)).toMatchObject([
      { signer: 'n1', slot: 'a', statements: [{ from: 'n1' }, { from: 'n3' }] },
    ]);
    expect(hosts.evidence(3)).toEqual([]);
  });

  it("requests the originals even if the signer's own statement arrives last or never", () => {
    const last = new Hosts();
    last.say(1, 3, 'a=y');
    last.say(3, 2, 'vote=y<n1:a');
    last.say(1, 2, 'a=x', 100);
    expect(last.evidence(2)).toMatchObject([{ signer: 'n1' }]);
    const never = new Hosts();
    never.say(1, 3, 'a=y');
    never.say(1, 4, 'a=x');
    never.say(3, 2, 'vote=y<n1:a');
    never.say(4, 2, 'vote=x<n1:a', 100);
    expect(never.evidence(2)).toMatchObject([{ signer: 'n1' }]);
  });

  it('exposes a node that cites a non-existent statement to only one peer', () => {
    const hosts = new Hosts();
    for (const to of [2, 3, 4]) hosts.say(1, to, 'a=x');
    hosts.say(4, 3, 'vote=x<n1:a');
    hosts.say(4, 2, 'vote=y<n1:a', 100);
    expect(hosts.evidence(2)).toMatchObject([{ signer: 'n4', slot: 'vote' }]);
  });

  it('exposes a colluder that endorses both versions of an equivocation', () => {
    const hosts = new Hosts();
    for (const [to, what] of [
      [2, 'x'],
      [3, 'y'],
    ] as const) {
      hosts.say(1, to, `a=${what}`);
      hosts.say(4, to, `vote=${what}<n1:a`);
    }
    expect(hosts.questions).toEqual([]);
    hosts.say(3, 2, 'vote=y<n1:a', 100);
    expect(hosts.evidence(2)).toMatchObject([
      { signer: 'n1', slot: 'a' },
      { signer: 'n4', slot: 'vote', statements: [{ from: 'n4' }, { from: 'n3' }] },
    ]);
  });

  it('sends no frames while all nodes are correct', () => {
    const hosts = new Hosts();
    for (const to of [2, 3, 4]) hosts.say(1, to, 'a=x');
    for (const [from, to] of [
      [2, 3],
      [3, 2],
      [4, 2],
    ] as const)
      hosts.say(from, to, 'vote=x<n1:a', 100);
    expect(hosts.frames).toEqual([]);
  });

  it('retries a request after a delay if the reply was lost', () => {
    const hosts = new Hosts();
    hosts.say(1, 2, 'a=x');
    hosts.say(1, 3, 'a=y');
    hosts.silent.add('n3');
    hosts.say(3, 2, 'vote=y<n1:a', 100);
    expect(hosts.questions).toHaveLength(3);
    hosts.say(3, 2, 'vote=y<n1:a', 100);
    expect(hosts.questions).toHaveLength(3);
    hosts.silent.clear();
    hosts.lab.run(500);
    hosts.say(3, 2, 'vote=y<n1:a', 100);
    expect(hosts.questions).toHaveLength(6);
    expect(hosts.evidence(2)).toHaveLength(1);
  });

  it('rate-limits the requests that a Byzantine node can trigger', () => {
    const hosts = new Hosts();
    for (let i = 0; i < 40; i++) hosts.say(1, 2, `${i}=x`, 1);
    for (let i = 0; i < 40; i++) hosts.say(4, 2, `vote${i}=y<n1:${i}`, 1);
    expect(new Set(hosts.questions.map(({ slots }) => JSON.stringify(slots))).size).toBeLessThanOrEqual(9);
  });

  it('still finds evidence while another Byzantine node triggers many requests', () => {
    const hosts = new Hosts();
    for (let i = 0; i < 20; i++) hosts.say(1, 2, `${i}=x`, 1);
    hosts.say(1, 2, 'a=x');
    hosts.say(1, 3, 'a=y');
    for (let i = 0; i < 20; i++) hosts.say(4, 2, `vote${i}=y<n1:${i}`, 1);
    hosts.say(3, 2, 'vote=y<n1:a', 100);
    expect(hosts.evidence(2)).toMatchObject([{ signer: 'n1', slot: 'a' }]);
  });
});

describe('exchanging statements between runtimes', () => {
  const told = (hosts: Hosts, from: NodeId, text: string, by: NodeId): void => {
    const bytes = statementBytes('', labRun, claim(from, text));
    let signature = new Uint8Array();
    oracle(by).sign(bytes, (made) => {
      signature = new Uint8Array(made);
    });
    const frame = encodeFrame({ kind: 'statements', run: labRun, statements: [[bytes, signature]] });
    hosts.lab.node(2).host.receive('n3', frame);
    hosts.lab.run(20);
  };

  it('accepts only statements that were requested and are validly signed', () => {
    const hosts = new Hosts();
    hosts.say(1, 2, 'a=x');
    told(hosts, 'n1', 'a=y', 'n1');
    expect(hosts.evidence(2)).toEqual([]);
    hosts.silent.add('n3');
    hosts.say(3, 2, 'vote=y<n1:a');
    told(hosts, 'n1', 'a=y', 'n3');
    expect(hosts.evidence(2)).toEqual([]);
    told(hosts, 'n1', 'a=y', 'n1');
    expect(hosts.evidence(2)).toHaveLength(1);
  });

  it('applies slow motion, pauses and partitions to requests', () => {
    const hosts = new Hosts();
    hosts.say(1, 3, 'a=x');
    const { host } = hosts.lab.node(3);
    const question = encodeFrame({ kind: 'statementsWanted', run: labRun, slots: [['n1', 'a']] });
    const answersAfter = (ms: number): number => {
      hosts.lab.run(ms);
      return hosts.frames.length;
    };
    host.setPace(1 / 40, false);
    host.receive('n2', question);
    expect([answersAfter(20), answersAfter(40)]).toEqual([0, 1]);
    host.setPace(1, true);
    host.receive('n2', question);
    expect(answersAfter(100)).toBe(1);
    host.setFaults(labRun, [{ id: 'f', fault: { kind: 'cut', from: 'n2', to: 'n3' } }]);
    host.setPace(1, false);
    expect(answersAfter(100)).toBe(1);
  });

  it('replies to one peer while another floods the inbox, but not after the run stops', () => {
    const hosts = new Hosts();
    hosts.say(1, 3, 'a=x');
    const { host } = hosts.lab.node(3);
    const ask = (node: NodeId, slot: string): void =>
      host.receive(node, encodeFrame({ kind: 'statementsWanted', run: labRun, slots: [['n1', slot]] }));
    const answered = () => hosts.frames.map(({ to }) => to);
    host.setPace(1, true);
    for (let i = 0; i < evidenceFramesMax; i++) ask('n2', 'nothing');
    for (const node of ['n2', 'n4']) ask(node, 'a');
    host.setPace(1, false);
    hosts.lab.run(20);
    expect(answered()).toEqual(['n4']);
    host.setPace(1, true);
    ask('n2', 'a');
    host.stopRun(labRun);
    host.setPace(1, false);
    hosts.lab.run(20);
    expect(answered()).toEqual(['n4']);
  });

  it("replies even when Byzantine, except with colluders' statements or across a partition", () => {
    const hosts = new Hosts();
    hosts.say(1, 2, 'a=x');
    hosts.say(1, 3, 'a=y');
    hosts.lab.node(3).host.setFaults(labRun, [{ id: 'f', fault: { kind: 'cut', from: 'n3', to: 'n4' } }]);
    const ask = (node: NodeId): void => {
      const slots = [['n1', 'a']] as const;
      hosts.lab.node(3).host.receive(node, encodeFrame({ kind: 'statementsWanted', run: labRun, slots }));
      hosts.lab.run(20);
    };
    const answers = () => hosts.frames.filter(({ frame }) => frame.kind === 'statements').map(({ to }) => to);
    ask('n4');
    expect(answers()).toEqual([]);
    ask('n2');
    expect(answers()).toEqual(['n2']);
    hosts.lab.node(3).host.lie(labRun, { strategies: ['equivocating'], plan: 1, club: ['n1', 'n3'] });
    ask('n2');
    expect(answers()).toEqual(['n2']);
    hosts.lab.node(3).host.lie(labRun, { strategies: ['equivocating'], plan: 1, club: ['n3'] });
    ask('n2');
    expect(answers()).toEqual(['n2', 'n2']);
  });
});
