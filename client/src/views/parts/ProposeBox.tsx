import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { LineBox } from './LineBox.js';
import { becomes } from './SayWords.js';
import { Sentence } from './Sentence.js';

/** A text input that proposes a value in single-decree Paxos and shows the outcome. */
export function ProposeBox() {
  const screen = useScreen();
  const text = runStrings.value.propose;
  const said = screen.saidShown;
  const { title, why } = said === null ? { title: text.help, why: '' } : becomes(screen, said);
  return (
    <LineBox
      title={text.title(screen.self?.name ?? runStrings.value.common.you)}
      placeholder={text.placeholder}
      help={<Sentence text={`${title} ${why}`.trim()} />}
      send={(line) => screen.say(line)}
    />
  );
}
