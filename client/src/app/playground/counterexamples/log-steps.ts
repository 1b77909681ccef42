import type { Command } from '../../../api/types.js';
import { reboot } from './counterexample.js';
import type { ScriptedRun } from './scripted-run.js';

/** Times out the first node under Raft or Multi-Paxos. Only these nodes receive messages. */
export async function elect(run: ScriptedRun, names: readonly string[]): Promise<void> {
  await run.fire(names[0] ?? '', 'election');
  await run.exchange(names);
}

/** Submits a value at the first node. Only these nodes receive messages, up to the one that announces its commit. */
export async function commit(
  run: ScriptedRun,
  value: string | Command,
  names: readonly string[],
): Promise<void> {
  const [first = ''] = names;
  await run.submit(first, value);
  await run.exchange(names);
  await run.fire(first, 'commit');
  await run.exchange(names);
}

/** Commits a command of a node's client, which does not receive the reply. */
export async function loseReply(run: ScriptedRun, client: string): Promise<void> {
  await run.submit(client, 'pizza');
  await run.exchange(['S1', 'S2', 'S3'], ({ kind }) => kind === 'ClientResponses' && 'lose');
}

/** Elects S1, which commits pizza with S2 alone. */
export async function commitWithoutS3(run: ScriptedRun): Promise<void> {
  await elect(run, ['S1', 'S2', 'S3']);
  await commit(run, 'pizza', ['S1', 'S2']);
}

/** Crashes S1 and restarts S2. If S2 loses its disk, no running node has what those two have committed. */
export async function loseCopies(run: ScriptedRun, losesDisk: boolean): Promise<void> {
  await run.crash('S1');
  await reboot(run, 'S2', losesDisk);
}
