import { useClusterMembers } from '../../workbench/members.js';
import type { ClassLesson } from '../lesson/class-lesson.js';
import { classroomText } from '../lesson/text.js';

/** Maximum number of nodes that a student is asked to watch. */
const maxWatchedNodes = 2;

/** Shows a student which node is theirs, and which nodes to watch in the current step. */
export function OwnNodeHint({ lesson: { scene, isSimulated } }: { readonly lesson: ClassLesson }) {
  const members = useClusterMembers();
  const text = classroomText.value;
  const own = isSimulated === true ? undefined : members.find(({ isSelf }) => isSelf);
  const mentioned = [...new Set(Object.values(scene?.facts ?? {}).flat())].flatMap((fact) =>
    members.filter(({ id }) => id === fact),
  );
  const describeOwnNode = (): string => {
    if (own === undefined) return isSimulated === true ? '' : text.notInCluster;
    return text.ownNode(own.name);
  };
  const describeWhatToWatch = (): string => {
    if (own !== undefined && mentioned.includes(own)) return text.watchOwnNode;
    const names = mentioned.slice(0, maxWatchedNodes).map(({ name }) => name);
    return names.length === 0 ? '' : text.watch(names);
  };
  return (
    <p class="muted" aria-live="off">
      {describeOwnNode()} {describeWhatToWatch()}
    </p>
  );
}
