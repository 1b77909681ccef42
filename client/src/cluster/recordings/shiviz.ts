import type { NodeId } from '@quorate/shared/core';
import type { RecordedRun } from './recorded-run.js';
import { assignVectorClocks } from './vector-clocks.js';

/**
 * The two header lines of a log for the ShiViz visualiser. The first is the regular expression that parses an
 * event. The second separates executions, and is empty because there is only one.
 */
const header = ['(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})', ''];

/**
 * Returns the lines of a ShiViz log of the run: for each event its description, then its host and vector
 * clock.
 */
export function toShiViz(run: RecordedRun): readonly string[] {
  const hosts = hostNames(run);
  const hostOf = (node: NodeId): string => hosts.get(node) ?? node;
  const lines = assignVectorClocks(run.events).flatMap(({ event, text, clock }) => {
    const counts = Object.fromEntries([...clock].map(([other, count]) => [hostOf(other), count]));
    const description = escapeLineBreaks(text.replace(/\w+/g, hostOf));
    return [description, `${hostOf(event.node)} ${JSON.stringify(counts)}`];
  });
  return [...header, ...lines];
}

/** Escapes every character that `.` does not match in a regular expression. */
function escapeLineBreaks(text: string): string {
  return text.replace(/\r\n|[\n\r\u2028\u2029]/g, '\\n');
}

/** Returns a unique ShiViz host name for each node. */
function hostNames({ names, events }: RecordedRun): ReadonlyMap<NodeId, string> {
  const displayNames = new Map([
    ...events.map(({ node }) => [node, node] as const),
    ...Object.entries(names),
  ]);
  const hosts = new Map<NodeId, string>();
  const taken = new Set<string>();
  for (const [node, name] of displayNames) {
    let host = name.replace(/\s+/g, '_');
    // ShiViz uses host names as keys of plain objects, so a name such as `constructor` crashes it.
    while (host === '' || taken.has(host) || host in Object.prototype) host = `${host}_${node}`;
    taken.add(host);
    hosts.set(node, host);
  }
  return hosts;
}
