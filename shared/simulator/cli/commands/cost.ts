import { Command } from 'commander';
import {
  listMeasuredProtocols,
  measureCommandCostUnderLoad,
  measureSingleCommandCost,
} from '../../src/index.js';
import type { TableRow } from '../output.js';
import { formatResults, saveResults } from '../output.js';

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

export const costCommand = new Command('cost')
  .summary('count the messages and disk writes per command')
  .description(
    'Simulates sequential and then concurrent commands under every consensus protocol, and counts the cost of each ' +
      'command across all nodes. See docs/costs.md for the meaning of the columns.',
  )
  .option('--save', 'save the results in docs/results.json', false)
  .action(({ save }: { readonly save: boolean }) => {
    const tables = {
      sequentialCosts: [columns, ...measureSequentialCommands()],
      concurrentCosts: [loadColumns, ...measureConcurrentCommands()],
    };
    console.log(Object.values(tables).map(formatResults).join('\n\n'));
    if (save) saveResults(tables);
  });

function measureSequentialCommands(): TableRow[] {
  const rows: TableRow[] = [];
  for (const { name, sizes, messagesPerCommand } of listMeasuredProtocols()) {
    for (const nodes of sizes) {
      const { delays, messages, bytes, messagesAfter, writes } = measureSingleCommandCost(
        name,
        nodes,
        'leader',
      );
      const elsewhere = measureSingleCommandCost(name, nodes, 'other');
      const counts = [messages, messagesPerCommand(nodes), bytes, messagesAfter, writes];
      rows.push([name, nodes, delays, elsewhere.delays, ...counts]);
    }
  }
  return rows;
}

function measureConcurrentCommands(): TableRow[] {
  const rows: TableRow[] = [];
  for (const { name, sizeUnderLoad: nodes } of listMeasuredProtocols()) {
    if (nodes === null) continue;
    for (const concurrency of loads) {
      const { messages, bytes, writes } = measureCommandCostUnderLoad(name, nodes, concurrency);
      rows.push([name, nodes, concurrency, messages.toFixed(1), bytes.toFixed(0), writes.toFixed(1)]);
    }
  }
  return rows;
}
