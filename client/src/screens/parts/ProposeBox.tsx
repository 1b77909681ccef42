import { runStrings } from '../../strings/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { TextLineInput } from '../../ui/TextLineInput.js';
import { useScreen } from '../screen.js';
import { describeMessageStatus } from './MessageControls.js';

/** A text input that proposes a value in single-decree Paxos and shows the outcome. */
export function ProposeBox() {
  const screen = useScreen();
  const text = runStrings.value.propose;
  const proposal = screen.visibleLastMessage;
  const { title, why } =
    proposal === null ? { title: text.help, why: '' } : describeMessageStatus(screen, proposal);
  return (
    <TextLineInput
      title={text.title(screen.self?.name ?? runStrings.value.common.you)}
      placeholder={text.placeholder}
      help={<Sentence text={`${title} ${why}`.trim()} />}
      send={(line) => screen.sendMessage(line)}
    />
  );
}
