import type { Scene } from '../../../src/activities/lab/by-hand/script.js';
import { getAlias, type Message } from '../../../src/activities/lab/by-hand/scripted-run.js';
import type { Claims } from '../round-model.js';

/** Checks the messages of a step by hand, from which its questions and answers are derived. */
export const checkScene: Claims = ({ scene, nodes }, oracle) => {
  if (typeof scene !== 'string' || typeof nodes !== 'object') return {};
  const { turns }: Scene<unknown> = JSON.parse(scene);
  const getId = (alias: string) => nodes.find((_, i) => getAlias(i) === alias) ?? alias;
  const includes = (events: readonly Pick<Message, 'info'>[], { info }: Message) =>
    events.some((event) =>
      (['kind', 'epoch', 'entries', 'answer'] as const).every((key) => event.info[key] === info[key]),
    );
  const wasReceived = (message: Message) =>
    includes(
      oracle.list('delivered', getId(message.to)).filter(({ from }) => from === getId(message.from)),
      message,
    );
  const wasSent = (message: Message) => {
    const sender = getId(message.from);
    const events = [...oracle.list('held', sender), ...oracle.list('sent', sender)];
    return includes(
      events.filter(({ to }) => to === getId(message.to)),
      message,
    );
  };
  return {
    'the nodes received these messages': turns.every(({ received }) => received.every(wasReceived)),
    'the nodes gave these answers': turns.every(({ sent }) => sent.every(wasSent)),
  };
};
