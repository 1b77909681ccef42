#!/usr/bin/env node
import { Command } from 'commander';
import {
  expectedMessageCounts,
  measureCommandCostUnderLoad,
  measureSingleCommandCost,
} from '../src/simulator/index.js';

const sizes = [3, 4, 5, 7];
const minPbftNodes = 4;
const columns = [
  'protocol',
  'nodes',
  'message delays',
  'from another node',
  'messages',
  'on paper',
  'bytes',
  'messages after the response',
  'disk writes',
];
const loadColumns = ['protocol', 'nodes', 'concurrent commands', 'messages', 'bytes', 'disk writes'];
const loadedNodes = 5;
const loads = [1, 20, 100];

new Command('npm run cost --')
  .description(
    'Simulates sequential and then concurrent commands under every protocol, and counts the cost of each command\n' +
      'across all nodes. See docs/costs.md for the meaning of the columns.',
  )
  .parse();

const line = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
const head = (names: readonly string[]): string => `${line(names)}\n${line(names.map(() => '---'))}`;

console.log(head(columns));
for (const [protocol, onPaper] of Object.entries(expectedMessageCounts)) {
  for (const nodes of sizes.filter((size) => protocol !== 'pbft' || size >= minPbftNodes)) {
    const { delays, messages, bytes, messagesAfter, writes } = await measureSingleCommandCost(
      protocol,
      nodes,
      'leader',
    );
    const elsewhere = await measureSingleCommandCost(protocol, nodes, 'other');
    const counts = [messages, onPaper(nodes), bytes, messagesAfter, writes];
    console.log(line([protocol, nodes, delays, elsewhere.delays, ...counts]));
  }
}

console.log(`\n${head(loadColumns)}`);
// Single-decree Paxos chooses only one value.
for (const protocol of Object.keys(expectedMessageCounts).filter((name) => name !== 'paxos')) {
  const nodes = protocol === 'pbft' ? minPbftNodes : loadedNodes;
  for (const atOnce of loads) {
    const { messages, bytes, writes } = await measureCommandCostUnderLoad(protocol, nodes, atOnce);
    console.log(line([protocol, nodes, atOnce, messages.toFixed(1), bytes.toFixed(0), writes.toFixed(1)]));
  }
}
