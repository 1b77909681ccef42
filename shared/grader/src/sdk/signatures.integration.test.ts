import { expect, it } from 'vitest';
import { loadEngine } from '../../testing/programs.js';
import { compileProgram, Sandbox, Signatures } from './index.js';

const signatures = new Signatures('secret');
const vote = signatures.sign('n2', { type: 'Vote', ballot: { round: 1, value: '피자' } });

/** Returns the value of an expression in a handler of n1, where `vote` is a message that n2 has signed. */
async function evaluate(expression: string, secret = 'secret'): Promise<unknown> {
  const source = `const vote = ${JSON.stringify(vote)};
    export default defineProtocol({ onStart(node) { node.durable.result = ${expression}; } });`;
  const sandbox = new Sandbox(await (await loadEngine()).instantiate(), compileProgram(source));
  const options = { id: 'n1', peers: ['n2'], durable: null, seed: 1, recordsLines: false, secret };
  return JSON.parse(sandbox.start(options, 0).durable ?? '').result;
}

it('signs only in the name of the node itself', async () => {
  expect(await evaluate('node.sign(vote)')).toEqual(signatures.sign('n1', vote));
});

it('verifies a message whatever the order of its fields', async () => {
  expect(await evaluate(`node.verify({ ...vote, ballot: { value: '피자', round: 1 } })`)).toBe(true);
});

it('rejects altered, unsigned and forged messages', async () => {
  const messages = `[
    { ...vote, signer: 'n1' }, { ...vote, extra: 1 }, { ...vote, ballot: { ...vote.ballot, round: '1' } },
    { ...node.sign(vote), signer: 'n2' }, { ...vote, signature: node.digest({ ...vote, signature: null }) },
    { type: 'Vote' }, null, undefined,
  ]`;
  expect(await evaluate(`${messages}.filter(node.verify)`)).toEqual([]);
});

it('rejects a signature from another cluster', async () => {
  expect(await evaluate('node.verify(vote)', 'another secret')).toBe(false);
});

it('limits the work that a program can cause outside the sandbox', async () => {
  await expect(evaluate(`node.digest('x'.repeat(40_000))`)).rejects.toThrow(/at most 32000/);
  await expect(evaluate('(() => { for (;;) node.verify(vote); })()')).rejects.toMatchObject({ kind: 'time' });
});
