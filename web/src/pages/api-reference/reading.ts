type Node = {
  'x-core'?: boolean;
  example?: unknown;
} | null;

const CORE = { name: 'Core', description: 'Claims, Save, Complete, publication and stage completion.' };

function rewrite(key: string, node: Node): unknown {
  // The description itself cannot have this tag, because generators name their modules after tags.
  if (node?.['x-core']) return { ...node, tags: [CORE.name] };
  // RapiDoc replaces an unnamed example that is an object with one of its own making.
  if (key.startsWith('application/') && node?.example) {
    const { example, ...media } = node;
    return { ...media, examples: { Example: { value: example } } };
  }
  return node;
}

/** A copy of the OpenAPI description, arranged for people instead of generators. */
export function forReading(description: object): object {
  const copy = JSON.parse(JSON.stringify(description), rewrite) as { tags: object[] };
  return { ...copy, tags: [CORE, ...copy.tags.map((tag) => ({ ...tag, 'x-tag-expanded': false }))] };
}
