import { getProcessNamesForNode, type NodeId } from '@quorate/shared/core';
import type { NodeHandle } from '../../node/index.js';
import { listBreakpointsForNode } from '../document/breakpoints.js';
import { findActiveRunForNode, nodeRunsServer, type RoomDocument } from '../document/document.js';
import { findSupportedProtocolManifest } from './run-protocol.js';

/** Configures the node `self` to match the room document: its run, membership, speed, faults and breakpoints. */
export function applyDocumentToNode(nodeHandle: NodeHandle, document: RoomDocument, self: NodeId): void {
  const run = findActiveRunForNode(document, self);
  // Keep a run's data while a run recovered from it is active, because the source node may have to redo the
  // recovery.
  const recoverySources = new Set(
    document.runs.flatMap(({ running, recoveredFrom }) => (running ? [recoveredFrom?.run] : [])),
  );
  for (const { id, running } of document.runs)
    if (!running && !recoverySources.has(id)) nodeHandle.endRun(id);
  nodeHandle.leaveRunsExcept(run?.id ?? null);
  const protocol = run === null ? null : findSupportedProtocolManifest(run);
  if (run === null || protocol === null) return;
  nodeHandle.setMembership(run.id, {
    servers: run.servers,
    retired: run.retired,
    isGroup: run.group !== null,
    removed: document.removed,
  });
  // Resume only after the breakpoints are set, because the very first event may hit one.
  nodeHandle.setTimeScale(run.pace, run.paused || nodeHandle.isPaused);
  nodeHandle.joinRun({
    run: run.id,
    protocol: run.protocol,
    voters: run.voters,
    options: run.options,
    instances: getProcessNamesForNode(protocol, nodeRunsServer(run, self)),
    faults: run.faults,
    breakpoints: listBreakpointsForNode(run, self),
    recoverFrom: run.recoveredFrom?.node === self ? run.recoveredFrom.run : null,
  });
  nodeHandle.setTimeScale(run.pace, run.paused);
}
