/* The entry point of the chunk that a page loads only when it shows users' programs. */

export { listAssignments } from '@quorate/shared/assignments';
export { AssignmentMonitor } from '@quorate/shared/programs';
