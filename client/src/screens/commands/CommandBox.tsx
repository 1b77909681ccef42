import { formatValueText } from '@quorate/shared/store';
import { useState } from 'preact/hooks';
import { getCommandWaitReason } from '../../api/wait-reason.js';
import { type CommandParseError, parseCommand } from '../../model/commands/parse-command.js';
import type { SentCommand } from '../../stores/commands.js';
import { type Stores, useStores } from '../../stores/index.js';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { CheckIcon } from '../../ui/icons.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { getRunProtocolText } from '../run-protocol.js';
import { describeLastMessage } from './MessageControls.js';
import { TextLineInput } from './TextLineInput.js';
import { commandText } from './text.js';
import './command.css';

/** The store commands that the input suggests. */
const examples = ['put /class/a 42', 'get /class/a'];

/**
 * An input for a replicated log, followed by the outcome of what was last submitted. A line that starts with
 * a verb such as `put` is a store command. Any other line is appended to the log as it is.
 */
export function CommandBox(props: { readonly title: string }) {
  const stores = useStores();
  const { commands } = stores;
  const text = commandText.value;
  const isNarrow = useIsNarrow();
  const [problem, setProblem] = useState<Exclude<CommandParseError, 'unknown'> | null>(null);
  const [wasStoreCommand, setWasStoreCommand] = useState(false);
  const send = (line: string): boolean => {
    const parsed = parseCommand(line);
    if (parsed.ok) commands.submit(parsed.command);
    else if (parsed.problem === 'unknown') commands.sendMessage(line);
    else {
      setProblem(parsed.problem);
      return false;
    }
    setProblem(null);
    setWasStoreCommand(parsed.ok);
    return true;
  };
  const status = wasStoreCommand ? null : describeLastMessage(stores);
  const hint = status === null ? text.help : <Sentence text={`${status.title} ${status.why}`} />;
  return (
    <TextLineInput
      title={props.title}
      placeholder={isNarrow ? text.shortPlaceholder : text.placeholder}
      examples={examples}
      isCode
      send={send}
    >
      {problem === null ? (
        <p class="hint" role="status" title={text.helpLong}>
          {commands.sendDisabledReason() ?? hint}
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
    const waitReason = getCommandWaitReason(cluster.status.value, roster.tabs, cluster.faults.value);
    return waitReason === 'no-leader'
      ? getRunProtocolText(cluster).wording.waitsForLeader
      : text.pending[waitReason];
  }
  if (outcome.type === 'error') return outcome.message;
  const { result } = outcome;
  if (!result.ok)
    return result.reason === 'quota-exceeded' || result.reason === 'full'
      ? text.noSpace[result.reason]
      : text.mismatch(redact(formatValueText(result.value)));
  switch (result.op) {
    case 'get':
      return result.version === 0 ? text.notFound : redact(formatValueText(result.value));
    case 'list':
      return result.paths.length === 0
        ? text.empty
        : redact(result.paths.join(', ')) + (result.hasMore ? ', …' : '');
    case 'sync':
      return text.upToDate;
    case 'delete':
      return result.existed ? `${text.deleted}, ${text.entry(result.index)}` : text.didNotExist;
    default:
      return text.entry(result.index);
  }
}
