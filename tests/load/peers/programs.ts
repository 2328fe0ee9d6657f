// Running the programs that generate load, and reading their figures.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Returns the standard output, and throws if the program fails. `env` adds to this process's environment. */
export async function run([program = '', ...options]: string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  return (await promisify(execFile)(program, options, { env: { ...process.env, ...env } })).stdout;
}

/** The positive number in the pattern's first group. */
export function numberIn(output: string, pattern: RegExp): number {
  const number = Number(pattern.exec(output)?.[1]);
  if (!(number > 0)) throw new Error(`no ${pattern} in:\n${output}`);
  return number;
}
