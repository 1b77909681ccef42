import { execFile } from 'node:child_process';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { AnyProtocolManifest } from '@quorate/protocols/core';
import { pbft } from '@quorate/protocols/pbft';
import { raft } from '@quorate/protocols/raft';
import { encodeStatement } from '@quorate/runtime/evidence';
import type { TraceEvent } from '@quorate/runtime/trace';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { deriveNodeId, generateKeys, type StoredKeys, signWithKeys } from '../../../node/keys/index.js';
import { verifySignatureWithCallback } from '../../browser/signatures.js';
import { EvidenceLog } from './evidence-log.js';

const room = 'maple-otter-42';
const run = 'pbft-1';
let keys: StoredKeys;
let byzantineNode: string;
let voters: string[];

beforeAll(async () => {
  keys = await generateKeys();
  byzantineNode = deriveNodeId(keys.publicKey);
  voters = [byzantineNode, 'b', 'c', 'd'];
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
});

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

/** Returns a pre-prepare signed by the Byzantine node. */
function statement(digest: string, sequence = 1, by = keys) {
  return signedBy('pre-prepare', { view: 0, sequence, digest: digest.repeat(64) }, by);
}

/** Returns a statement by the Byzantine node, signed as its runtime would sign it. */
async function signedBy(type: string, body: object, by = keys) {
  const part = { signer: byzantineNode, instance: 'server', statement: type, body, signature: null };
  const bytes = encodeStatement(room, run, part);
  return { bytes: hex(bytes), signature: hex(await signWithKeys(by, bytes)), from: 'c' };
}
type Part = Awaited<ReturnType<typeof statement>>;

const envelope = {
  incarnation: 1,
  seq: 1,
  count: 1,
  report: 1,
  run,
  instance: 'server',
  clock: 1,
  atMs: 0,
  wallMs: 5,
};

function event(first: Part, second: Part, node = 'b', sequence = 1): TraceEvent & { type: 'evidence' } {
  return {
    ...envelope,
    type: 'evidence',
    node,
    signer: byzantineNode,
    publicKey: hex(keys.publicKey),
    slot: `pre-prepare 0/${sequence}`,
    statements: [first, second],
  };
}

function makeLog(isKnown = () => true, protocol: AnyProtocolManifest = pbft) {
  return new EvidenceLog({
    room,
    verify: verifySignatureWithCallback,
    runOf: () => (isKnown() ? { protocol, voters } : null),
  });
}

/** A protocol in which some messages are signed and others are not. */
const halfSigned: AnyProtocolManifest = { ...pbft, invariants: { ...pbft.invariants, claims: () => [] } };

/**
 * Fabricates reports from two nodes that `from` sent them conflicting messages. `slots` is the number of
 * conflicts.
 */
function madeUp(from: string, slots: number): TraceEvent[] {
  return Array.from({ length: slots }, (_, i) => i + 1).flatMap((sequence) =>
    ['c', 'd'].map((node): TraceEvent => {
      return { ...envelope, type: 'claims', node, from, claims: [[`pre-prepare 0/${sequence}`, node]] };
    }),
  );
}

describe('signed evidence', () => {
  it('lists evidence of equivocation, with both conflicting messages, once their signatures are verified', async () => {
    const log = makeLog();
    log.addEvents([event(await statement('0'), await statement('1'))]);
    await expect.poll(() => log.entries).toHaveLength(1);
    expect([...log.provenByzantineNodes(run)]).toEqual([byzantineNode]);
    expect([...log.provenByzantineNodes('pbft-2')]).toEqual([]);
    expect(log.entries).toMatchObject([
      {
        kind: 'signed',
        sender: byzantineNode,
        slot: 'pre-prepare 0/1',
        foundBy: 'b',
        atMs: 5,
        statements: [
          { from: 'c', decoded: { statement: 'pre-prepare', body: { digest: '0'.repeat(64) } } },
          { from: 'c', decoded: { statement: 'pre-prepare', body: { digest: '1'.repeat(64) } } },
        ],
      },
    ]);
  });

  it('rejects fabricated evidence of equivocation and still accepts genuine evidence afterwards', async () => {
    vi.mocked(console.warn).mockClear();
    const log = makeLog();
    const [first, second] = [await statement('0'), await statement('1')];
    const other = await generateKeys();
    const made = event(first, {
      ...second,
      signature: hex(await signWithKeys(other, Buffer.from(second.bytes, 'hex'))),
    });
    const otherKey = {
      ...event(await statement('0', 1, other), await statement('1', 1, other)),
      publicKey: hex(other.publicKey),
    };
    log.addEvents([
      made,
      otherKey,
      event(first, first),
      { ...event(first, second), slot: 'pre-prepare 0/2' },
    ]);
    await expect.poll(() => console.warn).toHaveBeenCalledTimes(4);
    expect([...log.provenByzantineNodes(run)]).toEqual([]);
    log.addEvents([event(first, second, 'd'), event(first, second, 'b')]);
    await expect.poll(() => log.entries).toHaveLength(1);
    expect(log.entries).toMatchObject([{ foundBy: 'd' }]);
  });

  it("fabricated evidence sent in a node's name does not block genuine evidence from that node", async () => {
    const log = makeLog();
    const [first, second] = [await statement('0'), await statement('1')];
    log.addEvents(Array.from({ length: 20 }, () => event(first, first)));
    log.addEvents([event(first, second)]);
    await expect.poll(() => log.entries).toHaveLength(1);
  });

  it('verifies genuine evidence while the Byzantine node floods the evidence log with fakes', async () => {
    const log = makeLog();
    const [first, second] = [await statement('0'), await statement('1')];
    const madeUp = Array.from({ length: 200 }, () => event(first, first, byzantineNode));
    for (const reported of [madeUp, [event(first, second)], madeUp]) log.addEvents(reported);
    await expect.poll(() => log.entries).toHaveLength(1);
  });

  it('does not evict signed evidence to make room for unsigned accusations', async () => {
    const log = makeLog(undefined, halfSigned);
    log.addEvents([event(await statement('0'), await statement('1'))]);
    await expect.poll(() => log.entries).toHaveLength(1);
    for (let i = 0; i < 200; i += 1) log.addEvents(madeUp(`x${i}`, 1));
    expect(log.entries).toHaveLength(128);
    expect(log.entries[0]?.kind).toBe('signed');
  });

  it('accepts signed evidence against a node after many unsigned accusations against it', async () => {
    const log = makeLog(undefined, halfSigned);
    log.addEvents(madeUp(byzantineNode, 8));
    expect(log.entries).toHaveLength(8);
    log.addEvents([event(await statement('0'), await statement('1'))]);
    await expect.poll(() => log.entries.at(-1)?.kind).toBe('signed');
  });

  it('defers verifying evidence until the room document lists its run', async () => {
    let isKnown = false;
    const log = makeLog(() => isKnown);
    log.addEvents([event(await statement('0'), await statement('1'))]);
    isKnown = true;
    expect(log.entries).toEqual([]);
    log.addEvents([]);
    await expect.poll(() => log.entries).toHaveLength(1);
  });

  it('keeps at most eight pieces of evidence against each node', async () => {
    const log = makeLog();
    const many = Array.from({ length: 12 }, async (_, i) =>
      event(await statement('0', i + 1), await statement('1', i + 1), 'b', i + 1),
    );
    log.addEvents(await Promise.all(many));
    await expect.poll(() => log.entries).toHaveLength(8);
  });
});

describe("nodes' reports of unsigned messages that they received", () => {
  it('are ignored in a protocol that signs all its messages', () => {
    const log = makeLog();
    log.addEvents(madeUp('a', 1));
    expect(log.entries).toEqual([]);
  });

  it('are ignored unless the reporting node is a server', () => {
    const log = makeLog(undefined, raft);
    log.addEvents(madeUp('a', 1).map((reported) => ({ ...reported, instance: 'client' })));
    expect(log.entries).toEqual([]);
  });

  it('two conflicting reports are listed as unsigned evidence of equivocation', () => {
    const log = makeLog(undefined, raft);
    const reported = (node: string, what: string): TraceEvent => {
      const { statements, signer, publicKey, slot, ...envelope } = event(
        ...([{}, {}] as unknown as [Part, Part]),
        node,
      );
      return { ...envelope, type: 'claims', from: 'a', claims: [['vote 3', what]] };
    };
    log.addEvents([reported('b', 'b'), reported('c', 'c')]);
    expect([...log.provenByzantineNodes(run)]).toEqual([]);
    expect(log.entries).toMatchObject([
      {
        kind: 'unsigned',
        sender: 'a',
        slot: 'vote 3',
        claims: [
          { reportedBy: 'b', value: 'b' },
          { reportedBy: 'c', value: 'c' },
        ],
      },
    ]);
  });
});

describe('docs/evidence.md', () => {
  /** Runs the script from docs/evidence.md on a saved file and returns its output. */
  const check = async (saved: unknown): Promise<string> => {
    const docs = await readFile(new URL('../../../../../docs/evidence.md', import.meta.url), 'utf8');
    const [, script = ''] = /```js\n([\s\S]*?)```/.exec(docs) ?? [];
    const folder = await mkdtemp(join(tmpdir(), 'evidence-'));
    await writeFile(join(folder, 'check.mjs'), script);
    await writeFile(join(folder, 'evidence.json'), JSON.stringify(saved));
    const node = promisify(execFile);
    return (await node(process.execPath, ['check.mjs', 'evidence.json'], { cwd: folder })).stdout;
  };

  it('contains a script that accepts genuine saved evidence and rejects forged evidence', async () => {
    const log = makeLog();
    log.addEvents([event(await statement('0'), await statement('1'))]);
    await expect.poll(() => log.entries).toHaveLength(1);
    const reported = await check(log.entries);
    expect(reported).toContain(
      `${byzantineNode} pre-prepare 0/1: it has signed both, and they exclude each other`,
    );
    expect(reported).toContain(`"view":0,"sequence":1} {"digest":"${'0'.repeat(64)}"}`);
    const [entry] = log.entries;
    expect(await check([{ ...entry, sender: 'b' }])).toContain('NOT PROVEN');
    const forged = JSON.parse(JSON.stringify(entry).replace('"signature":"', '"signature":"00'));
    expect(await check([forged])).toContain('NOT PROVEN');
    // A correct node signs thousands of statements. Only conflicting ones count as evidence.
    const compatible = [await statement('0', 70_000), await statement('1', 70_001)];
    expect(await check([{ ...entry, statements: compatible }])).toContain('NOT PROVEN');
  });

  it('two PBFT new-view messages that differ only in their signatures are not evidence of equivocation', async () => {
    const newView = async (digest: string, signature: number) => {
      const proposal = { view: 1, sequence: 300, digest: digest.repeat(64) };
      const prePrepare = {
        signer: byzantineNode,
        instance: 'server',
        statement: 'pre-prepare',
        body: proposal,
        signature: new Uint8Array(64).fill(signature),
      };
      const voted = voters.slice(0, 3).map((voter) => [voter, 'f'.repeat(64)]);
      return signedBy('new-view', { view: 1, viewChanges: voted, prePrepares: [prePrepare] });
    };
    const evidenceOf = (first: Part, second: Part) => ({
      kind: 'signed',
      sender: byzantineNode,
      publicKey: hex(keys.publicKey),
      slot: 'new-view 1',
      statements: [first, second],
    });
    expect(await check([evidenceOf(await newView('0', 1), await newView('0', 2))])).toContain('NOT PROVEN');
    expect(await check([evidenceOf(await newView('0', 1), await newView('1', 1))])).toContain(
      'exclude each other',
    );
  });
});
