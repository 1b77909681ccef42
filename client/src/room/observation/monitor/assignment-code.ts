/* The entry point of the chunk that a page loads only when it shows users' programs. */

export { listAssignments } from '@quorate/grader/assignments';
export { AssignmentMonitor } from '@quorate/grader/programs';
