import type { NodeId, Protocol, Signed, SignedClaim } from '@quorate/protocols/core';
import { createIdealisedCrypto } from '@quorate/simulator/cluster/crypto.js';
import {
  createStatement,
  harnessRunId,
  RuntimeHarness,
  type ToyMessage,
  type ToyOptions,
  type ToySignedStatement,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeStatement } from '../../evidence/index.js';
import type { MessageMutator } from '../../faults/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import { maxQueuedEvidenceFrames } from '../limits.js';

/**
 * Parses the text of a test statement. `x=1` asserts that the subject `x` has the value 1. `x=1<a:y` also
 * cites node `a` as having asserted that value for `y`.
 */
function claimOf({ statement, body }: Signed<unknown>): SignedClaim | null {
  if (statement !== 'claim') return null;
  const { text } = body as ToySignedStatement;
  const [, slot, what, signer, on] = /^([^=]+)=([^<]+)(?:<([^:]+):(.+))?$/.exec(text) ?? [];
  if (slot === undefined || what === undefined) return null;
  if (signer === undefined || on === undefined) return { slot, what };
  return { slot, what, basis: { signer, slot: on, what } };
}
type Toy = Protocol<never, never, ToyMessage, ToyOptions>;
/** A mutator that changes nothing, so that a toy node can be marked Byzantine. */
const mutator: MessageMutator<ToyMessage> = {
  equivocate: () => null,
};
const exclusiveToys = {
  ...(toyProtocol as unknown as Toy),
  signed: { statementsIn: () => [], ...toyProtocol.signed, claimOf },
  byzantineStrategies: ['equivocating', 'colluding'] as const,
  mutator,
};

type Question = Extract<Frame, { kind: 'statementRequest' }>;

/** A test cluster of four nodes. `frames` records their requests for signed evidence and the replies. */
class Cluster {
  readonly harness: RuntimeHarness;
  readonly frames: { readonly from: NodeId; readonly to: NodeId; readonly frame: Frame }[] = [];
  /** The equivocations that the runtimes have reported. */
  readonly found: string[] = [];
  /** Nodes whose requests for signed evidence, and replies to such requests, are dropped. */
  readonly silent = new Set<NodeId>();

  constructor() {
    this.harness = new RuntimeHarness({
      nodes: 4,
      crypto: createIdealisedCrypto,
      runtime: { onEvidence: (run, { signer, slot }) => this.found.push(`${run} ${signer} ${slot}`) },
      passes: (from, to, bytes) => {
        const frame = decodeFrame(bytes);
        if (frame.kind === 'message') return true;
        this.frames.push({ from, to, frame });
        return !this.silent.has(from);
      },
    });
    this.harness.start({ protocol: exclusiveToys });
  }

  /** Sends a statement with the given text from node `from` to node `to`, signed with the sender's key. */
  sendClaim(from: number, to: number, text: string, runMs = 20): void {
    this.harness
      .node(from)
      .performEffects([
        { type: 'send', to: `n${to}`, message: { type: 'claim', claim: createStatement(`n${from}`, text) } },
      ]);
    this.harness.run(runMs);
  }

  evidence(node: number) {
    return this.harness.node(node).traced('evidence');
  }

  get questions(): readonly Question[] {
    return this.frames.flatMap(({ frame }) => (frame.kind === 'statementRequest' ? [frame] : []));
  }
}

describe('collecting evidence of equivocation', () => {
  it('reports two conflicting statements of one signer with their signed bytes', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 2, 'a=x');
    expect(cluster.evidence(2)).toEqual([]);
    cluster.sendClaim(1, 2, 'a=y');
    expect(cluster.evidence(2)).toMatchObject([
      { signer: 'n1', slot: 'a', publicKey: '', statements: [{ from: 'n1' }, { from: 'n1' }] },
    ]);
    expect(cluster.found).toEqual([`${harnessRunId} n1 a`]);
    const [found] = cluster.evidence(2);
    const expected = encodeStatement('', harnessRunId, createStatement('n1', 'a=x'));
    expect(found?.statements[0].bytes).toBe(Buffer.from(expected).toString('hex'));
    let holds = false;
    createIdealisedCrypto('n3').verify(
      'n1',
      expected,
      Buffer.from(found?.statements[0].signature ?? '', 'hex'),
      (is) => {
        holds = is;
      },
    );
    expect(holds).toBe(true);
    expect(cluster.frames).toEqual([]);
  });

  it('asks peers for the signed original when a vote cites a conflicting version of a message', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 2, 'a=x');
    cluster.sendClaim(1, 3, 'a=y');
    expect(cluster.questions).toEqual([]);
    cluster.sendClaim(3, 2, 'vote=y<n1:a', 100);
    expect(cluster.evidence(2)).toMatchObject([
      { signer: 'n1', slot: 'a', statements: [{ from: 'n1' }, { from: 'n3' }] },
    ]);
    expect(cluster.evidence(3)).toEqual([]);
  });

  it('asks peers for both signed versions of a message even if it received neither itself', () => {
    const last = new Cluster();
    last.sendClaim(1, 3, 'a=y');
    last.sendClaim(3, 2, 'vote=y<n1:a');
    last.sendClaim(1, 2, 'a=x', 100);
    expect(last.evidence(2)).toMatchObject([{ signer: 'n1' }]);
    const never = new Cluster();
    never.sendClaim(1, 3, 'a=y');
    never.sendClaim(1, 4, 'a=x');
    never.sendClaim(3, 2, 'vote=y<n1:a');
    never.sendClaim(4, 2, 'vote=x<n1:a', 100);
    expect(never.evidence(2)).toMatchObject([{ signer: 'n1' }]);
  });

  it('proves equivocation by a node that cites different versions of a message to two peers', () => {
    const cluster = new Cluster();
    for (const to of [2, 3, 4]) cluster.sendClaim(1, to, 'a=x');
    cluster.sendClaim(4, 3, 'vote=x<n1:a');
    cluster.sendClaim(4, 2, 'vote=y<n1:a', 100);
    expect(cluster.evidence(2)).toMatchObject([{ signer: 'n4', slot: 'vote' }]);
  });

  it('proves equivocation by a colluder that votes for both of two conflicting statements', () => {
    const cluster = new Cluster();
    for (const [to, what] of [
      [2, 'x'],
      [3, 'y'],
    ] as const) {
      cluster.sendClaim(1, to, `a=${what}`);
      cluster.sendClaim(4, to, `vote=${what}<n1:a`);
    }
    expect(cluster.questions).toEqual([]);
    cluster.sendClaim(3, 2, 'vote=y<n1:a', 100);
    expect(cluster.evidence(2)).toMatchObject([
      { signer: 'n1', slot: 'a' },
      { signer: 'n4', slot: 'vote', statements: [{ from: 'n4' }, { from: 'n3' }] },
    ]);
  });

  it('sends no requests for evidence while all nodes are correct', () => {
    const cluster = new Cluster();
    for (const to of [2, 3, 4]) cluster.sendClaim(1, to, 'a=x');
    for (const [from, to] of [
      [2, 3],
      [3, 2],
      [4, 2],
    ] as const)
      cluster.sendClaim(from, to, 'vote=x<n1:a', 100);
    expect(cluster.frames).toEqual([]);
  });

  it('retries a request after a delay if the reply was lost', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 2, 'a=x');
    cluster.sendClaim(1, 3, 'a=y');
    cluster.silent.add('n3');
    cluster.sendClaim(3, 2, 'vote=y<n1:a', 100);
    expect(cluster.questions).toHaveLength(3);
    cluster.sendClaim(3, 2, 'vote=y<n1:a', 100);
    expect(cluster.questions).toHaveLength(3);
    cluster.silent.clear();
    cluster.harness.run(500);
    cluster.sendClaim(3, 2, 'vote=y<n1:a', 100);
    expect(cluster.questions).toHaveLength(6);
    expect(cluster.evidence(2)).toHaveLength(1);
  });

  it('rate-limits the requests that a Byzantine node can trigger', () => {
    const cluster = new Cluster();
    for (let i = 0; i < 40; i++) cluster.sendClaim(1, 2, `${i}=x`, 1);
    for (let i = 0; i < 40; i++) cluster.sendClaim(4, 2, `vote${i}=y<n1:${i}`, 1);
    expect(new Set(cluster.questions.map(({ slots }) => JSON.stringify(slots))).size).toBeLessThanOrEqual(9);
  });

  it('still finds evidence while another Byzantine node triggers many requests', () => {
    const cluster = new Cluster();
    for (let i = 0; i < 20; i++) cluster.sendClaim(1, 2, `${i}=x`, 1);
    cluster.sendClaim(1, 2, 'a=x');
    cluster.sendClaim(1, 3, 'a=y');
    for (let i = 0; i < 20; i++) cluster.sendClaim(4, 2, `vote${i}=y<n1:${i}`, 1);
    cluster.sendClaim(3, 2, 'vote=y<n1:a', 100);
    expect(cluster.evidence(2)).toMatchObject([{ signer: 'n1', slot: 'a' }]);
  });
});

describe('exchanging signed messages as evidence of equivocation', () => {
  const sendStatement = (cluster: Cluster, from: NodeId, text: string, by: NodeId): void => {
    const bytes = encodeStatement('', harnessRunId, createStatement(from, text));
    let signature = new Uint8Array();
    createIdealisedCrypto(by).sign(bytes, (made) => {
      signature = new Uint8Array(made);
    });
    const frame = encodeFrame({ kind: 'statements', run: harnessRunId, statements: [[bytes, signature]] });
    cluster.harness.n2.runtime.receive('n3', frame);
    cluster.harness.run(20);
  };

  it('a node accepts only evidence that it requested and that is validly signed', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 2, 'a=x');
    sendStatement(cluster, 'n1', 'a=y', 'n1');
    expect(cluster.evidence(2)).toEqual([]);
    cluster.silent.add('n3');
    cluster.sendClaim(3, 2, 'vote=y<n1:a');
    sendStatement(cluster, 'n1', 'a=y', 'n3');
    expect(cluster.evidence(2)).toEqual([]);
    sendStatement(cluster, 'n1', 'a=y', 'n1');
    expect(cluster.evidence(2)).toHaveLength(1);
  });

  it('requests for evidence are subject to slow motion, pauses and partitions', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 3, 'a=x');
    const { runtime } = cluster.harness.n3;
    const question = encodeFrame({ kind: 'statementRequest', run: harnessRunId, slots: [['n1', 'a']] });
    const answersAfter = (ms: number): number => {
      cluster.harness.run(ms);
      return cluster.frames.length;
    };
    runtime.setSpeed(1 / 40, false);
    runtime.receive('n2', question);
    expect([answersAfter(20), answersAfter(40)]).toEqual([0, 1]);
    runtime.setSpeed(1, true);
    runtime.receive('n2', question);
    expect(answersAfter(100)).toBe(1);
    runtime.setFaults(harnessRunId, [{ id: 'f', fault: { kind: 'cut', from: 'n2', to: 'n3' } }]);
    runtime.setSpeed(1, false);
    expect(answersAfter(100)).toBe(1);
  });

  it('a node still replies to one peer while another floods it with requests', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 3, 'a=x');
    const { runtime } = cluster.harness.n3;
    const ask = (node: NodeId, slot: string): void =>
      runtime.receive(
        node,
        encodeFrame({ kind: 'statementRequest', run: harnessRunId, slots: [['n1', slot]] }),
      );
    const answered = () => cluster.frames.map(({ to }) => to);
    runtime.setSpeed(1, true);
    for (let i = 0; i < maxQueuedEvidenceFrames; i++) ask('n2', 'nothing');
    for (const node of ['n2', 'n4']) ask(node, 'a');
    runtime.setSpeed(1, false);
    cluster.harness.run(20);
    expect(answered()).toEqual(['n4']);
    runtime.setSpeed(1, true);
    ask('n2', 'a');
    runtime.stopRun(harnessRunId);
    runtime.setSpeed(1, false);
    cluster.harness.run(20);
    expect(answered()).toEqual(['n4']);
  });

  it('a Byzantine node withholds evidence against the nodes that it colludes with', () => {
    const cluster = new Cluster();
    cluster.sendClaim(1, 2, 'a=x');
    cluster.sendClaim(1, 3, 'a=y');
    cluster.harness.n3.setFaults({ kind: 'cut', from: 'n3', to: 'n4' });
    const ask = (node: NodeId): void => {
      const slots = [['n1', 'a']] as const;
      cluster.harness.n3.runtime.receive(
        node,
        encodeFrame({ kind: 'statementRequest', run: harnessRunId, slots }),
      );
      cluster.harness.run(20);
    };
    const answers = () =>
      cluster.frames.filter(({ frame }) => frame.kind === 'statements').map(({ to }) => to);
    ask('n4');
    expect(answers()).toEqual([]);
    ask('n2');
    expect(answers()).toEqual(['n2']);
    cluster.harness.n3.runtime.setByzantine(harnessRunId, {
      strategies: ['equivocating'],
      plan: 1,
      colluders: ['n1', 'n3'],
    });
    ask('n2');
    expect(answers()).toEqual(['n2']);
    cluster.harness.n3.runtime.setByzantine(harnessRunId, {
      strategies: ['equivocating'],
      plan: 1,
      colluders: ['n3'],
    });
    ask('n2');
    expect(answers()).toEqual(['n2', 'n2']);
  });
});
