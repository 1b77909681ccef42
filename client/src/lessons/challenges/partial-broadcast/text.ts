import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('partialBroadcastChallenge', {
  title: 'Partial delivery',
  goal: ([who]) => `Make some nodes deliver ${who}’s “hello”, while the others never do.`,
  now: ([who]) => `Best-effort broadcast: ${who} sends to every node directly, and no node relays.`,
  moves: {
    cutHalf: ([who]) => `Cut ${who}’s links to half the nodes`,
    broadcast: ([who]) => `${who} broadcasts “hello”`,
    crash: ([who]) => `Crash ${who}`,
    heal: () => 'Heal network',
  },
  reasons: {
    allDelivered: ([who]) => `Every node delivered it: ${who} was up and could reach them all.`,
    willRetransmit: ([who]) => `Some nodes are missing it, but ${who} is still up and will retransmit.`,
    noneDelivered: ([who]) => `${who} crashed before reaching any node.`,
    senderCrashed: ([who]) =>
      `Only ${who} could have sent it to the rest. Best-effort broadcast guarantees delivery only if the sender is correct.`,
  },
  hint: ([who]) => `As long as ${who} is up, it retransmits to the nodes that it could not reach.`,
});
