/**
 * The reference solutions are data in the page's HTML, and never part of a script. This lets the server remove them from
 * a finished build (signaling-server/src/solutions.ts).
 */
const findElement = () => document.getElementById('solutions');

/** Returns an assignment's reference solution, or null if it has none here. It works only on the editor's page. */
export function readSolution(assignment: string): string | null {
  return new Map<string, string>(JSON.parse(findElement()?.textContent ?? '[]')).get(assignment) ?? null;
}
