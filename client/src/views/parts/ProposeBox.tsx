import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { LineBox } from './LineBox.js';
import { becomes } from './SayWords.js';
import { Sentence } from './Sentence.js';

/** A value that one wants chosen, where the protocol decides on one, and what came of it. */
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
