import type { CourseEntry } from '../../activities/lesson/lesson.js';
import { QrCode } from '../../ui/QrCode.js';
import { classroomText } from '../lesson/text.js';
import { useInvite } from '../lobby/invite/invite.js';
import { lobbyText } from '../lobby/text.js';
import './classroom.css';

/**
 * The placeholder for the cluster diagram before a lesson's first step. It shows a QR code for joining the
 * room until the lesson starts running.
 */
export function SettingUp({
  entry,
  isRunning,
}: {
  readonly entry: CourseEntry;
  readonly isRunning: boolean;
}) {
  const invite = useInvite();
  return (
    <section class="panel setting-up">
      <p>{entry.lesson.text.value.summary}</p>
      {isRunning ? (
        <p class="muted" role="status">
          {classroomText.value.settingUp}
        </p>
      ) : (
        <>
          <QrCode text={invite.link} label={invite.link} />
          <p class="muted">{lobbyText.value.scan}</p>
        </>
      )}
    </section>
  );
}
