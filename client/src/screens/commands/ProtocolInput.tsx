import { getProtocolKind } from '../../cluster/cluster.js';
import { useCluster, useCommands, useConnection, useRoster, useViewStore } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { getRunText } from '../run-protocol.js';
import { CommandBox } from './CommandBox.js';
import { describeMessageStatus } from './MessageControls.js';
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
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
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
  const cluster = useCluster();
  const connection = useConnection();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const text = proposeText.value;
  const proposal = commands.visibleLastMessage;
  const { title, why } =
    proposal === null
      ? { title: text.help, why: '' }
      : describeMessageStatus({ cluster, connection, viewStore, roster }, proposal);
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? commonText.value.you)}
      placeholder={text.placeholder}
      help={<Sentence text={`${title} ${why}`.trim()} />}
      send={(line) => commands.sendMessage(line)}
    />
  );
}
