import { useCluster, useCommands, useConnection, useRoster, useViewStore } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { describeMessageStatus } from './MessageControls.js';
import { TextLineInput } from './TextLineInput.js';
import { proposeText } from './text.js';

/** A text input that proposes the value to choose and shows the outcome. */
export function ProposeBox() {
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
