import type { QuorumOption } from '@quorate/protocols/core';
import { defineText } from '../../ui/text/language.js';
import { joinNames } from '../../ui/text/lists.en.js';
import { formatCount, pluralize } from '../../ui/text/sentence.js';

const formatSizes = ([first, second]: readonly number[], nodes: number): string =>
  second === undefined
    ? `${first} of ${nodes}`
    : `${first} of ${nodes} in phase 1, ${second} of ${nodes} in phase 2`;

const sayOff = (rules: readonly string[]): string =>
  `${joinNames(rules.map((rule) => `“${rule}”`))} ${pluralize(rules.length, 'is', 'are')} off.`;

/** Text for changing a protocol's rules, and for naming the changes. */
export const rulesText = defineText('ruleChanges', {
  open: 'Rules…',
  title: (protocol: string) => `Rules of ${protocol}`,
  intro: 'Change a rule, and then try to make Safety report a violation.',
  on: 'On',
  off: 'Off',
  showMe: 'Show me',
  showMeAbout: (topic: string) => `Show me: ${topic}`,
  quorum: {
    title: 'Quorum size',
    names: {
      quorumSize: 'Quorum (q)',
      phase1QuorumSize: 'Phase 1 (q1)',
      phase2QuorumSize: 'Phase 2 (q2)',
    } satisfies Record<QuorumOption, string>,
    nodes: 'Nodes (n)',
    standard: (size: number) => `standard: ${size}`,
    of: (size: number, nodes: number) => `${size} of ${nodes}`,
    decrease: (name: string) => `Decrease: ${name}`,
    increase: (name: string) => `Increase: ${name}`,
    atLimit: 'This is the limit.',
    safe: 'Safe',
    unsafe: 'Unsafe',
    condition: (general: string, actual: string) => `Safety needs ${general}. Here, ${actual}.`,
    byzantine: (nodes: number, f: number) =>
      `With ${formatCount(nodes, 'node')}, up to f = ${f} may be Byzantine.`,
    disjoint: 'Two quorums may have no node in common.',
    onlyByzantine: 'Two quorums may have only Byzantine nodes in common.',
    survives: (crashes: number, standard: number) =>
      `The cluster survives ${crashes === 0 ? 'no crash' : formatCount(crashes, 'crash', 'crashes')}${crashes === standard ? '' : `, instead of ${standard}`}.`,
    fixesTable: (nodes: number) =>
      `A changed quorum keeps the cluster at ${formatCount(nodes, 'node')}. Anyone who joins later is a client.`,
    fixesClass: (nodes: number) =>
      `Every table runs ${formatCount(nodes, 'node')}. Spare nodes fill a smaller table, and further students are clients.`,
  },
  disk: {
    name: 'A lost disk',
    statement:
      'The protocol assumes that a node’s disk survives a crash. To break that assumption, crash a node and choose “Restart with an empty disk”.',
  },
  start: 'Start a new run',
  eraseAndStart: 'Erase and start',
  restore: 'Restore standard rules',
  noRun: 'Nothing that has rules to change is running.',
  unchanged: 'Change a rule first.',
  locked: 'The teacher has locked the rules for every table.',
  lockedInShort: 'Rules locked',
  impossible: 'This situation’s state cannot arise under those rules. Edit the situation first.',
  writeLines: 'Apply to the text',
  back: 'Back',
  lock: 'Keep tables from changing the rules',
  sendToTables: 'Start at every table',
  erasesTables: 'This erases every table’s cluster.',
  changedBy: (name: string) => `${name} changed the rules and started a new run.`,
  restoredBy: (name: string) => `${name} restored the standard rules and started a new run.`,
  notice: {
    rulesOff: (rules: readonly string[]) => `Unsafe: ${sayOff(rules)}`,
    lostDisks: (names: readonly string[] | undefined, count: number) =>
      `${names ? joinNames(names) : formatCount(count, 'node')} lost ${pluralize(count, 'its disk', 'their disks')}`,
    outsideModel: (loss: string) => `Unsafe: ${loss}, which is outside the fault model.`,
    withinTolerance: (loss: string, f: number) => `${loss}, which counts towards f = ${f}.`,
    beyondTolerance: (loss: string, f: number) => `Unsafe: ${loss}, which is more than f = ${f}.`,
    unsafeQuorum: (sizes: readonly number[], nodes: number) => `Unsafe quorum: ${formatSizes(sizes, nodes)}.`,
    safeQuorum: (sizes: readonly number[], nodes: number) =>
      `Changed quorum: ${formatSizes(sizes, nodes)} (safe).`,
  },
  cause: {
    several: 'Possible causes:',
    rulesOff: sayOff,
    quorum: (sizes: readonly number[], nodes: number) => `A quorum is only ${formatSizes(sizes, nodes)}.`,
  },
});
