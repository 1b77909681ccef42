/**
 * Who may send a message.
 *
 * - `server`: one of the run's servers, that is, an initial voter or a node that an administrator has added since.
 * - `participant`: any node that takes part in the run, with or without a vote.
 * - `nobody`: the message can be parsed, but this protocol never sends it.
 */
export type PermittedSender = 'server' | 'participant' | 'nobody';

/** The permitted sender of each message type. A missing type fails to compile. */
export type PermittedSenderTable<Message extends { readonly type: string }> = {
  readonly [Type in Message['type']]: PermittedSender;
};
