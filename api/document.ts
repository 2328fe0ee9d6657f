/** The parts of an OpenAPI document that the transformations of the generator read. */

export interface Schema {
  $ref?: string;
  type?: string;
  format?: string;
  nullable?: boolean;
  description?: string;
  enum?: unknown[];
  const?: unknown;
  required?: string[];
  properties?: Record<string, Schema>;
  items?: Schema;
  additionalProperties?: Schema | boolean;
  allOf?: Schema[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  'x-line-schema'?: Schema;
}

export interface Response {
  $ref?: string;
  content?: Record<string, { schema: Schema }>;
}

export interface Operation {
  operationId: string;
  'x-command'?: string;
  'x-outcomes'?: string[];
  'x-refusals'?: string[];
  tags: string[];
  responses: Record<string, Response>;
}

export interface Document {
  tags: { name: string; description: string }[];
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, Schema>; responses: Record<string, Response> } & Record<string, object>;
}

/** Unlike `structuredClone`, this shares no object between two places. */
export const copyOf = (document: Document): Document => JSON.parse(JSON.stringify(document));

/** The name of the component that a `$ref` points to. */
export const nameOf = (ref: string): string => ref.slice(ref.lastIndexOf('/') + 1);

export const operationsOf = (document: Document): Operation[] =>
  Object.values(document.paths).flatMap((methods) => Object.values(methods));
