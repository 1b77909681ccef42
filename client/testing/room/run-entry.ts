import type { NodeId } from '@quorate/shared/core';
import type { RunEntry } from '../../src/room/document/document.js';

/** Creates the document entry of a newly started, room-wide Raft run, with optional overrides. */
export function createRunEntry(id: string, voters: NodeId[], overrides: Partial<RunEntry> = {}): RunEntry {
  return {
    id,
    protocol: 'raft',
    voters,
    servers: voters,
    retired: [],
    excluded: [],
    observers: false,
    options: {},
    running: true,
    speed: 1,
    paused: false,
    breakpoints: [],
    stoppedAt: null,
    faults: [],
    revealed: [],
    isAgreementViolated: false,
    ...overrides,
  };
}
