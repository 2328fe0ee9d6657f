// The C# clients that NSwag generates from the served descriptions compile, and work against the daemon.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { Daemon } from '../support/daemon.js';
import { Review } from '../support/review.js';

const tools = process.env['NSWAG_TOOLS']!;
const dotnet = join(tools, 'dotnet');
const nswag = join(tools, 'node_modules/nswag/bin/binaries/Net100');
const newtonsoft = join(nswag, 'Newtonsoft.Json.dll');

/** The options of the command that the manual gives. */
const options = /nswag\S* openapi2csclient[^`]*/
  .exec(readFileSync('docs/api/README.md', 'utf8'))![0]
  .split(/\s+/)
  .filter((word) => word.startsWith('/') && !/^\/(input|output|runtime):/.test(word));

async function run(words: string[], env = {}): Promise<string> {
  const environment = { ...process.env, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: '1', ...env };
  const { stdout } = await promisify(execFile)(dotnet, words, { env: environment }).catch((error) =>
    assert.fail(error.stdout + error.stderr),
  );
  return stdout;
}

/** Calls the compiler itself, because `dotnet build` would need NuGet. Returns the program. */
async function compile(folder: string, sources: string[], symbols: string[]): Promise<string> {
  const version10 = (path: string) => {
    const parent = join(dirname(realpathSync(dotnet)), path);
    return join(
      parent,
      readdirSync(parent).find((name) => name.startsWith('10.'))!,
    );
  };
  const framework = join(version10('packs/Microsoft.NETCore.App.Ref'), 'ref/net10.0');
  const assemblies = readdirSync(framework).filter((name) => name.endsWith('.dll'));
  const references = [newtonsoft, ...assemblies.map((name) => join(framework, name))].map((path) => `-r:${path}`);
  const program = join(folder, 'FrontEnd.dll');
  const flags = [`-out:${program}`, ...symbols.map((symbol) => `-define:${symbol}`), ...references];
  await run([join(version10('sdk'), 'Roslyn/bincore/csc.dll'), ...flags, ...sources]);
  copyFileSync(newtonsoft, join(folder, 'Newtonsoft.Json.dll'));
  const runtimeOptions = { framework: { name: 'Microsoft.NETCore.App', version: '10.0.0' } };
  writeFileSync(join(folder, 'FrontEnd.runtimeconfig.json'), JSON.stringify({ runtimeOptions }));
  return program;
}

const skip = !existsSync(dotnet) && 'needs .NET 10 or micromamba';

/** Only the whole description has imports, exports and settings. */
const clients = [
  { name: 'openapi.json', does: 'saves, reads its refusals, sends and gets files, and clears settings', isWhole: true },
  { name: 'openapi-core.json', does: 'saves, and reads its refusals', isWhole: false },
];

const WHOLE_LINES = [
  'succeeded',
  'text/csv True',
  'application/x-research-info-systems True',
  'application/x-ndjson True',
  'False True',
  'True leftOut 5',
  'omittedSetting /definition/axisTo True',
  'True False',
];

for (const { name, does, isWhole } of clients)
  test(`a client from ${name} ${does}`, { skip }, async (t) => {
    const daemon = await Daemon.start({ console: 'off' });
    t.after(() => daemon.done());
    const folder = mkdtempSync(join(tmpdir(), 'evidenced-nswag-'));
    t.after(() => rmSync(folder, { recursive: true }));

    const source = join(folder, 'Client.cs');
    const files = [`/input:${daemon.api}/v1/${name}`, `/output:${source}`];
    await run([join(nswag, 'dotnet-nswag.dll'), 'openapi2csclient', ...files, ...options]);
    const code = readFileSync(source, 'utf8');
    assert.deepEqual(new Set(code.match(/new ApiException<\w+>/g)), new Set(['new ApiException<Problem>']));
    assert.equal(code.match(/ReadObjectResponseAsync<string>/g)?.length, undefined, 'a file is parsed as JSON');
    assert.equal(code.match(/partial class (Response|Anonymous|\w*[a-z]\d+)\b/g), null);
    const program = await compile(folder, [source, 'tests/http/nswag/FrontEnd.cs'], isWhole ? ['WHOLE'] : []);

    const review = await Review.ready(daemon);
    const person = await review.member('reviewer', 'admin');
    const ids = [review.project, review.stage, review.form, review.studies[0]!];
    const printed = await run([program, daemon.api, ...ids], { TOKEN: person.token });
    const { versionId } = (await person.get(review.session())).json;
    assert.deepEqual(printed.trim().split('\n'), [
      'ValidationFailed wrongType',
      `savedIncomplete ${versionId}`,
      '["1.50",44,true,["home"]]',
      `409 StaleBase False session ${versionId}`,
      'NotReady incomplete',
      ...(isWhole ? WHOLE_LINES : []),
    ]);
  });
