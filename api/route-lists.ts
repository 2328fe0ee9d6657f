// The lists of commands that evidencectl and the console are built with.

export interface Route {
  name: string;
  method: string;
  path: string;
  /** The type of its JSON body. */
  request: string | null;
  /** Its body is a file. */
  references: boolean;
  /** Of a response that is a document to save. */
  contentType?: string | null;
  sendsFile: boolean;
  beginsOperation: boolean;
}

/** What the audit log says that somebody did. False for a command that changes nothing, such as a preview. */
export type AuditLabel = string | false;

const BANNER = 'Made by api/generate.mjs from the command table. Do not edit: run `make api`.';

const constantOf = (name: string): string => name.replace(/(?<=[a-z0-9])(?=[A-Z])/g, '_').toUpperCase();

function bodyOf(route: Route): string {
  if (route.references) return 'FILE';
  return route.request === null ? 'NONE' : 'JSON';
}

function answerOf(route: Route): string {
  if (route.beginsOperation) return 'OPERATION';
  return route.sendsFile || route.contentType ? 'FILE' : 'JSON';
}

/** The text of src/ctl/routes.def. */
export function routeTable(routes: Route[]): string {
  const rows = routes.map(route => {
    const { name, method, path } = route;
    return `EVD_CTL_PATH(${constantOf(name)}, "${name}", "${method.toUpperCase()}", "${path}", ${bodyOf(route)}, ${answerOf(route)})\n`;
  });
  return `/* ${BANNER} */\n${rows.join('')}`;
}

/** The text of web/src/rules/audit-labels.ts, as Prettier lays it out. */
export function auditLabels(labels: [name: string, label: AuditLabel][]): string {
  const quoted = (text: string): string => (/['\\]/.test(text) ? JSON.stringify(text) : `'${text}'`);
  const literal = (label: AuditLabel): string => (label === false ? 'null' : quoted(label));
  const rows = labels.map(([name, label]) => `  ${name}: ${literal(label)},\n`);
  return `// ${BANNER}

/** The \`audit\` of each command in its api.yaml. Null for one that changes nothing. */
export const AUDIT_LABELS: Record<string, string | null> = {
${rows.join('')}};
`;
}
