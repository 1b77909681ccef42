import { useEffect, useRef } from 'preact/hooks';
import { answerTo } from '../../story/index.js';
import { useTick } from '../parts/useTick.js';
import { type Screen, useScreen } from '../screen.js';
import { isVoid } from './away.js';
import { sceneOf } from './scene.js';
import { ofSecrets } from './stops.js';

/**
 * Watches the run after this tab's poll has closed, and publishes the correct answer once the run shows it.
 * Renders nothing.
 */
export function Answering() {
  const screen = useScreen();
  const closed = useRef<{ readonly serial: number; watchedMs: number; atMs: number; isTold: boolean } | null>(
    null,
  );
  useTick(500);
  const question = screen.question.value;
  const scene = sceneOf(screen);
  useEffect(() => {
    // Events in another group's run cannot resolve the poll.
    if (question?.phase !== 'closed' || question.run !== (screen.run ?? null)) return;
    const atMs = performance.now();
    if (closed.current?.serial !== question.serial)
      closed.current = { serial: question.serial, watchedMs: 0, atMs, isTold: false };
    const { current } = closed;
    // Time spent paused does not count as watching.
    if (!screen.app.status.value.paused) current.watchedMs += atMs - current.atMs;
    current.atMs = atMs;
    const right = answerTo(question, { ...scene, watchedMs: current.watchedMs });
    if (right === null || current.isTold) return;
    current.isTold = true;
    screen.act(async () => {
      try {
        const isNone = right === 'none' || isVoid(question, right, scene.story, screen.tabs);
        await screen.app.quorate.questions.tell(isNone ? null : right);
        if (ofSecrets.has(question.topic)) screen.storyTold(null);
        // Reveal the Byzantine node, so that it stays marked after the poll is dismissed.
        const liar = question.topic === 'who-lies' && right !== 'none' ? question.choices[right] : undefined;
        if (liar !== undefined && isSecret(screen, liar)) await screen.app.quorate.reveal(liar);
      } catch (error) {
        current.isTold = false;
        throw error;
      }
    });
  });
  return null;
}

/** Returns whether this tab knows that the node is Byzantine and the room does not. */
function isSecret(screen: Screen, node: string): boolean {
  const liars = screen.app.room.value?.liars ?? [];
  return liars.some((liar) => liar.node === node && !liar.revealed && !liar.ended);
}
