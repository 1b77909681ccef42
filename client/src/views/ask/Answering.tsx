import { useEffect, useRef } from 'preact/hooks';
import { answerTo } from '../../story/index.js';
import { useTick } from '../parts/useTick.js';
import { type Screen, useScreen } from '../screen.js';
import { isVoid } from './away.js';
import { sceneOf } from './scene.js';
import { ofSecrets } from './stops.js';

/** Shows nothing: after this tab's question has closed it watches what happens, and tells everybody what has answered it. */
export function Answering() {
  const screen = useScreen();
  const closed = useRef<{ readonly serial: number; watchedMs: number; atMs: number; isTold: boolean } | null>(
    null,
  );
  useTick(500);
  const question = screen.question.value;
  const scene = sceneOf(screen);
  useEffect(() => {
    // Another group's story answers nothing.
    if (question?.phase !== 'closed' || question.run !== (screen.run ?? null)) return;
    const atMs = performance.now();
    if (closed.current?.serial !== question.serial)
      closed.current = { serial: question.serial, watchedMs: 0, atMs, isTold: false };
    const { current } = closed;
    // While the lab stands still nothing can answer it.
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
        // Now everybody may know, also when the question is gone.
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

/** This tab knows that the node lies, and not everybody does. */
function isSecret(screen: Screen, node: string): boolean {
  const liars = screen.app.room.value?.liars ?? [];
  return liars.some((liar) => liar.node === node && !liar.revealed && !liar.ended);
}
