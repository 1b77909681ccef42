import { createBrachaAssignment } from './bracha/assignment.js';
import { createElectionAssignment } from './election/assignment.js';
import { createGossipAssignment } from './gossip/assignment.js';
import type { Assignment } from './harness/assignment.js';
import { type AssignmentLanguage, assignmentsText, toAssignmentLanguage } from './languages.js';
import { createPaxosAssignment } from './paxos/assignment.js';
import { createPbftAssignment } from './pbft/assignment.js';
import { createPingAssignment } from './ping/assignment.js';
import { createRaftAssignment } from './raft/assignment.js';
import { createReliableBroadcastAssignment } from './reliable-broadcast/assignment.js';

/** Returns the built-in assignments, in course order. */
export function listAssignments(language: string): readonly Assignment[] {
  return [
    createPingAssignment,
    createReliableBroadcastAssignment,
    createGossipAssignment,
    createElectionAssignment,
    createPaxosAssignment,
    createRaftAssignment,
    createBrachaAssignment,
    createPbftAssignment,
  ].map((create) => create(assignmentsText[toAssignmentLanguage(language)]));
}

export function findAssignment(id: string, language: AssignmentLanguage): Assignment | null {
  return listAssignments(language).find((assignment) => assignment.id === id) ?? null;
}
