import { AssertionFailed, type Effect } from '@quorate/protocols/core';
import { describe, expect, test } from 'vitest';
import { simulatedProtocols } from '../../src/simulated.js';
import { type SimulatedProtocol, withoutVerification } from '../../src/verification.js';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { parseScriptFile, runScript, type ScriptResult, ScriptRunner } from '../index.js';

/** Runs commands, one per line. */
function runCommands(commands: string, protocol: SimulatedProtocol = simulatedProtocols.raft): ScriptResult {
  const steps = parseScriptFile(commands).map(({ step }) => step);
  return runScript(
    steps,
    new ScriptRunner({ findProtocol: (name) => (name === protocol.name ? protocol : null) }),
  );
}

function failureOf(commands: string, protocol?: SimulatedProtocol): string {
  const { failure } = runCommands(commands, protocol);
  if (failure === null) throw new Error('nothing failed');
  return `step ${failure.step + 1}: ${failure.why}`;
}

/** Runs a script that must pass and returns the transcript of its last step. */
function lastTranscript(commands: string): readonly string[] {
  const { transcripts, failure } = runCommands(commands);
  expect(failure).toBeNull();
  return transcripts.at(-1) ?? [];
}

/**
 * Returns a faulty version of Raft in which `change` rewrites the actions (effects) that a server requests.
 */
function broken(change: (effects: readonly Effect<unknown>[]) => Effect<unknown>[]): SimulatedProtocol {
  return withPatchedProtocolRole(simulatedProtocols.raft, 'server', (server) => ({
    step: (state, event) => change(server.step(state, event)),
  }));
}

describe('script failures', () => {
  test("reports an invariant violation at its step, with the invariant's description", () => {
    const hasty = broken((effects) =>
      effects.map((effect) => {
        if (effect.type !== 'send') return effect;
        const { after: _after, ...rest } = effect;
        return rest;
      }),
    );
    const why = failureOf('cluster 3 raft\nrun 50ms\nquietly run 1s\nheal', hasty);
    expect(why).toMatch(/^step 3: durable-before-send violated at n\d: \w/);
  });

  test("reports a failed assertion in a node's code", () => {
    const faulty = broken((effects) => {
      if (effects.some(({ type }) => type === 'commit')) throw new AssertionFailed('two and two are four');
      return [...effects];
    });
    const why = failureOf('cluster 3 raft\nput /x 1 at 1\nrun 1s', faulty);
    expect(why).toContain("step 3: node-assertion violated at n2: No assertion in a node's code fails.");
    expect(why).toContain('two and two are four');
  });

  test('reports stores that differ after applying the same entries', () => {
    const forgetting = withPatchedProtocolRole(simulatedProtocols.raft, 'server', (server) => ({
      create: (init) => ({ ...Object(server.create(init)), me: init.self }),
      step: (state, event) =>
        server.step(state, event).map((effect) => {
          const isAtOne = (state as { readonly me: string }).me === 'n1' && effect.type === 'commit';
          return isAtOne
            ? { ...effect, entries: effect.entries.map((entry) => ({ ...entry, command: null })) }
            : effect;
        }),
    }));
    const forgetful = withoutVerification(forgetting);
    const why = failureOf('cluster 3 raft\nrun until leader\nput /x 1 at 2\nrun 1s', forgetful);
    expect(why).toContain(
      'step 4: equal-stores violated at n1: Applying the same entries produces the same store.',
    );
  });

  test.each([
    ['expect leader', 'expected leader, but no node leads'],
    ['expect all are leader', 'expected all is leader, but n1 is follower, n2 is follower, n3 is follower'],
    ['expect 2 has epoch 3', 'expected 2 has epoch 3, but n2 has epoch 0'],
    ['expect leader has epoch 3', 'but there is no leader now: write run until leader first'],
    ['expect 1 follows 2', 'but n1 follows no leader'],
    ['expect /x = 1 at 3', 'expected /x = 1 at 3, but n3 has no /x'],
    ['expect not /x is absent', 'but n1 has no /x, n2 has no /x, n3 has no /x'],
    ['expect not same log', 'n1 holds no entries beyond 0; n2 holds'],
    ['run until 1 is leader within 20ms', 'waited 20ms for 1 is leader, but n1 is follower'],
    ['run 1s while not leader', 'expected not leader throughout, but at 232ms n2 leads'],
  ])('describes the actual state when the script step "%s" fails', (step, why) => {
    expect(failureOf(`cluster 3 raft\nquietly run 10ms\n${step}`)).toContain(why);
  });

  test.each([
    ['crash 4', 'there is no node 4: the cluster has 3'],
    ['crash leader', 'there is no leader now: write run until leader first'],
    ['crash nemo', 'no node is called nemo: write call leader as nemo first'],
    ['crash minority', 'the cluster has no such side now: write partition or isolate first'],
    ['crash all but all', 'all but all matches no node now'],
    ['restart 1', 'n1 is up: only a crashed node can be restarted'],
    ['crash 1 keeping 1 write', "n1 has 0 pending writes: it can't keep 1"],
    ['call 1 2 as pair', '1 2 is n1, n2: name one of them'],
    ['partition 1 2 | 2 3', 'n2 is on two sides: name it once'],
    ['fire heartbeat at 2', 'n2 has no timer heartbeat now: there is election'],
    ['deliver messages', 'no such message is held: none is held at all; write hold before'],
    ['cluster 3 raft', 'there is a cluster already: one for each script'],
    ['expect 1 has luck 3', 'nodes of this protocol have no luck: write epoch, leader, firstIndex'],
    ['expect write answered', 'no request is called write: write as write after one'],
  ])('explains why the script step "%s" cannot be performed', (step, why) => {
    expect(failureOf(`cluster 3 raft\nquietly run 10ms\n${step}`)).toContain(`step 3: ${why}`);
  });

  test.each([
    ['cluster 3 raffle', 'there is no protocol raffle: write paxos or multi-paxos or raft'],
    ['cluster 3 raft {"prevote": true}', 'Raft has no option "prevote": use'],
  ])('rejects the invalid cluster definition "%s"', (cluster, why) => {
    expect(failureOf(cluster)).toContain(why);
  });

  test.each(['/x is absent', 'same log', 'same store'])(
    'fails the script step "expect %s" when no node is up',
    (condition) => {
      const why = failureOf(`cluster 3 raft\ncrash all\nexpect ${condition}`);
      expect(why).toBe(`step 3: expected ${condition}, but no node is up`);
    },
  );

  test('fails a step that runs before a cluster has been created', () => {
    expect(runScript([{ type: 'settle' }]).failure?.why).toContain('there is no cluster yet');
    expect(runScript([])).toEqual({ transcripts: [], failure: null });
  });

  test('rejects a step that injects a disk write failure into a crashed node', () => {
    expect(failureOf('cluster 3 raft\ncrash 1\nfail write at 1')).toBe(
      'step 3: n1 is down: it writes nothing',
    );
  });

  test('rejects a request at a node that is down, and a duplicate request name', () => {
    const down = 'cluster 3 raft\nrun 10ms\ncrash 1\nput /x 1 at 1';
    expect(failureOf(down)).toBe('step 4: n1 is down: ask another node');
    const twice = 'cluster 3 raft\nrun 10ms\nput /x 1 at 1 as write\nput /x 2 at 1 as write';
    expect(failureOf(twice)).toBe('step 4: a request is called write already: choose another name');
  });

  test('fails a `settle` step, which waits for an idle cluster, if the cluster is still busy after a minute', () => {
    const slow = 'cluster 3 raft\nslow disk at 1 to 100s\nfire election at 1\nrun 200ms\nsettle';
    expect(failureOf(slow)).toContain('messages or writes were still pending after 60000ms');
  });

  test('fails if a step names a message kind that is never sent', () => {
    const why = failureOf('cluster 3 raft\nhold AppendEntires\nrun until leader');
    expect(why).toContain(
      'step 2: no node sent a message of kind AppendEntires: the kinds sent were AppendEntries,',
    );
  });

  test('reports a failure even in a step marked `quietly`', () => {
    expect(failureOf('cluster 3 raft\nquietly expect leader')).toContain('step 2: expected leader');
  });
});

describe('script steps', () => {
  test('omits the events of a step marked `quietly` from the transcript', () => {
    const { transcripts } = runCommands('cluster 3 raft\nquietly run 1s\nrun 1s');
    expect(transcripts.map(({ length }) => length)).toEqual([1, 0, 0]);
  });

  test('holds, delivers and drops the selected messages', () => {
    const held = 'cluster 3 raft\nhold RequestVote\nfire election at 1\nsettle\n';
    expect(lastTranscript(`${held}deliver RequestVote to 2`)).toEqual([
      '2ms n1 -> n2: RequestVote, epoch 1, delivered',
      '2ms n2: vote-granted (to n1, term 1)',
      '2ms n2: is follower, epoch 1',
    ]);
    expect(failureOf(`${held}deliver RequestVote to 2\ndrop RequestVote to 2`)).toContain(
      'no such message is held: there are RequestVote from n1 to n3',
    );
    expect(lastTranscript(`${held}drop first messages`)).toEqual([
      '2ms n1 -> n2: RequestVote, epoch 1, dropped',
    ]);
  });

  test('delivers a copy of a held-back message and keeps holding the original', () => {
    const held = 'cluster 3 raft\nhold RequestVote\nfire election at 1\nsettle\ncopy messages to 2\n';
    expect(lastTranscript(`${held}deliver messages to 2`)).toEqual([
      '2ms n1 -> n2: RequestVote, epoch 1, delivered',
      '2ms n2: vote-granted (to n1, term 1)',
    ]);
  });

  test('releases the selected messages and holds the rest', () => {
    const held =
      'cluster 3 raft\nhold messages\nfire election at 1\nsettle\nrelease messages to 2 1\nsettle\n';
    expect(failureOf(`${held}drop RequestVote to 2`)).toContain(
      'there are RequestVote from n1 to n3, AppendEntries from n1 to n3',
    );
  });

  test('cuts links in one direction and counts the dropped messages', () => {
    const oneWay = 'cluster 3 raft\ncut 1 -> 2 3\nfire election at 1\nsettle\n';
    expect(lastTranscript(`${oneWay}heal`)).toEqual(['2ms cuts: dropped 2 messages']);
    const other = 'cluster 3 raft\ncut 2 3 -> 1\nfire election at 1\nsettle\nheal';
    expect(lastTranscript(other)).toEqual(['4ms cuts: dropped 2 messages']);
  });

  test('keeps links cut when a node restarts', () => {
    const lines = lastTranscript(
      'cluster 3 raft\nrun 10ms\nisolate 1\ncrash 1\nrestart 1\nrun 10ms\nfire election at 1\nsettle',
    );
    expect(lines).toEqual([]);
  });

  test('resolves the `majority` and `minority` node selectors only while a partition lasts', () => {
    const lines = lastTranscript('cluster 5 raft\npartition 2 4\ncrash minority\nrestart down');
    expect(lines).toEqual(['0ms n2 n4: is follower, epoch 0']);
    const healed = 'cluster 5 raft\npartition 2 4\nheal\ncrash minority';
    expect(failureOf(healed)).toContain('the cluster has no such side now');
  });

  test('crashes a node whose disk fails without reporting a violation', () => {
    const lines = lastTranscript('cluster 3 raft\nrun 10ms\nfail write at 1\nfire election at 1\nrun 400ms');
    expect(lines.some((line) => line.includes('n1: crashes: its disk could not write'))).toBe(true);
  });

  test('includes sent messages in the transcript only for the kinds named in a `show` step', () => {
    const lines = lastTranscript('cluster 3 raft\nshow RequestVoteResponse\nfire election at 1\nrun 4ms');
    expect(lines).toContain('4ms n2 n3 -> n1: RequestVoteResponse, yes, epoch 1');
    expect(lines.some((line) => line.includes('-> n2'))).toBe(false);
  });

  test("writes each request's result to the transcript", () => {
    const lines = lastTranscript(
      'cluster 3 raft\nfire election at 1\nrun until leader\nput /x 1 at 1\nrun 50ms\n' +
        'put /x 2 if version 7 at 1 as late\ncas /x from 1 to 3 at 1\ndelete /y at 1\nget /x at 1\nlist / at 1\nrun 50ms',
    );
    const answers = lines.filter((line) => line.includes('is answered')).map((line) => line.split('n1: ')[1]);
    expect(answers.sort()).toEqual([
      'cas /x from 1 to 3 is answered: version 2',
      'delete /y is answered: not found',
      'get /x is answered: 1, version 1',
      'late is answered: condition failed: version-mismatch, 1 at version 1',
      'list / is answered: /x',
    ]);
  });

  test("lists a request's answer in the transcript after the event that caused it", () => {
    const lines = lastTranscript('cluster 3 raft\nfire election at 1\nrun 200ms\nput /x 1 at 1\nrun 50ms');
    const [applied, answered] = [': applies 1', 'put /x 1 is answered'].map((what) =>
      lines.findIndex((line) => line.includes(what)),
    );
    expect(applied).toBeGreaterThanOrEqual(0);
    expect(answered).toBe((applied ?? 0) + 1);
  });

  test('samples different election timeouts for different seeds', () => {
    const first = runCommands('cluster 3 raft seed 1\nrun until leader');
    const second = runCommands('cluster 3 raft seed 2\nrun until leader');
    expect(first.transcripts).not.toEqual(second.transcripts);
  });
});
