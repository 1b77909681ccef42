import { getProtocolKind } from '../../cluster/cluster.js';
import { useCluster } from '../../stores/index.js';
import { ChatBox } from './ChatBox.js';
import { CommandBox } from './CommandBox.js';
import { ProposeBox } from './ProposeBox.js';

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
