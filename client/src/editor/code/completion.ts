import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  snippetCompletion,
} from '@codemirror/autocomplete';
import { describeFormat, type Format, type Formats } from '@quorate/grader/assignments';
import { editorText } from '../text.js';
import { type ApiMember, definitionMembers, describeMembers, nodeMembers } from './api-reference.js';

const contextLength = 200;

/**
 * Returns autocomplete suggestions for the protocol API and an assignment's message formats. It recognises
 * variables only by the names `node`, `message` and `request`.
 */
export function getProtocolCompletions(
  context: CompletionContext,
  formats: Formats,
): CompletionResult | null {
  const from = context.matchBefore(/\w*/)?.from ?? context.pos;
  const before = context.state.sliceDoc(Math.max(0, from - contextLength), from);
  if (from === context.pos && !context.explicit && !/[.'"]$/.test(before)) return null;
  const otherCode = context.state.sliceDoc(0, from) + context.state.sliceDoc(context.pos);
  const options = listOptions(before, otherCode, formats);
  return options.length === 0 ? null : { from, options, validFor: /^\w*$/ };
}

function listOptions(
  before: string,
  source: string,
  { messages, requests, outputs, timers }: Formats,
): Completion[] {
  const { nodeApi, definitionApi } = editorText.value;
  if (/\bnode\.$/.test(before)) return describeMembers(nodeMembers, nodeApi).map(completeMember);
  if (/\bmessage\.$/.test(before)) return completeFields(messages);
  if (/\brequest\.$/.test(before)) return [{ label: 'id' }, ...completeFields(requests)];
  const [, part] = /\b(durable|volatile)\.$/.exec(before) ?? [];
  if (part !== undefined) return findStateFields(source, part).map((label) => ({ label }));
  if (/(Timer\(|\bname\s*[=!]==?)\s*['"]$/.test(before)) return (timers ?? []).map((label) => ({ label }));
  if (/\.output\(\s*$/.test(before)) return outputs.map(completeLiteral);
  if (/\.(broadcast\(|send\([^,()]+,)\s*$/.test(before)) return messages.map(completeLiteral);
  if (/\.output\(\s*\{\s*type:\s*['"]$/.test(before)) return outputs.map(completeType);
  if (/\brequest\.type\s*[=!]==?\s*['"]$/.test(before)) return requests.map(completeType);
  if (/\b(type\s*(:|[=!]==?)|case)\s*['"]$/.test(before)) return messages.map(completeType);
  if (!/(defineProtocol\(\{|,)\s*\n {0,2}$/.test(before)) return [];
  return describeMembers(definitionMembers, definitionApi)
    .filter(({ parameters }) => parameters !== '')
    .map((member) =>
      snippetCompletion(`${member.name}${member.parameters} {\n\t#{}\n},`, completeMember(member)),
    );
}

function completeMember({ name, parameters, description }: ApiMember): Completion {
  return { label: name, detail: parameters, info: description.replaceAll('`', '') };
}

function completeType(format: Format): Completion {
  return { label: format.entries.type.literal, info: describeFormat(format), boost: 1 };
}

/**
 * Returns a completion that expands a type's name into an object literal with a placeholder for each field.
 */
function completeLiteral(format: Format): Completion {
  const fields = Object.keys(format.entries).map((name) =>
    name === 'type' ? `type: '${format.entries.type.literal}'` : `${name}: #{${name}}`,
  );
  return snippetCompletion(`{ ${fields.join(', ')} }`, completeType(format));
}

function completeFields(formats: readonly Format[]): Completion[] {
  return [...new Set(formats.flatMap(({ entries }) => Object.keys(entries)))].map((label) => ({
    label,
    info: formats
      .filter(({ entries }) => label in entries)
      .map(describeFormat)
      .join('\n'),
  }));
}

/** Returns the fields of the durable or volatile state that the source initialises or uses. */
function findStateFields(source: string, part: string): string[] {
  const [, initial = ''] = new RegExp(`\\b${part}: \\(\\)[^=\\n]*=> \\(\\{([^]*?)\\}\\)`).exec(source) ?? [];
  const matches = [
    ...initial.matchAll(/\b(\w+):/g),
    ...source.matchAll(new RegExp(`\\b${part}\\.(\\w+)`, 'g')),
  ];
  return [...new Set(matches.flatMap(([, name]) => name ?? []))];
}
