import { formatValueText } from '@quorate/shared/store';
import { useState } from 'preact/hooks';
import { type CommandParseError, parseCommand } from '../../model/commands/parse-command.js';
import { getCommandWaitReason } from '../../model/membership/waiting.js';
import type { SentCommand } from '../../stores/commands.js';
import { type Stores, useCommands, useStores } from '../../stores/index.js';
import { CheckIcon } from '../../ui/icons.js';
import { redact } from '../../ui/redaction/redact.js';
import { getRunText } from '../run-protocol.js';
import { TextLineInput } from './TextLineInput.js';
import { commandText } from './text.js';
import './command.css';

/**
 * Matches `say hello`, which broadcasts a message through the log instead of sending a command to the store.
 */
const broadcastPattern = /^\s*say\s+(.*\S)\s*$/is;

/** An input for store commands, followed by the results of the latest ones. */
export function CommandBox(props: { readonly title: string }) {
  const commands = useCommands();
  const text = commandText.value;
  const [problem, setProblem] = useState<CommandParseError | null>(null);
  const send = (line: string): boolean => {
    const message = broadcastPattern.exec(line)?.[1];
    if (message !== undefined) {
      setProblem(null);
      commands.act(() => commands.client().broadcast(message));
      return true;
    }
    const parsed = parseCommand(line);
    setProblem(parsed.ok ? null : parsed.problem);
    if (parsed.ok) commands.submit(parsed.command);
    return parsed.ok;
  };
  return (
    <TextLineInput title={props.title} placeholder={text.placeholder} isCode send={send}>
      {problem === null ? (
        <p class="hint" title={text.helpLong}>
          {commands.sendDisabledReason() ?? text.help}
        </p>
      ) : (
        <p class="error" role="alert">
          {text.problems[problem]}
        </p>
      )}
      <ul class="results" aria-live="polite">
        {commands.historyDisabledReason() === null &&
          commands.sent.value.map((sent) => <Result key={sent.key} sent={sent} />)}
      </ul>
    </TextLineInput>
  );
}

function Result(props: { readonly sent: SentCommand }) {
  const stores = useStores();
  const { sent } = props;
  const { outcome } = sent;
  const isDone = outcome.type === 'result' && outcome.result.ok;
  return (
    <li class={outcome.type === 'error' ? 'error' : isDone ? 'done' : ''}>
      <code>{redact(sent.text)}</code> {isDone && <CheckIcon />} {outcomeText(outcome, stores)}
    </li>
  );
}

function outcomeText(
  outcome: SentCommand['outcome'],
  { cluster, roster }: Stores<'cluster' | 'roster'>,
): string {
  const text = commandText.value;
  if (outcome.type === 'waiting') {
    const waitReason = getCommandWaitReason(cluster.status.value, roster.tabs);
    return waitReason === 'no-leader' ? getRunText(cluster).wording.waitsForLeader : text.pending[waitReason];
  }
  if (outcome.type === 'error') return outcome.message;
  const { result } = outcome;
  if (!result.ok) return text.mismatch(redact(formatValueText(result.value)));
  switch (result.op) {
    case 'get':
      return result.version === 0 ? text.notFound : redact(formatValueText(result.value));
    case 'list':
      return result.paths.length === 0 ? text.empty : redact(result.paths.join(', '));
    case 'sync':
      return text.upToDate;
    case 'delete':
      return result.existed ? `${text.deleted}, ${text.entry(result.index)}` : text.didNotExist;
    default:
      return text.entry(result.index);
  }
}
