import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import type { QuotaReport } from '../../api/types.js';
import { Notice } from '../../ui/Notice.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { type Action, ActionButton, controlRoom } from '../../workbench/actions/action.js';
import { useStores } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { listNamedMembers } from '../lobby/members/member-names.js';
import { roomControlText } from '../lobby/text.js';
import { quotaText } from './text.js';

/** Shows the teacher one member who has exceeded a quota. A report that could be false names its sources. */
export function QuotaNotice() {
  const { room, navigation } = useStores();
  const closed = useSignal<readonly string[]>([]);
  const all = getRoomInfo(room)?.quotaReports ?? [];
  // A member that has sent no record is not among the room's tabs.
  const names = new Map(
    (all.length === 0 ? [] : listNamedMembers(room)).map(({ id, name }) => [id, redact(name)]),
  );
  const reports = all.filter((each) => !closed.value.includes(caseOf(each)) && names.has(each.member));
  // A newer report must not replace the name just before the teacher presses Remove.
  const shown = useRef<string | null>(null);
  const report = reports.find(({ member }) => member === shown.current) ?? reports[0];
  shown.current = report?.member ?? null;
  if (report === undefined || navigation.isProjector) return null;
  const { member, quota, isCertain, reporters } = report;
  const text = quotaText.value;
  const nameOf = (node: string): string => markUpNodeName(names.get(node) ?? node.slice(0, 6));
  const remove: Action = {
    label: () => roomControlText.value.remove,
    title: () => roomControlText.value.removeTitle,
    perform: controlRoom(({ members }) => members.remove(member)),
  };
  const close = (): void => {
    closed.value = [...closed.value, ...reports.filter((each) => each.member === member).map(caseOf)];
  };
  return (
    <Notice kind="request" onClose={close}>
      <div>
        <p>
          <Sentence text={text[isCertain ? 'exceeded' : 'reported'](nameOf(member), text.quotas[quota])} />
        </p>
        <p class="hint">
          <Sentence text={isCertain ? text.contained : text.sources(reporters.map(nameOf))} />
        </p>
      </div>
      <ActionButton action={remove} />
    </Notice>
  );
}

function caseOf({ member, quota, isCertain }: QuotaReport): string {
  return `${member} ${quota} ${isCertain}`;
}
