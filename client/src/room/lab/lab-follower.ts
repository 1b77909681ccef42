import { instancesAt, type NodeId } from '@quorate/shared/core';
import type { Lab } from '../../node/index.js';
import { hasServer, type RoomDocument, runOf } from '../document/document.js';
import { protocolOf } from './run-protocol.js';

/** Configures the node `self` to match the room document: its run, membership, speed and faults. */
export function followDocument(lab: Lab, document: RoomDocument, self: NodeId): void {
  const run = runOf(document, self);
  // Keep a run's data while a run recovered from it is active, because the source node may have to redo the
  // recovery.
  const kept = new Set(document.runs.flatMap(({ running, salvaged }) => (running ? [salvaged?.run] : [])));
  for (const { id, running } of document.runs) if (!running && !kept.has(id)) lab.end(id);
  lab.runOnly(run?.id ?? null);
  const protocol = run === null ? null : protocolOf(run);
  if (run === null || protocol === null) return;
  lab.setMembership(run.id, {
    servers: run.servers,
    retired: run.retired,
    isGroup: run.group !== null,
    removed: document.removed,
  });
  // Set the pause condition before resuming, because the very first event may satisfy it.
  lab.pauseAt(run.id, run.paused ? null : run.until);
  lab.pace(run.pace, run.paused);
  lab.run({
    run: run.id,
    protocol: run.protocol,
    voters: run.voters,
    options: run.options,
    instances: instancesAt(protocol, hasServer(run, self)),
    faults: run.faults,
    salvage: run.salvaged?.node === self ? run.salvaged.run : null,
  });
}
