import { getProtocolKind } from '../../cluster/cluster.js';
import { useCluster, useStores } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { getRunProtocolText } from '../run-protocol.js';
import { CommandBox } from './CommandBox.js';
import { describeLastMessage } from './MessageControls.js';
import { TextLineInput } from './TextLineInput.js';
import { chatText, proposeText } from './text.js';

/**
 * Renders the text input that suits the running protocol: a chat message, a proposed value or a store
 * command. `title` labels the command input.
 */
export function ProtocolInput(props: { readonly title: string }) {
  const cluster = useCluster();
  switch (getProtocolKind(cluster)) {
    case 'broadcast':
    case 'decision':
      return <MessageBox />;
    case 'custom':
      return null;
    case 'log':
      return <CommandBox title={props.title} />;
  }
}

/** A text input that broadcasts a message, or proposes a value and shows the outcome. */
function MessageBox() {
  const stores = useStores();
  const { cluster, roster, commands } = stores;
  const isProposal = getProtocolKind(cluster) === 'decision';
  const text = isProposal ? proposeText.value : chatText.value;
  const send = (line: string): boolean => {
    if (line === '') return false;
    if (isProposal) commands.sendMessage(line);
    else commands.act(() => commands.client().broadcast(line));
    return true;
  };
  const { title, why } = describeLastMessage(stores) ?? { title: proposeText.value.help, why: '' };
  const help = isProposal ? (
    <Sentence text={`${title} ${why}`.trim()} />
  ) : (
    getRunProtocolText(cluster).guarantee
  );
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? commonText.value.you)}
      placeholder={text.placeholder}
      send={send}
    >
      <p class="hint" role="status">
        {commands.sendDisabledReason() ?? help}
      </p>
    </TextLineInput>
  );
}
