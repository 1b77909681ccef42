import { ballotsOfAll } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { tellStory } from '../ask/stops.js';
import { useCluster } from '../members.js';
import { Button } from '../parts/Button.js';
import { useScreen } from '../screen.js';
import { proposeHalfWay } from './half-way.js';

/**
 * A button that sets up a Paxos scenario in which one node has accepted a value and only a bare quorum is
 * still running.
 */
export function ProposeHalfWay() {
  const screen = useScreen();
  const text = runStrings.value.ballots;
  const { voters } = screen.app.status.value;
  const self = screen.self?.id ?? '';
  const isBegun = ballotsOfAll(useCluster()).some(({ promised }) => promised > 0);
  const isFit = voters.length >= 5 && voters.length % 2 === 1 && voters.includes(self);
  const off = screen.labOff() ?? screen.sendOff() ?? (isFit ? null : text.needsFive);
  return (
    <Button
      off={off ?? (isBegun ? text.isBegun : null)}
      title={text.halfWayTitle}
      onClick={() => {
        const others = voters.filter((id) => id !== self);
        tellStory(screen, 'value');
        screen.act(() => proposeHalfWay(screen.app.quorate, others, text.halfWayValue));
      }}
    >
      {text.halfWay}
    </Button>
  );
}
