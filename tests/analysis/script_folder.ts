// A script's folder on disk.
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';

const root = mkdtempSync(join(tmpdir(), 'evidenced-scripts-'));
process.on('exit', () => rmSync(root, { recursive: true, force: true }));

export class Folder {
  /** With what people's folders have: spaces, an accent, and a sign that R's png() takes for a format. */
  readonly path = mkdtempSync(join(root, 'Revisão 100% '));

  constructor(files: Record<string, Uint8Array | string>) {
    for (const [name, content] of Object.entries(files)) this.write(name, content);
  }

  static unzipped = (archive: Uint8Array) => new Folder(unzipSync(archive));

  write(name: string, content: Uint8Array | string): void {
    mkdirSync(dirname(join(this.path, name)), { recursive: true });
    writeFileSync(join(this.path, name), content);
  }

  read = (name: string) => readFileSync(join(this.path, name), 'utf8');

  /** Rejects with what the script printed, if it fails. */
  async run(program = 'Rscript', script = 'analysis.R', env: Record<string, string> = {}): Promise<void> {
    await promisify(execFile)(program, [script], { cwd: this.path, env: { ...process.env, ...env } });
  }

  output(): Map<string, Buffer> {
    const output = join(this.path, 'output');
    const files = readdirSync(output, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = files.map(({ parentPath, name }) => join(parentPath, name)).sort();
    return new Map(paths.map((path) => [relative(output, path), readFileSync(path)]));
  }
}
