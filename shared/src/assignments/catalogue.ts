import { createElectionAssignment } from './election/assignment.js';
import type { Assignment } from './harness/assignment.js';
import { type AssignmentLanguage, assignmentsText } from './languages.js';
import { createPingAssignment } from './ping/assignment.js';
import { createRaftAssignment } from './raft/assignment.js';

/** Returns the built-in assignments, in course order. */
export function listAssignments(language: AssignmentLanguage): readonly Assignment[] {
  return [createPingAssignment, createElectionAssignment, createRaftAssignment].map((create) =>
    create(assignmentsText[language]),
  );
}

export function findAssignment(id: string, language: AssignmentLanguage): Assignment | null {
  return listAssignments(language).find((assignment) => assignment.id === id) ?? null;
}
