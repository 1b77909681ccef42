import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useCommands } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { commandText } from './text.js';
import './command.css';

/** The element id of the command input, which the `c` shortcut focuses. */
export const commandFieldId = 'command';
/** Maximum length of a line. Longer ones would be truncated and indistinguishable in the cluster view. */
const maxLineLength = 200;
const codeAttributes = { class: 'mono', autocapitalize: 'off', spellcheck: false } as const;

type Props = {
  readonly title: string;
  readonly placeholder: string;
  /** True for a command, which is shown in a monospace font and has no length limit. */
  readonly isCode?: boolean;
  /** Returns whether the line was accepted, in which case the input is cleared. */
  readonly send: (line: string) => boolean;
  readonly children: ComponentChildren;
};

/** A one-line input whose text is sent to the cluster. Its children appear below it. */
export function TextLineInput(props: Props) {
  const commands = useCommands();
  const [line, setLine] = useState('');
  const disabledReason = commands.sendDisabledReason();
  return (
    <form
      class="command"
      onSubmit={(event) => {
        event.preventDefault();
        if (disabledReason === null && props.send(line.trim())) setLine('');
      }}
    >
      <label for={commandFieldId}>{props.title}</label>
      <div class="line">
        <input
          id={commandFieldId}
          value={line}
          {...(props.isCode === true ? codeAttributes : { maxLength: maxLineLength })}
          placeholder={props.placeholder}
          autocomplete="off"
          onInput={(event) => setLine(event.currentTarget.value)}
        />
        <Button disabledReason={disabledReason}>{commandText.value.send}</Button>
      </div>
      {props.children}
    </form>
  );
}
