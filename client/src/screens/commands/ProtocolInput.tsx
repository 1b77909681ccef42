import { getProtocolKind } from '../../cluster/cluster.js';
import { useCluster, useStores } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { getRunText } from '../run-protocol.js';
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
      return <ChatBox />;
    case 'decision':
      return <ProposeBox />;
    case 'log':
      return <CommandBox title={props.title} />;
  }
}

/** A text input that broadcasts a message to all nodes. */
function ChatBox() {
  const { cluster, roster, commands } = useStores();
  const text = chatText.value;
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? commonText.value.you)}
      placeholder={text.placeholder}
      help={getRunText(cluster).guarantee}
      send={(line) => commands.act(() => commands.client().broadcast(line))}
    />
  );
}

/** A text input that proposes the value to choose and shows the outcome. */
function ProposeBox() {
  const stores = useStores();
  const { roster, commands } = stores;
  const text = proposeText.value;
  const { title, why } = describeLastMessage(stores) ?? { title: text.help, why: '' };
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? commonText.value.you)}
      placeholder={text.placeholder}
      help={<Sentence text={`${title} ${why}`.trim()} />}
      send={(line) => commands.sendMessage(line)}
    />
  );
}
