// The operations of the API description, which is generated from the command table, and the limit of each.
import { readFileSync } from 'node:fs';

type Parameter = { $ref?: string; name: string };
type Described = {
  operationId: string;
  parameters?: Parameter[];
  responses: Record<string, { content?: Record<string, unknown> }>;
};
type Description = {
  paths: Record<string, Record<string, Described>>;
  components: { parameters: Record<string, Parameter> };
};
export type Operation = { id: string; method: string; path: string; limitMs: number };

const LIMIT_MS = { request: 100, report: 1000, archive: 2000 };
/** They choose a report's point in time or its screening stage. */
const REPORT_PARAMETERS = ['asOf', 'screening'];
/** Rows that make or return a report on the whole project, which their description does not show. */
const OTHER_REPORTS = ['getOverview complete', 'getRetractions', 'exportVersionManuscriptParts', 'saveVersion'];

const { paths, components } = JSON.parse(readFileSync('api/openapi.json', 'utf8')) as Description;

/** A report on the whole project is what takes a parameter of reports, or writes a file from the project. */
function limitOf(path: string, { operationId, parameters = [], responses }: Described): number {
  const names = parameters.map(
    (each) => (each.$ref ? components.parameters[each.$ref.split('/').at(-1)!]! : each).name,
  );
  const types = Object.keys(responses['200']?.content ?? {});
  if (types.includes('application/zip') || operationId === 'verifyProject') return LIMIT_MS.archive;
  const isFile = types.some((type) => !/^(application\/json|text\/event-stream)/.test(type));
  const writesFile = isFile && path.includes('{project}') && !path.includes('{file}');
  return writesFile || names.some((name) => REPORT_PARAMETERS.includes(name)) ? LIMIT_MS.report : LIMIT_MS.request;
}

export const operations: Operation[] = Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, described]) => ({
    id: described.operationId,
    method,
    path,
    limitMs: limitOf(path, described),
  })),
);

export const limitOfRow = (name: string, { limitMs }: Operation): number =>
  OTHER_REPORTS.includes(name) ? LIMIT_MS.report : limitMs;
