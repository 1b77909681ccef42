// @module-tag seeded

import { nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { describe, expect, it } from 'vitest';
import { deferredSends, directCalls } from '../../../corpus/corpus.js';
import { loadEngine } from '../../../testing/programs.js';
import { compileProgram, listNodeIds, type NodeInput, Sandbox } from '../../sdk/index.js';
import {
  type Assignment,
  assignmentsText,
  checkFormats,
  type Format,
  findAssignment,
  type Step,
} from '../index.js';
import { editReference } from '../test/assignment-suite.js';
import { NodeHistory } from './history.js';

const nodes = listNodeIds(4);
const peers = nodes.slice(1);
const seeds = listSeeds([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 200);

function getAssignment(id: string): Assignment {
  const assignment = findAssignment(id, 'en');
  if (assignment === null) throw new RangeError(`there is no assignment ${id}`);
  return assignment;
}

/** Samples a well-formed but arbitrary message or request, with the fields of every assignment. */
function sampleBody(random: RandomState, formats: readonly Format[], ballots: readonly number[]) {
  const string = () => pickRandom(random, ['', '__proto__']);
  const ballot = () => pickRandom(random, ballots);
  return {
    type: pickRandom(random, formats).entries.type.literal,
    id: string(),
    value: string(),
    origin: pickRandom(random, ['n1', 'n2', 'n99']),
    items: [{ id: string(), value: string() }],
    ids: [string()],
    ballot: ballot(),
    promised: ballot(),
    accepted: pickRandom(random, [null, { ballot: ballot(), value: string() }]),
  };
}

/** Returns the steps of n1 while it restarts at random and its peers send it arbitrary messages. */
function runAmongFaultyPeers(sandbox: Sandbox, { formats }: Assignment, seed: number): Step[] {
  const random = seedRandom(seed);
  const ballots = [1, 2, 5, 9, 9, pickRandom(random, [7, 13, Number.MAX_SAFE_INTEGER, 2 ** 64])];
  // An early Decided would leave a Paxos proposer with nothing to do.
  const messages = formats.messages.filter(
    ({ entries }) => seed % 4 === 0 || entries.type.literal !== 'Decided',
  );
  const steps: Step[] = [];
  let queue: NodeInput[] = [];
  let durable: string | null = null;
  const sampleInput = (): NodeInput => {
    const percent = nextInt(random, 1, 100);
    if (steps.length === 0 || percent <= 2) return { kind: 'start' };
    if (percent <= 10)
      return {
        kind: 'request',
        request: { ...sampleBody(random, formats.requests, ballots), id: `r${steps.length}` },
      };
    const queued = percent <= 30 ? queue.pop() : undefined;
    return (
      queued ?? {
        kind: 'message',
        from: pickRandom(random, peers),
        message: sampleBody(random, messages, ballots),
      }
    );
  };
  const call = (input: NodeInput) => {
    if (input.kind !== 'start') return sandbox.handle(input, 0);
    queue = [];
    return sandbox.start({ id: 'n1', peers, durable, seed, recordsLines: false }, 0);
  };
  while (steps.length < 100) {
    const input = sampleInput();
    const result = call(input);
    durable = result.durable ?? durable;
    for (const action of result.actions) {
      if (action.kind === 'setTimer') queue.unshift({ kind: 'timer', name: action.name });
      if (action.kind === 'send' && action.to === 'n1')
        queue.push({ kind: 'message', from: 'n1', message: action.message });
    }
    steps.push({ node: 'n1', timeMs: 0, input, actions: result.actions });
  }
  return steps;
}

describe('a correct node among faulty peers', () => {
  it.each([
    ['reliable-broadcast', 'the reference', []],
    ['gossip', 'the reference', []],
    ['paxos', 'the reference', []],
    ['paxos', 'direct calls', directCalls],
    ['paxos', 'deferred messages', deferredSends],
    ['bracha', 'the reference', []],
    ['bracha', 'direct calls', directCalls],
  ] as const)('is not blamed in %s (%s), even if its first steps were missed', async (id, _, edits) => {
    const assignment = getAssignment(id);
    const sandbox = new Sandbox(
      await (await loadEngine()).instantiate(),
      compileProgram(editReference(id, edits)),
    );
    for (const seed of seeds) {
      const steps = runAmongFaultyPeers(sandbox, assignment, seed);
      const later = steps.slice(steps.findIndex(({ input }, i) => i > 30 && input.kind !== 'start'));
      for (const observed of [steps, later]) {
        const [rules, checker] = [
          assignment.createRules?.('n1', nodes, true),
          assignment.createChecker(nodes, true),
        ];
        const violations = observed.map((step) => {
          checker.afterStep(step);
          checker.findPending(nodes);
          return checkFormats(assignment.formats, step, assignmentsText.en.harness) ?? rules?.afterStep(step);
        });
        expect(
          violations.filter((violation) => violation !== null),
          `seed ${seed}`,
        ).toEqual([]);
      }
    }
  });
});

it.each(['reliable-broadcast', 'gossip', 'bracha'])(
  '%s compares a delivery with a request that is reported later',
  (id) => {
    const checker = getAssignment(id).createChecker(nodes, true);
    const output = { type: 'deliver', origin: 'n1', id: 'r1', value: 'sushi' };
    const request = { type: 'broadcast', id: 'r1', value: 'pizza' };
    const delivery: Step = {
      node: 'n2',
      timeMs: 0,
      input: { kind: 'timer', name: 'flush' },
      actions: [{ kind: 'output', output }],
    };
    expect(checker.afterStep(delivery)).toBeNull();
    expect(
      checker.afterStep({ node: 'n1', timeMs: 0, input: { kind: 'request', request }, actions: [] }),
    ).toMatchObject({ title: 'Conflicting values', nodes: ['n2', 'n1'] });
  },
);

it('discards a live node’s full history and marks it as incomplete', () => {
  const history = new NodeHistory(true);
  for (let i = 0; i < 100; i++) history.add([i], 'x'.repeat(30_000));
  expect([history.get([0]).size, history.get([99]).size, history.isComplete]).toEqual([0, 1, false]);
});

it.each([
  ['paxos', 'propose', { type: 'decide' }],
  ['gossip', 'broadcast', { type: 'deliver', id: 'r0' }],
  ['bracha', 'broadcast', { type: 'deliver', id: 'r0', origin: 'n1' }],
])('%s reports an invented value in a test, however long the history is', (id, type, output) => {
  const rules = getAssignment(id).createRules?.('n1', nodes, false);
  const step = (input: Step['input'], ...actions: Step['actions']) =>
    rules?.afterStep({ node: 'n1', timeMs: 0, input, actions });
  step({ kind: 'start' });
  for (let i = 0; i < 100; i++) {
    const request = { type, id: `r${i}`, value: String(i).padEnd(30_000) };
    step({ kind: 'request', request });
  }
  const invented = { ...output, value: 'invented' };
  expect(step({ kind: 'timer', name: 'flush' }, { kind: 'output', output: invented })).toMatchObject({
    nodes: ['n1'],
  });
});
