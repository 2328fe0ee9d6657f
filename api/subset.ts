// Cuts a description down to some of its commands.
import { copyOf, nameOf, operationsOf, type Document } from './document.js';

const REF = /#\/components\/\w+\/\w+/g;

/** The `$ref`s that the paths reach, directly or through components. */
function reachable({ paths, components }: Document): Set<string> {
  const refsIn = (node: unknown) => JSON.stringify(node).match(REF) ?? [];
  const refs = new Set<string>(refsIn(paths));
  for (const ref of refs) {
    const section = components[ref.split('/')[2]] as Record<string, unknown>;
    for (const next of refsIn(section[nameOf(ref)])) refs.add(next);
  }
  return refs;
}

function keep<T>(object: Record<string, T>, isKept: (key: string, value: T) => boolean): Record<string, T> {
  return Object.fromEntries(Object.entries(object).filter(([key, value]) => isKept(key, value)));
}

/** Returns a copy with only these commands, and the tags and components that they use. */
export function subset(whole: Document, commands: string[]): Document {
  const document = copyOf(whole);
  for (const [path, methods] of Object.entries(document.paths))
    document.paths[path] = keep(methods, (_, operation) => commands.includes(operation['x-command'] ?? ''));
  document.paths = keep(document.paths, (_, methods) => Object.keys(methods).length > 0);

  const tags = new Set(operationsOf(document).flatMap((operation) => operation.tags));
  document.tags = document.tags.filter((tag) => tags.has(tag.name));

  const refs = reachable(document);
  for (const [section, entries] of Object.entries(document.components))
    if (section !== 'securitySchemes')
      document.components[section] = keep({ ...entries }, (name) => refs.has(`#/components/${section}/${name}`));
  return document;
}
