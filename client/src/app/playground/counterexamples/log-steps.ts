import type { Command } from '../../../api/types.js';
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
