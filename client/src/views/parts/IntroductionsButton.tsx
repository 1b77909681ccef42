import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { Button } from './Button.js';

/**
 * A button with which the host stops or resumes signaling. While signaling is stopped, the server only serves
 * pages.
 */
export function IntroductionsButton() {
  const screen = useScreen();
  const text = strings.value.introductions;
  const isStopped = screen.app.room.value?.introductions === false;
  const { quorate } = screen.app;
  return (
    <Button
      off={screen.hostOnly()}
      title={text.title}
      onClick={() =>
        screen.act(() => (isStopped ? quorate.resumeIntroductions() : quorate.stopIntroductions()))
      }
    >
      {isStopped ? text.resume : text.stop}
    </Button>
  );
}
