import { without } from '../../../src/activities/stage/nodes.js';
import type { BroadcastFacts } from '../../../src/course/broadcast/get-the-message-through/lab.js';
import type { Oracle, TrueEvent } from '../oracle.js';
import {
  type Claims,
  defineModels,
  heal,
  type Move,
  nodeIsDown,
  pickOther,
  type RoundModel,
} from '../round-model.js';

type BroadcastClaims = Claims<BroadcastFacts>;

function identify({ origin, originIncarnation, sequence }: TrueEvent<'delivery'>): string {
  return [origin, originIncarnation, sequence].join('/');
}

function findDelivery({ id, message }: BroadcastFacts, oracle: Oracle, node: string) {
  return oracle.list('delivery', node).find((event) => identify(event) === id && event.preview === message);
}

/** Returns the broadcasts that a node has delivered, in order and without those that it has read back from its disk. */
function listLog(oracle: Oracle, node: string) {
  return [...new Map(oracle.list('delivery', node).map((event) => [identify(event), event.preview]))];
}

const interrupted: BroadcastClaims = (facts, oracle) => ({
  'the sender crashed after it broadcast': oracle.hasCrashed(
    facts.sender,
    findDelivery(facts, oracle, facts.sender)?.atMs,
  ),
  'the reached nodes delivered': facts.reached.every((node) => findDelivery(facts, oracle, node)),
  'some node was missed': facts.missed.length > 0,
});

const tooLate: BroadcastClaims = ({ sender }, oracle) => ({
  'the group let every copy through': without(oracle.servers, sender).every((node) =>
    oracle.list('pressed', node).some(({ move }) => move === 'receive'),
  ),
});

const crashRound = {
  goals: {
    broadcast: { plan: ({ sender }) => [heal, { submit: 'tea', at: sender }] },
    deliver: {
      plan: ({ sender }) => [heal, { press: 'receive' }, { waitMs: 5_000 }, { submit: 'tea', at: sender }],
    },
    crash: {
      claims: (facts, oracle) => ({
        'a receiver delivered the sender’s message': facts.reached.every(
          (node) => findDelivery(facts, oracle, node)?.origin === facts.sender,
        ),
      }),
      plan: ({ sender }) => [{ down: [sender] }],
    },
  },
  remarks: {
    receiverDown: nodeIsDown,
    tooEarly: ({ sender }, oracle) => ({
      'the sender crashed after it broadcast': oracle.hasCrashed(
        sender,
        oracle.list('submitted', sender).at(-1)?.atMs,
      ),
    }),
  },
} satisfies Partial<RoundModel<BroadcastFacts>>;

const submitCutOff = (sender: string): readonly Move[] => [
  { cut: [sender] },
  { submit: 'pizza', at: sender },
];

const hadToWait: BroadcastClaims = ({ sender }, oracle) => ({
  'the sender’s value had to wait': oracle.hasSubmittedWithoutQuorum(sender),
});

export const getTheMessageThrough = defineModels<BroadcastFacts>({
  'Best-effort broadcast': {
    ...crashRound,
    verdicts: {
      tooLate,
      partial: (facts, oracle) => ({
        ...interrupted(facts, oracle),
        'the missed nodes did not deliver': !facts.missed.some((node) => findDelivery(facts, oracle, node)),
      }),
    },
  },
  'Reliable broadcast': {
    goals: {
      ...crashRound.goals,
      watch: { claims: interrupted, plan: ({ sender }) => [{ down: [sender] }, { waitMs: 15_000 }, heal] },
    },
    remarks: {
      ...crashRound.remarks,
      returned: ({ sender }, oracle) => ({ 'the sender is up': !oracle.isDown(sender) }),
    },
    verdicts: {
      tooLate,
      relayed: (facts, oracle) => {
        const deliveredAtMs = findDelivery(facts, oracle, facts.node)?.atMs ?? 0;
        const copies = oracle
          .list('delivered', facts.node)
          .filter(({ info, atMs }) => info.entries > 0 && atMs <= deliveredAtMs);
        return {
          ...interrupted(facts, oracle),
          'the copy came from another receiver': (copies.at(-1)?.from ?? facts.sender) !== facts.sender,
        };
      },
    },
  },
  Gossip: { ...crashRound, verdicts: { tooLate, spread: interrupted } },
  'Different orders': {
    goals: {
      invert: {
        plan: (_, oracle) => {
          const sender = pickOther(oracle);
          return [...submitCutOff(sender), { submit: 'tea', at: pickOther(oracle, sender) }, heal];
        },
      },
    },
    remarks: {
      same: (_, oracle) => {
        const logs = oracle.servers.map((node) => listLog(oracle, node).map(([, value]) => value));
        return {
          'the orders match': logs.every((log) => log.every((value, i) => value === (logs[0]?.[i] ?? value))),
        };
      },
    },
    verdicts: {
      different: ({ node, other, message, otherMessage }, oracle) => {
        const [log, ids] = [listLog(oracle, node), listLog(oracle, other).map(([id]) => id)];
        return {
          'the orders were opposite': log.some(
            ([first, value], i) =>
              value === message &&
              log
                .slice(i + 1)
                .some(
                  ([second, later]) =>
                    later === otherMessage &&
                    ids.includes(second) &&
                    ids.indexOf(second) < ids.indexOf(first),
                ),
          ),
        };
      },
    },
  },
  'Atomic broadcast': {
    goals: {
      isolate: { plan: (_, oracle) => submitCutOff(pickOther(oracle)) },
      other: {
        claims: hadToWait,
        plan: ({ sender }, oracle) => [{ cut: [sender] }, { submit: 'tea', at: pickOther(oracle, sender) }],
      },
      heal: { plan: ({ sender }) => [heal, { waitMs: 10_000 }, { submit: 'pizza', at: sender }] },
    },
    verdicts: {
      same: (facts, oracle) => ({
        ...hadToWait(facts, oracle),
        'the sender delivered it at that position': oracle
          .listCommitted(facts.sender)
          .some(
            ({ author, text, index }) =>
              author === facts.sender && text === facts.message && index === facts.index,
          ),
      }),
    },
  },
});
