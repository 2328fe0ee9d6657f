// What Kubernetes' own types and formats say of an object.
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { documents, output, tool } from './tools.js';

export type Thing = { apiVersion: string; kind: string; metadata: { name: string; labels: Record<string, string> }; spec?: any; data?: Record<string, string> };

const require = createRequire(import.meta.url);
const file = fileURLToPath(new URL('../objects.ts', import.meta.url)); // beside the modules; it is never written

export const manifests = (store: 'embedded' | 'mongodb'): Thing[] =>
  documents(output(tool('kubectl'), ['kustomize', `deploy/kubernetes/${store}`]));

/** What `helm install evidenced` would ask for, with `--set` of these. */
export const chart = (...settings: string[]): Thing[] =>
  documents(output(tool('helm'), ['template', 'evidenced', 'deploy/helm/evidenced', ...settings.flatMap(one => ['--set-json', one])]));

const parsed = new Map<string, ts.SourceFile | undefined>(); // the types' own files, which do not change

/** Names Kubernetes does not know, and values of another type: it would drop the one and refuse the other. */
function strangers(things: Thing[]): string[] {
  const source = things.map(({ apiVersion, kind }, i) =>
    `import type { I${kind} as T${i} } from 'kubernetes-models/${apiVersion}';\nexport const o${i}: T${i} = ${JSON.stringify(things[i], null, 1)};\n`).join('');
  const options: ts.CompilerOptions = { strict: true, noEmit: true, skipLibCheck: true, types: [],
    target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext, moduleResolution: ts.ModuleResolutionKind.NodeNext };
  const host = ts.createCompilerHost(options);
  const { getSourceFile } = host;
  host.getSourceFile = (name, ...rest) => {
    if (name === file) return ts.createSourceFile(name, source, ts.ScriptTarget.ES2022);
    if (!parsed.has(name)) parsed.set(name, getSourceFile(name, ...rest));
    return parsed.get(name);
  };
  return ts.getPreEmitDiagnostics(ts.createProgram([file], options, host))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
}

/** Quantities, durations and the like that are none. */
function malformed({ ...thing }: Thing): string[] {
  const Model = require(fileURLToPath(import.meta.resolve(`kubernetes-models/${thing.apiVersion}`)))[thing.kind];
  try {
    new Model(thing).validate();
    return [];
  } catch (error) {
    return [`${thing.kind}: ${(error as Error).message}`];
  }
}

export const wrong = (things: Thing[]): string[] => [...strangers(things), ...things.flatMap(malformed)];

export const containerOf = (things: Thing[]): any =>
  things.find(({ kind }) => kind === 'StatefulSet' || kind === 'Deployment')!.spec.template.spec.containers[0];

/** What the first pod's daemon gets: the ConfigMap, overridden by the container's own variables. */
export function environmentOf(things: Thing[]): Record<string, string> {
  const { env = [], resources } = containerOf(things);
  const environment = { ...things.find(({ kind }) => kind === 'ConfigMap')!.data };
  const limitMib = () => String(Number(/^(\d+)Gi$/.exec(resources.limits.memory)![1]) * 1024);
  for (const { name, value, valueFrom } of env) {
    if (valueFrom === undefined) environment[name] = value.replace(/\$\((\w+)\)/g, (_: string, other: string) => environment[other]);
    else environment[name] = valueFrom.resourceFieldRef === undefined ? 'evidenced-0' : limitMib();
  }
  return environment;
}
