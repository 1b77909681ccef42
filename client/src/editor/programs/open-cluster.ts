import { type Submission, submissionSchema } from '@quorate/protocols/custom';
import * as v from 'valibot';

/* Lets the editor run a draft in a free cluster that is open in another tab of this browser. */

const MessageSchema = v.variant('type', [
  v.object({ type: v.literal('find') }),
  v.object({ type: v.literal('found'), node: v.string() }),
  v.object({ type: v.literal('run'), node: v.string(), program: submissionSchema }),
]);
type Message = v.InferOutput<typeof MessageSchema>;

/** How long the editor waits for a cluster's tab to answer, in ms. */
const answerMs = 700;

/** Opens the channel between the tabs. Returns null if the browser refuses. */
function openChannel(receive: (message: Message) => void) {
  try {
    const channel = new BroadcastChannel('quorate drafts');
    channel.onmessage = ({ data }) => v.is(MessageSchema, data) && receive(data);
    return { send: (message: Message) => channel.postMessage(message), close: () => channel.close() };
  } catch (cause) {
    console.warn('The editor cannot reach a cluster in another tab:', cause);
    return null;
  }
}

/** Sends a draft to the first cluster's tab that answers. Resolves to false if none does. */
export function sendToOpenCluster(program: Submission): Promise<boolean> {
  return new Promise((resolve) => {
    const channel = openChannel((message) => {
      if (message.type !== 'found') return;
      channel?.send({ type: 'run', node: message.node, program });
      finish(true);
    });
    const finish = (isSent: boolean): void => {
      channel?.close();
      resolve(isSent);
    };
    channel?.send({ type: 'find' });
    setTimeout(() => finish(false), answerMs);
  });
}

/** Calls `run` with each draft that the editor sends to the tab of `node`. Returns an unsubscribe function. */
export function receiveDrafts(node: string, run: (program: Submission) => void): () => void {
  const channel = openChannel((message) => {
    if (message.type === 'find') channel?.send({ type: 'found', node });
    else if (message.type === 'run' && message.node === node) run(message.program);
  });
  return () => channel?.close();
}
