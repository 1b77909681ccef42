import type { AnyProtocol } from '../../core/index.js';
import { createRun } from '../run.js';
import type { RunSpec } from '../run-spec.js';
import type { Runtime } from '../runtime.js';
import { CheckpointError, decodeCheckpoint, encodeCheckpoint } from './checkpoint-codec.js';
import { RuntimeCheckpointSchema } from './schema.js';
import type { RunCheckpoint, RuntimeCheckpoint } from './types.js';

/**
 * Serialises a runtime's complete state. Returns null unless the runtime is paused and idle, so pause it
 * first and retry shortly if necessary.
 */
export function takeCheckpoint(runtime: Runtime): Uint8Array | null {
  const { context, runs, peersUp, hasPendingTrace } = runtime.internals;
  const { self, incarnation, clock, recorder } = context;
  if (!clock.paused || hasPendingTrace) return null;
  const runCheckpoints: RunCheckpoint[] = [];
  for (const run of runs.values()) {
    const checkpoint = run.checkpoint();
    if (checkpoint === null) return null;
    runCheckpoints.push(checkpoint);
  }
  const checkpoint: RuntimeCheckpoint = {
    self,
    incarnation,
    clock: clock.checkpoint(),
    counters: recorder.counters,
    countersByRun: [...recorder.countersByRun],
    peersUp: [...peersUp],
    runs: runCheckpoints,
  };
  return encodeCheckpoint(checkpoint);
}

/**
 * Decodes and validates untrusted output of `takeCheckpoint`. Throws a `CheckpointError` if it is invalid.
 */
export function parseCheckpoint(bytes: Uint8Array): RuntimeCheckpoint {
  return decodeCheckpoint(bytes, RuntimeCheckpointSchema);
}

/**
 * Restores a checkpoint into a new runtime, which stays paused. Throws a `CheckpointError` on failure.
 *
 * The new runtime must have the same node id, incarnation number and disk contents as the original. A
 * Byzantine node is restored as a correct one. To get the result of a pending request, call
 * `Run#reattachRequest`.
 */
export function restoreRuntime(
  runtime: Runtime,
  checkpoint: RuntimeCheckpoint,
  protocolOf: (name: string) => AnyProtocol | null,
): void {
  try {
    restore(runtime, checkpoint, (run) => specOf(run, protocolOf(run.protocol)));
  } catch (cause) {
    runtime.close();
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new CheckpointError(`cannot restore this checkpoint: ${why}`, { cause });
  }
}

function restore(
  { internals }: Runtime,
  checkpoint: RuntimeCheckpoint,
  specOf: (run: RunCheckpoint) => RunSpec,
): void {
  const { context, runs, peersUp } = internals;
  const { clock, recorder } = context;
  clock.restore(checkpoint.clock);
  Object.assign(recorder.counters, checkpoint.counters);
  for (const [run, tally] of checkpoint.countersByRun) recorder.countersByRun.set(run, tally);
  for (const peer of checkpoint.peersUp) peersUp.add(peer);
  for (const one of checkpoint.runs) {
    const run = createRun(specOf(one), context);
    runs.set(one.run, run);
    run.restore(one);
  }
}

function specOf(checkpoint: RunCheckpoint, protocol: AnyProtocol | null): RunSpec {
  const { run, voters, options } = checkpoint;
  if (protocol === null) throw new CheckpointError(`unknown protocol ${checkpoint.protocol}`);
  const instances = checkpoint.instances.map(([name]) => name);
  return { run, protocol, voters, options: protocol.parseOptions(options), instances };
}
