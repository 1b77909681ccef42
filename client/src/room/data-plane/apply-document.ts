import { type AnyProtocolManifest, getProcessNamesForNode, type NodeId } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import type { NodeSettings } from '../../node/index.js';
import { listBreakpointsForNode } from '../document/breakpoints.js';
import {
  findActiveRunForNode,
  isUnusedSpare,
  nodeRunsServer,
  type RoomDocument,
  type RunEntry,
} from '../document/document.js';
import { listDistrusted } from '../document/replaced-keys.js';
import { listGroupNodes } from '../document/spares.js';

/** Configures the node `self` to match the room document: its run, membership, speed, faults and breakpoints. */
export function applyDocumentToNode(settings: NodeSettings, document: RoomDocument, self: NodeId): void {
  const run = findActiveRunForNode(document, self);
  settings.leaveRunsExcept(run?.id ?? null);
  const protocol = run === null ? null : findSupportedProtocolManifest(run);
  if (run === null || protocol === null) return;
  settings.setMembership(run.id, {
    servers: run.servers,
    retired: run.retired,
    spares: document.spares.filter(({ node }) => run.servers.includes(node)),
    participants: listParticipants(document, run, protocol),
    // A broadcast has no list of participants from which a lesson could omit a node.
    removed: [
      ...listDistrusted(document),
      ...document.spares.flatMap(({ node }) => (run.servers.includes(node) ? [] : node)),
      ...((protocol.kind === 'broadcast' && document.lesson?.excluded) || []),
    ],
  });
  // Resume only after the breakpoints are set, because the very first event may hit one.
  settings.setSpeed(run.speed, run.paused || settings.isPaused);
  settings.joinRun({
    run: run.id,
    protocol: run.protocol,
    voters: run.voters,
    options: run.options,
    instances: getProcessNamesForNode(protocol, nodeRunsServer(run, self)),
    faults: run.faults,
    breakpoints: listBreakpointsForNode(run, self),
  });
  settings.setSpeed(run.speed, run.paused);
}

/** Returns the nodes whose messages are accepted in a run, or null for all. */
function listParticipants(
  document: RoomDocument,
  run: RunEntry,
  { kind }: AnyProtocolManifest,
): readonly NodeId[] | null {
  const { lesson } = document;
  // A spectator's command would make a lesson's text untrue. In a broadcast, every tab forwards messages.
  if (lesson !== null && kind !== 'broadcast') return [...run.servers, lesson.by];
  return listGroupNodes(document)?.filter((node) => !isUnusedSpare(document, run, node)) ?? null;
}

/**
 * Returns the description (manifest) of a run's protocol. Returns null if this page does not support the
 * protocol or its options, for example because the host runs a newer version.
 */
function findSupportedProtocolManifest(run: RunEntry): AnyProtocolManifest | null {
  try {
    const protocol = findManifest(run.protocol);
    protocol?.parseOptions(run.options);
    if (protocol !== null) return protocol;
    console.error(`Unknown protocol ${run.protocol}: this page is older than the host's, so reload it.`);
  } catch (cause) {
    console.error(`Cannot parse the options of run ${run.id}:`, cause);
  }
  return null;
}
