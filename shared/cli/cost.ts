#!/usr/bin/env node
import { Command } from 'commander';
import {
  listMeasuredProtocols,
  measureCommandCostUnderLoad,
  measureSingleCommandCost,
} from '../src/simulator/index.js';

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
for (const { name: protocol, sizes, messagesPerCommand } of listMeasuredProtocols()) {
  for (const nodes of sizes) {
    const { delays, messages, bytes, messagesAfter, writes } = await measureSingleCommandCost(
      protocol,
      nodes,
      'leader',
    );
    const elsewhere = await measureSingleCommandCost(protocol, nodes, 'other');
    const counts = [messages, messagesPerCommand(nodes), bytes, messagesAfter, writes];
    console.log(line([protocol, nodes, delays, elsewhere.delays, ...counts]));
  }
}

console.log(`\n${head(loadColumns)}`);
for (const { name: protocol, sizeUnderLoad: nodes } of listMeasuredProtocols()) {
  if (nodes === null) continue;
  for (const atOnce of loads) {
    const { messages, bytes, writes } = await measureCommandCostUnderLoad(protocol, nodes, atOnce);
    console.log(line([protocol, nodes, atOnce, messages.toFixed(1), bytes.toFixed(0), writes.toFixed(1)]));
  }
}
