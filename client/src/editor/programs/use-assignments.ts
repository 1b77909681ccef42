import type { Assignment } from '@quorate/grader/assignments';
import { useEffect, useMemo } from 'preact/hooks';
import { assignmentCode, loadAssignments } from '../../room/observation/index.js';
import { language } from '../../ui/text/language.js';
import { useCommands } from '../../workbench/stores/index.js';

/** Returns the assignments in the current language. The list is empty until they have been downloaded. */
export function useAssignments(): readonly Assignment[] {
  const commands = useCommands();
  useEffect(() => commands.actInBackground(loadAssignments), [commands]);
  const [code, languageCode] = [assignmentCode.value, language.value];
  return useMemo(() => code?.listAssignments(languageCode) ?? [], [code, languageCode]);
}
